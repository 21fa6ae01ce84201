import { requestHash, startBackup } from "../../backup/new-backup.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { onTable } from "../permissions/table-permissions.js";
import { refuseMissingName } from "../tables/create-table.js";
import { backupDetails } from "./backup-description.js";
import { activeTable } from "./backup-members.js";
import { beforeDeadline } from "./deadline.js";

export const createBackup: Operation<{ readonly TableName: string; readonly BackupName: string }> = {
  name: "CreateBackup",
  api: "DynamoDB",
  effect: "definition",
  audit: {
    request: { tableName: "TableName", backupName: "BackupName" },
    response: { backupArn: "BackupDetails.BackupArn" },
  },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("CreateBackupInput", {
    TableName: members.TABLE_NAME,
    BackupName: {
      kind: "string",
      required: true,
      pattern: members.NAME_PATTERN,
      lengthMin: 3,
      lengthMax: 255,
    },
  }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:CreateBackup"),

  async run({ TableName, BackupName: name }, context, services) {
    await services.tables.refresh();
    const table = activeTable(TableName, services);
    await beforeDeadline(context, services, (signal) => services.backup.stores.requireEverywhere(signal));
    const request = requestHash("user", context.operationId || services.newUuid(), TableName, name);
    const wanted = { request, name, origin: "user", tenant: context.tenant } as const;
    const backup = await startBackup(services.backup, table, wanted);
    return jsonResponse({ BackupDetails: backupDetails(services.config, backup) });
  },
};
