import { validationError } from "../../../core/errors.js";
import { settingsOf, withSettingsShared } from "../../global/settings.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import {
  addExpiry,
  derivedDataOf,
  closeExpiry,
  withDerivedData,
  type DerivedData,
} from "../../tables/derived-data.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { refuseMissingName } from "./create-table.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";

interface TimeToLiveSpecification {
  readonly Enabled: boolean;
  readonly AttributeName: string;
}

interface UpdateTimeToLiveRequest {
  readonly TableName: string;
  readonly TimeToLiveSpecification: TimeToLiveSpecification;
}

export const updateTimeToLive: Operation<UpdateTimeToLiveRequest> = {
  name: "UpdateTimeToLive",
  api: "DynamoDB",
  isForwarded: true,
  effect: "definition",
  audit: {
    request: {
      tableName: "TableName",
      attributeName: "TimeToLiveSpecification.AttributeName",
      enabled: "TimeToLiveSpecification.Enabled",
    },
  },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  removes: (request) => !request.TimeToLiveSpecification.Enabled,
  shape: structure("UpdateTimeToLiveInput", {
    TableName: members.TABLE_NAME,
    TimeToLiveSpecification: structure(
      "TimeToLiveSpecification",
      {
        Enabled: { kind: "boolean", required: true },
        AttributeName: { kind: "string", required: true, lengthMin: 1, lengthMax: 255 },
      },
      { required: true },
    ),
  }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:UpdateTimeToLive"),

  async run(request, context, services) {
    const { Enabled, AttributeName } = request.TimeToLiveSpecification;
    await services.tables.change(
      request.TableName,
      ({ table }) =>
        withSettingsShared(
          services.regions,
          settingsOf(table),
          withDerivedData(table, changed(derivedDataOf(table), request.TimeToLiveSpecification)),
        ),
      context,
    );
    return jsonResponse({ TimeToLiveSpecification: { Enabled, AttributeName } });
  },
};

/**
 * Returns the derived data with time to live enabled or disabled. Throws ValidationException if the request changes
 * nothing, names a different attribute than the current one, or arrives while time to live is still being disabled.
 */
function changed(derived: DerivedData, { Enabled, AttributeName }: TimeToLiveSpecification): DerivedData {
  const { expiry } = derived;
  if (expiry === undefined) {
    if (!Enabled) throw validationError("TimeToLive is already disabled");
    return addExpiry(derived, AttributeName);
  }
  if (expiry.state === "closing") {
    throw validationError("Time to live has been modified multiple times within a fixed interval");
  }
  if (expiry.attribute !== AttributeName) {
    throw validationError(
      `TimeToLive is active on a different AttributeName: current AttributeName is ${expiry.attribute}`,
    );
  }
  if (Enabled) throw validationError("TimeToLive is already enabled");
  return closeExpiry(derived, expiry);
}
