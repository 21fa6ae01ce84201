import { statusOf, type TableDefinition } from "../../tables/table-definition.js";
import { CoveyError } from "../../../core/errors.js";
import { pause } from "../../../core/async/pause.js";
import type { RequestContext } from "../../database.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import type { Operation, Services } from "../operation.js";
import { onTable } from "../permissions/table-permissions.js";
import { refuseMissingName } from "../tables/create-table.js";
import { existingTable, invalidRequest } from "./backup-members.js";
import { beforeDeadline } from "./deadline.js";
import { continuousBackupsResponse } from "./describe-continuous-backups.js";

interface UpdateContinuousBackupsRequest {
  readonly TableName: string;
  readonly PointInTimeRecoverySpecification: {
    readonly PointInTimeRecoveryEnabled: boolean;
    readonly RecoveryPeriodInDays?: number;
  };
}

const DAYS_MAX = 35;
/** The first copy of a small table takes up to four seconds, because it waits for whole seconds to pass. */
const WAIT_MS = 5_000;
const POLL_MS = 50;

export const updateContinuousBackups: Operation<UpdateContinuousBackupsRequest> = {
  name: "UpdateContinuousBackups",
  api: "DynamoDB",
  isForwarded: true,
  effect: "definition",
  audit: {
    request: {
      tableName: "TableName",
      pointInTimeRecoveryEnabled: "PointInTimeRecoverySpecification.PointInTimeRecoveryEnabled",
      recoveryPeriodInDays: "PointInTimeRecoverySpecification.RecoveryPeriodInDays",
    },
  },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  removes: (request) => !request.PointInTimeRecoverySpecification.PointInTimeRecoveryEnabled,
  shape: structure("UpdateContinuousBackupsInput", {
    TableName: members.TABLE_NAME,
    PointInTimeRecoverySpecification: structure(
      "PointInTimeRecoverySpecification",
      {
        PointInTimeRecoveryEnabled: { kind: "boolean", required: true },
        RecoveryPeriodInDays: { kind: "integer", javaType: "Integer", min: 1, max: DAYS_MAX },
      },
      { required: true },
    ),
  }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:UpdateContinuousBackups"),

  async run({ TableName: name, PointInTimeRecoverySpecification: wanted }, context, services) {
    const { stores, archiver } = services.backup;
    const { PointInTimeRecoveryEnabled: isEnabled, RecoveryPeriodInDays: days = DAYS_MAX } = wanted;
    if (!isEnabled && wanted.RecoveryPeriodInDays !== undefined)
      throw invalidRequest("Cannot specify RecoveryPeriodInDays when disabling point-in-time recovery.");
    await services.tables.refresh();
    const status = statusOf(existingTable(name, services));
    if (status !== "ACTIVE") {
      const message = `Continuous backups cannot be changed while the table is ${status}: ${name}`;
      throw new CoveyError("ContinuousBackupsUnavailableException", message);
    }
    // Turning it off needs no store, so that it also works during an outage.
    if (isEnabled) await beforeDeadline(context, services, (signal) => stores.requireEverywhere(signal));
    const table = await archiver.setRecovery(name, isEnabled ? days : undefined, context, services.tables);
    await untilRestorable(table, context, services);
    return continuousBackupsResponse(table, services);
  },
};

/** Waits briefly for the table's first restorable time, so that the response has it, as in DynamoDB. Never rejects. */
async function untilRestorable(
  table: TableDefinition,
  { deadlineMs = Infinity, shouldStop }: RequestContext,
  { backup, clock, tables }: Services,
): Promise<void> {
  const startMs = clock.monotonicMs();
  const untilMs = startMs + Math.min(WAIT_MS, (deadlineMs - startMs) / 2);
  const isAwaited = (): boolean =>
    tables.byName(table.name)?.table.recovery !== undefined && backup.archives.windowOf(table).length === 0;
  while (isAwaited() && clock.monotonicMs() < untilMs && shouldStop?.() !== true) await pause(clock, POLL_MS);
}
