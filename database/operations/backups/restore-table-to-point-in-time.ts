import { CoveyError, validationError } from "../../../core/errors.js";
import { restorePinName } from "../../backup/records/load-jobs.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import * as tableMembers from "../../validation/table-members.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { Operation, Services } from "../operation.js";
import { permissionOn, targetOf } from "../permissions/table-permissions.js";
import { checkArnScope } from "../resource-arn.js";
import type { RestoreRequest } from "../tables/table-copy.js";
import { activeTable } from "./backup-members.js";
import { OVERRIDES, startRestore, targetPermissions } from "./restore-members.js";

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
  permissions: (request, services) => [
    permissionOn("dynamodb:RestoreTableToPointInTime", targetOf(services, sourceOf(request))),
    ...targetPermissions(request, services),
  ],

  async run(request, context, services) {
    const source = sourceOf(request);
    checkArnScope(source, this.name, services);
    const { RestoreDateTime: time, UseLatestRestorableTime: isLatest = false } = request;
    if (isLatest === (time !== undefined))
      throw validationError("Invalid Request: Specify either RestoreDateTime or UseLatestRestorableTime");
    return await startRestore(request, context, services, async (jobId) => {
      const table = activeTable(tableNameOf(source), services);
      if (table.recovery === undefined)
        throw new CoveyError(
          "PointInTimeRecoveryUnavailableException",
          `Point in time recovery is not enabled for table '${table.name}'`,
        );
      const second = await secondToRestore(table, time, services);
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
  if ((arn === undefined) === (name === undefined))
    throw validationError("Invalid Request: Specify either SourceTableArn or SourceTableName");
  return (arn ?? name)!;
}

/** Returns the requested second, or the latest one. The pin checks that it can be restored. */
async function secondToRestore(
  table: TableDefinition,
  time: number | undefined,
  { backup: { archives, archiver } }: Services,
): Promise<number> {
  if (time === undefined) return archives.windowOf(table).at(-1)?.to ?? 0;
  // An idle cluster has only one round a minute, but every past second should be restorable.
  if (Math.floor(time) > archives.end) await archiver.advance();
  return Math.floor(time);
}
