import { backupArn, createdAtMsOf, parseBackupArn } from "../../backup/records/backup-record.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { seconds, tableArn } from "../../tables/table-description.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { backupSummary, backupTypeOf, type DescribedBackup } from "./backup-description.js";
import { BACKUP_ARN } from "./backup-members.js";

interface ListBackupsRequest {
  readonly TableName?: string;
  readonly Limit?: number;
  /** In Unix seconds. The lower bound is inclusive, the upper one is not. */
  readonly TimeRangeLowerBound?: number;
  readonly TimeRangeUpperBound?: number;
  readonly ExclusiveStartBackupArn?: string;
  readonly BackupType?: string;
}

const LIMIT_MAX = 100;

/** Lists the backups of all clusters in the store, oldest first. A page may start after a backup that has been deleted since. */
export const listBackups: Operation<ListBackupsRequest> = {
  name: "ListBackups",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("ListBackupsInput", {
    TableName: { kind: "tableName" },
    Limit: { kind: "integer", javaType: "Integer", min: 1, max: LIMIT_MAX },
    TimeRangeLowerBound: { kind: "timestamp" },
    TimeRangeUpperBound: { kind: "timestamp" },
    ExclusiveStartBackupArn: { ...BACKUP_ARN, required: false },
    BackupType: { kind: "string", values: ["USER", "SYSTEM", "AWS_BACKUP", "ALL"] },
  }),
  permissions: (_request, { config }) => [
    { action: "dynamodb:ListBackups", resource: `${tableArn(config, "*")}/backup/*` },
  ],

  async run(request, _context, { config, backup }) {
    const { Limit: limit = LIMIT_MAX, ExclusiveStartBackupArn: start } = request;
    const afterId = start === undefined ? "" : parseBackupArn(start).id;
    const others = (await backup.others.summaries()).map((one) => ({ ...one, state: "available" }) as const);
    const all = [...backup.backups.all().map((entry) => entry.backup), ...others];
    const found = all
      .filter((one) => one.id > afterId && matches(one, request))
      .sort((a, b) => (a.id < b.id ? -1 : 1));
    const page = found.slice(0, limit);
    return jsonResponse({
      BackupSummaries: page.map((one) => backupSummary(config, one)),
      ...(found.length > limit && { LastEvaluatedBackupArn: backupArn(config, page.at(-1)!) }),
    });
  },
};

function matches(backup: DescribedBackup, request: ListBackupsRequest): boolean {
  const { TableName = backup.tableName, BackupType = "USER" } = request;
  const { TimeRangeLowerBound: from = -Infinity, TimeRangeUpperBound: to = Infinity } = request;
  const createdAt = seconds(createdAtMsOf(backup));
  return (
    backup.state !== "deleting" &&
    backup.tableName === TableName &&
    (BackupType === "ALL" || BackupType === backupTypeOf(backup)) &&
    createdAt >= from &&
    createdAt < to
  );
}
