import { backupArn, createdAtMsOf, parseBackupArn } from "../../backup/records/backup-record.js";
import type { DatabaseConfig } from "../../database-config.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { seconds, tableArn } from "../../tables/table-description.js";
import { invalid } from "../../validation/problems.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { backupSummary, backupTypeOf, type DescribedBackup } from "./backup-description.js";
import { BACKUP_ARN, invalidRequest } from "./backup-members.js";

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
const BOUND_MS_MAX = 1e14 - 1;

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
    BackupType: { kind: "string", values: ["ALL", "AWS_BACKUP", "USER", "SYSTEM"] },
  }),
  permissions: (_request, { config }) => [
    { action: "dynamodb:ListBackups", resource: `${tableArn(config, "*")}/backup/*` },
  ],

  async run(request, _context, { config, backup }) {
    const { Limit: limit = LIMIT_MAX } = request;
    checkBounds(request);
    const afterId = startIdOf(request, config);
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

function checkBounds(request: ListBackupsRequest): void {
  if ((request.TimeRangeLowerBound ?? -Infinity) > (request.TimeRangeUpperBound ?? Infinity))
    throw invalid("Time range lower bound must be less than or equal to upper bound");
  for (const member of ["TimeRangeLowerBound", "TimeRangeUpperBound"] as const) {
    const boundMs = Math.round((request[member] ?? 0) * 1_000);
    if (boundMs < 0) throw invalidRequest(`The supplied ${member} must not be before 1970-01-01T00:00:00Z`);
    if (boundMs > BOUND_MS_MAX)
      throw invalidRequest(
        `The supplied ${member} must not be after ${new Date(BOUND_MS_MAX).toISOString()}`,
      );
  }
}

/** Returns the id after which the page starts. */
function startIdOf(
  { ExclusiveStartBackupArn: arn, TableName }: ListBackupsRequest,
  config: DatabaseConfig,
): string {
  if (arn === undefined) return "";
  const supplied = "The supplied ExclusiveStartBackupArn";
  const { id, tableName } = parseBackupArn(arn, `${supplied} is not a valid backup arn`);
  const [region, account] = arn.split(":").slice(3);
  if (account !== config.accountId) throw invalidRequest(`${supplied} does not match the account`);
  if (region !== config.region) throw invalidRequest(`${supplied} does not match the region`);
  if (tableName !== (TableName ?? tableName))
    throw invalidRequest(`${supplied} does not match the table name predicate`);
  return id;
}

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
