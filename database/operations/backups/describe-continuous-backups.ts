import { jsonResponse } from "../../responses/json-bytes.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { refuseMissingName } from "../tables/create-table.js";
import { existingTable } from "./backup-members.js";

export const describeContinuousBackups: Operation<{ readonly TableName: string }> = {
  name: "DescribeContinuousBackups",
  describesCatalog: true,
  api: "DynamoDB",
  isForwarded: true,
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeContinuousBackupsInput", { TableName: members.TABLE_NAME }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:DescribeContinuousBackups"),

  async run(request, _context, services) {
    const table = existingTable(request.TableName, services);
    // An idle cluster has only one round a minute. Someone who asks again soon should see a later time.
    if (table.recovery !== undefined) services.backup.archiver.rounds.request();
    return continuousBackupsResponse(table, services);
  },
};

/** The restorable times are absent until the table's first base is complete. There may be gaps between them. */
export function continuousBackupsResponse(table: TableDefinition, { backup }: Services): Uint8Array {
  const { recovery } = table;
  const window = backup.archives.windowOf(table);
  return jsonResponse({
    ContinuousBackupsDescription: {
      ContinuousBackupsStatus: backup.objects === undefined ? "DISABLED" : "ENABLED",
      PointInTimeRecoveryDescription:
        recovery === undefined
          ? { PointInTimeRecoveryStatus: "DISABLED" }
          : {
              PointInTimeRecoveryStatus: "ENABLED",
              RecoveryPeriodInDays: recovery.days,
              EarliestRestorableDateTime: window[0]?.from,
              LatestRestorableDateTime: window.at(-1)?.to,
            },
    },
  });
}
