/** The ARNs of tables and streams in requests, with DynamoDB's errors for invalid ones. */
import { CoveyError, validationError } from "../../core/errors.js";
import type { CatalogEntry } from "../tables/table-catalog.js";
import type { Operation, Services } from "./operation.js";

const TABLE_ARN = /^arn:aws[a-z-]*:dynamodb:([a-z0-9-]+):(\d{12}):table\/([a-zA-Z0-9_.-]{3,255})$/;
const STREAM_ARN = /^arn:[^:]+:dynamodb:[^:]+:[^:]+:table\/([a-zA-Z0-9_.-]{3,255})\/stream\/([^/]+)$/;

/** The ARN, and the name of its table. Throws ValidationException, or AccessDeniedException for another account's. */
export function tableNameOfArn(
  arn: string | undefined,
  operation: Operation["name"],
  services: Services,
): { readonly name: string; readonly arn: string } {
  if (arn === undefined) throw validationError("Invalid TableArn");
  if (!arn.startsWith("arn:")) {
    throw validationError(`One or more parameter values were invalid: ARNs must start with 'arn:': ${arn}`);
  }
  const [, , account, name] = TABLE_ARN.exec(arn) ?? [];
  if (name === undefined) {
    throw validationError(`Invalid TableArn: Invalid ResourceArn provided as input ${arn}`);
  }
  if (account !== services.config.accountId) {
    throw new CoveyError(
      "AccessDeniedException",
      `User: arn:aws:iam::${services.config.accountId}:root is not authorized to perform: dynamodb:${operation} on resource: ${arn}`,
    );
  }
  return { name, arn };
}

/** The table. Throws ResourceNotFoundException. */
export function tableOfArn(name: string, arn: string, services: Services): CatalogEntry {
  const entry = services.tables.byName(name);
  if (entry !== undefined) return entry;
  throw new CoveyError(
    "ResourceNotFoundException",
    `Requested resource not found: ResourcArn: ${arn} not found`,
  );
}

/** Throws ValidationException unless it is the ARN of a stream. */
export function partsOfStreamArn(arn: string | undefined): {
  readonly tableName: string;
  readonly label: string;
} {
  const [, tableName, label] = STREAM_ARN.exec(arn ?? "") ?? [];
  if (tableName === undefined || label === undefined) throw validationError("Invalid StreamArn");
  return { tableName, label };
}
