/** Parses table and stream ARNs in requests, and throws DynamoDB's errors for invalid ones. */
import { tableNameOf } from "../validation/table-name.js";
import { tableArn } from "../tables/table-description.js";
import { CoveyError, validationError } from "../../core/errors.js";
import type { CatalogEntry } from "../tables/table-catalog.js";
import type { Operation, Services } from "./operation.js";

const TABLE_ARN = /^arn:aws[a-z-]*:dynamodb:[a-z0-9-]+:\d{12}:table\/([a-zA-Z0-9_.-]{3,255})$/;
const STREAM_ARN = /^arn:[^:]+:dynamodb:[^:]+:[^:]+:table\/([a-zA-Z0-9_.-]{3,255})\/stream\/([^/]+)$/;

/**
 * Returns the ARN and its table name. Throws ValidationException if it is invalid, or AccessDeniedException if it
 * belongs to another account.
 */
export function tableNameOfArn(
  arn: string | undefined,
  operation: Operation["name"],
  services: Services,
): { readonly name: string; readonly arn: string } {
  if (arn === undefined) throw validationError("Invalid TableArn");
  if (!arn.startsWith("arn:")) {
    throw validationError(`One or more parameter values were invalid: ARNs must start with 'arn:': ${arn}`);
  }
  const [, name] = TABLE_ARN.exec(arn) ?? [];
  if (name === undefined) {
    throw validationError(`Invalid TableArn: Invalid ResourceArn provided as input ${arn}`);
  }
  checkArnScope(arn, operation, services);
  return { name, arn };
}

/**
 * Rejects the ARN of a table outside this cluster, so that it cannot resolve to a local table with the same name.
 * Throws AccessDeniedException for another account, and ValidationException for another region or AWS partition.
 */
export function checkArnScope(nameOrArn: string, operation: Operation["name"], { config }: Services): void {
  if (!nameOrArn.startsWith("arn:")) return;
  const name = tableNameOf(nameOrArn);
  // Accept this cluster's own ARNs. Also skip ARNs that do not name a table, which the operation itself will reject.
  if (name === nameOrArn || nameOrArn.startsWith(tableArn(config, ""))) return;
  if (nameOrArn.split(":")[4] === config.accountId)
    throw validationError(
      `Invalid TableArn: ${nameOrArn} is not in this cluster: use ${tableArn(config, name)}`,
    );
  throw new CoveyError(
    "AccessDeniedException",
    `User: arn:aws:iam::${config.accountId}:root is not authorized to perform: dynamodb:${operation} on resource: ${nameOrArn}`,
  );
}

/** Returns the table's catalog entry. Throws ResourceNotFoundException. */
export function tableOfArn(name: string, arn: string, services: Services): CatalogEntry {
  const entry = services.tables.byName(name);
  if (entry !== undefined) return entry;
  throw new CoveyError(
    "ResourceNotFoundException",
    `Requested resource not found: ResourcArn: ${arn} not found`,
  );
}

/** Splits a stream ARN into table name and label. Throws ValidationException if it is invalid. */
export function partsOfStreamArn(arn: string | undefined): {
  readonly tableName: string;
  readonly label: string;
} {
  const [, tableName, label] = STREAM_ARN.exec(arn ?? "") ?? [];
  if (tableName === undefined || label === undefined) throw validationError("Invalid StreamArn");
  return { tableName, label };
}
