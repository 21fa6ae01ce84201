import { restorePinName } from "../../backup/records/load-jobs.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import * as tableMembers from "../../validation/table-members.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { Operation, Services } from "../operation.js";
import { permissionOn, targetOf } from "../permissions/table-permissions.js";
import { checkArnScope } from "../resource-arn.js";
import { refuseMissingName } from "../tables/create-table.js";
import type { RestoreRequest } from "../tables/table-copy.js";
import { activeTable, invalidRequest, requireArn, requireRecovery } from "./backup-members.js";
import { OVERRIDES, startRestore, targetPermissions } from "./restore-members.js";
import { checkRestoreFirst } from "./restore-overrides.js";

interface PointInTimeRequest extends RestoreRequest {
  readonly SourceTableArn?: string;
  readonly SourceTableName?: string;
  readonly UseLatestRestorableTime?: boolean;
  /** Unix seconds. */
  readonly RestoreDateTime?: number;
}

export const restoreTableToPointInTime: Operation<PointInTimeRequest> = {
  name: "RestoreTableToPointInTime",
  api: "DynamoDB",
  effect: "definition",
  audit: {
    request: {
      sourceTableArn: "SourceTableArn",
      sourceTableName: "SourceTableName",
      targetTableName: "TargetTableName",
      restoreDateTime: "RestoreDateTime",
    },
  },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("RestoreTableToPointInTimeInput", {
    SourceTableArn: { kind: "string", lengthMin: 1, lengthMax: 1024 },
    SourceTableName: { ...tableMembers.NEW_TABLE_NAME, required: false },
    TargetTableName: tableMembers.NEW_TABLE_NAME,
    UseLatestRestorableTime: members.BOOLEAN,
    RestoreDateTime: { kind: "timestamp" },
    ...OVERRIDES,
  }),
  checkFirst: (input) => checkRestoreFirst(input, "RestoreTableToPointInTime"),
  permissions: (request, services) => [
    permissionOn("dynamodb:RestoreTableToPointInTime", targetOf(services, sourceOf(request))),
    ...targetPermissions(request, services),
  ],

  async run(request, context, services) {
    const source = sourceOf(request);
    checkArnScope(source, this.name, services);
    const { RestoreDateTime: time, UseLatestRestorableTime: isLatest = false } = request;
    if (isLatest && time !== undefined)
      throw invalidRequest(
        "Both RestoreDateTime and UseLatestRestorableTime cannot be set for point-in-time restore request. Please specify either RestoreDateTime time or UseLatestRestorableTime",
      );
    return await startRestore(this.name, request, context, services, async (jobId) => {
      const table = activeTable(tableNameOf(source), services);
      if (!isLatest && time === undefined)
        throw invalidRequest(
          "Either one of RestoreDateTime or UseLatestRestorableTime must be specified, but not both",
        );
      requireRecovery(table);
      const second = await (time === undefined ? latestSecond(table, services) : secondAt(time, services));
      const span = { from: second, to: second };
      return {
        definition: table,
        origin: { tableName: table.name, atMs: second * 1_000 },
        commit: (changes) => services.backup.archives.pin(restorePinName(jobId), table, span, changes),
      };
    });
  },
};

/** Returns the name or ARN of the source table. */
function sourceOf({ SourceTableArn: arn, SourceTableName: name }: PointInTimeRequest): string {
  refuseMissingName({ TableName: arn ?? name });
  if (arn !== undefined && name !== undefined)
    throw invalidRequest("Must provide exactly one of: sourceTableArn, sourceTableName");
  if (arn !== undefined) requireArn(arn, "sourceTableArn");
  return (arn ?? name)!;
}

/** Returns the latest restorable second. If there is none yet, returns the end of the log, for which the job then waits (B13). */
async function latestSecond(
  table: TableDefinition,
  { backup: { archives, archiver } }: Services,
): Promise<number> {
  const latest = archives.windowOf(table).at(-1)?.to;
  if (latest !== undefined) return latest;
  await archiver.start(table);
  const start = archives.openFor(table.id)?.start ?? 0;
  await archiver.rounds.untilPassed(Math.max(start, table.recovery!.since));
  return archives.end;
}

/** An idle cluster has only one round a minute, but every past second should be restorable. The pin checks that it is. */
async function secondAt(
  time: number,
  { backup: { archives, archiver, changes } }: Services,
): Promise<number> {
  const second = Math.floor(time);
  if (second > archives.end) await archiver.advance();
  // That round may have begun before the request.
  if (archives.hasOpen && second * 1_000 <= changes.clusterMs()) await archiver.rounds.untilPassed(second);
  return second;
}
