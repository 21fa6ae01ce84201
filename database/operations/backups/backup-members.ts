/** What the operations on backups share: the member BackupArn, its permission, and the table of a request. */
import { CoveyError } from "../../../core/errors.js";
import { backupArn, parseBackupArn } from "../../backup/records/backup-record.js";
import { statusOf, type TableDefinition } from "../../tables/table-definition.js";
import type { Shape } from "../../validation/shape.js";
import type { OperationPermission, Services } from "../operation.js";
import type { Action } from "../permissions/table-permissions.js";
import { checkArnScope } from "../resource-arn.js";

export const BACKUP_ARN: Shape = { kind: "string", required: true, lengthMin: 37, lengthMax: 1024 };

/** Returns the permission for `action` on a backup, to which its table's policy and tags do not apply. */
export function backupPermission(action: Action, arn: string, { config }: Services): OperationPermission {
  return { action, resource: backupArn(config, parseBackupArn(arn)) };
}

/** Throws ValidationException if the ARN is invalid, and rejects another account's or region's like `checkArnScope`. */
export function checkBackupArn(arn: string, operation: string, services: Services): void {
  parseBackupArn(arn);
  checkArnScope(arn.slice(0, arn.lastIndexOf("/backup/")), operation, services);
}

/** Returns a table in any state. Throws TableNotFoundException, as these operations do in DynamoDB. */
export function existingTable(name: string, { tables }: Services): TableDefinition {
  const entry = tables.byName(name);
  if (entry === undefined) throw new CoveyError("TableNotFoundException", `Table not found: ${name}`);
  return entry.table;
}

/** Like `existingTable`, but throws TableInUseException if the table is being created or deleted. */
export function activeTable(name: string, services: Services): TableDefinition {
  const table = existingTable(name, services);
  const status = statusOf(table);
  if (status === "ACTIVE") return table;
  const change = status === "DELETING" ? "deleted" : "created";
  throw new CoveyError("TableInUseException", `Table is being ${change}: ${name}`);
}
