import { jsonResponse } from "../../responses/json-bytes.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { backupDescription } from "./backup-description.js";
import { BACKUP_ARN, backupPermission, checkArnLength, checkBackupArn } from "./backup-members.js";
import { beforeDeadline } from "./deadline.js";

export const describeBackup: Operation<{ readonly BackupArn: string }> = {
  name: "DescribeBackup",
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeBackupInput", { BackupArn: BACKUP_ARN }),
  checkFirst: (input) => checkArnLength(input, "Backup"),
  permissions: ({ BackupArn }, services) => [
    backupPermission("dynamodb:DescribeBackup", BackupArn, services),
  ],

  async run({ BackupArn: arn }, context, services) {
    checkBackupArn(arn, services);
    const { config, backup } = services;
    await backup.group.refresh();
    const record = backup.backups.byArn(arn)?.backup;
    if (record?.definition !== undefined)
      return jsonResponse({ BackupDescription: backupDescription(config, record, record.definition) });

    const { summary, definition, point, clusterId } = await beforeDeadline(context, services, (signal) =>
      backup.backups.find(arn, signal),
    );
    const available = { ...summary, clusterId, state: "available" } as const;
    return jsonResponse({
      BackupDescription: backupDescription(config, available, definition, point.base.itemCount),
    });
  },
};
