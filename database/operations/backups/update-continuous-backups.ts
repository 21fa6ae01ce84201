import { statusOf } from "../../tables/table-definition.js";
import { CoveyError } from "../../../core/errors.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { onTable } from "../permissions/table-permissions.js";
import { existingTable } from "./backup-members.js";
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
  permissions: onTable("dynamodb:UpdateContinuousBackups"),

  async run({ TableName: name, PointInTimeRecoverySpecification: wanted }, context, services) {
    const { stores, archiver } = services.backup;
    const { PointInTimeRecoveryEnabled: isEnabled, RecoveryPeriodInDays: days = DAYS_MAX } = wanted;
    await services.tables.refresh();
    const status = statusOf(existingTable(name, services));
    if (status !== "ACTIVE") {
      const message = `Continuous backups cannot be changed while the table is ${status}: ${name}`;
      throw new CoveyError("ContinuousBackupsUnavailableException", message);
    }
    // Turning it off needs no store, so that it also works during an outage.
    if (isEnabled) await beforeDeadline(context, services, (signal) => stores.requireEverywhere(signal));
    const table = await archiver.setRecovery(name, isEnabled ? days : undefined, context, services.tables);
    return continuousBackupsResponse(table, services);
  },
};
