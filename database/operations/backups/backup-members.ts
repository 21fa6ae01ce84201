/** What the operations on backups share: the checks of ARNs, the permission for a backup, and the table of a request. */
import { CoveyError, validationError } from "../../../core/errors.js";
import { backupArn, backupNotFound, parseBackupArn } from "../../backup/records/backup-record.js";
import { statusOf, type TableDefinition } from "../../tables/table-definition.js";
import { tableArn } from "../../tables/table-description.js";
import { invalid } from "../../validation/problems.js";
import type { Shape } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { OperationPermission, Services } from "../operation.js";
import type { Action } from "../permissions/table-permissions.js";
import { rawList } from "../traits.js";

const ARN_LENGTHS = { lengthMin: 37, lengthMax: 1024 };
export const BACKUP_ARN: Shape = { kind: "string", required: true, ...ARN_LENGTHS };

/** Builds DynamoDB's error for an invalid combination of parameters. */
export function invalidRequest(what: string): CoveyError {
  return validationError(`Invalid Request: ${what}`);
}

/** For `checkFirst`. DynamoDB parses these ARNs before it checks that they are present and have the right length. */
export function checkArnLength(input: unknown, kind: "Backup" | "Export" | "Import"): void {
  const arn = (input as Readonly<Record<string, unknown>> | null)?.[`${kind}Arn`] ?? "";
  if (typeof arn === "string" && (arn.length < ARN_LENGTHS.lengthMin || arn.length > ARN_LENGTHS.lengthMax))
    throw validationError(`Invalid ${kind} ARN`);
}

/** For `checkFirst`, so `indexes` may be anything. */
export function refuseWarmThroughput(indexes: unknown, operation: string): void {
  if (rawList(indexes).some((index) => index?.["WarmThroughput"]))
    throw invalid(`WarmThroughput is not supported on Global Secondary Indexes via ${operation}`);
}

/** Throws ValidationException for a table's name in a member that takes only its ARN. */
export function requireArn(text: string, member: string): void {
  if (tableNameOf(text) === text) throw invalid(`${member} is not a valid ARN`);
}

/** Throws AccessDeniedException if the text is an ARN of another account. */
export function checkAccount(arn: string, { config }: Services): void {
  const [, account = config.accountId] = /^arn:[^:]+:[^:]+:[^:]*:([^:]*):./.exec(arn) ?? [];
  if (account !== config.accountId) throw new CoveyError("AccessDeniedException", "Access is denied");
}

/** Whether the ARN has this cluster's region and account. */
export function isOwnArn(arn: string, { config }: Services): boolean {
  return arn.startsWith(tableArn(config, ""));
}

/** Returns the permission for `action` on a backup, to which its table's policy and tags do not apply. */
export function backupPermission(action: Action, arn: string, services: Services): OperationPermission {
  checkAccount(arn, services);
  return { action, resource: backupArn(services.config, parseBackupArn(arn)) };
}

/** Throws CoveyError if the ARN is invalid, or that of another account or region. */
export function checkBackupArn(arn: string, services: Services): void {
  checkAccount(arn, services);
  parseBackupArn(arn);
  if (!isOwnArn(arn, services)) throw backupNotFound(arn);
}

export function requireRecovery({ name, recovery }: TableDefinition): void {
  if (recovery !== undefined) return;
  const message = `Point in time recovery is not enabled for table '${name}'`;
  throw new CoveyError("PointInTimeRecoveryUnavailableException", message);
}

/** Returns a table in any state. Throws TableNotFoundException, as these operations do in DynamoDB. */
export function existingTable(nameOrArn: string, { tables }: Services): TableDefinition {
  const entry = tables.byName(tableNameOf(nameOrArn));
  if (entry === undefined) throw new CoveyError("TableNotFoundException", `Table not found: ${nameOrArn}`);
  return entry.table;
}

/** Like `existingTable`, but throws TableInUseException if the table is being created or deleted. */
export function activeTable(nameOrArn: string, services: Services): TableDefinition {
  const table = existingTable(nameOrArn, services);
  const status = statusOf(table);
  if (status === "ACTIVE") return table;
  const change = status === "DELETING" ? "deleted" : "created";
  throw new CoveyError("TableInUseException", `Table is being ${change}: ${table.name}`);
}
