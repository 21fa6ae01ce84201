import { jsonResponse } from "../../responses/json-bytes.js";
import { derivedDataOf, type IndexState } from "../../tables/derived-data.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { refuseMissingName } from "./create-table.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";

const STATUS: Readonly<Record<IndexState, string>> = {
  // As in DynamoDB, TTL is reported as enabled immediately. Existing items expire as the backfill reaches them.
  building: "ENABLED",
  active: "ENABLED",
  closing: "DISABLING",
};

export const describeTimeToLive: Operation<{ readonly TableName: string }> = {
  name: "DescribeTimeToLive",
  describesCatalog: true,
  api: "DynamoDB",
  isForwarded: true,
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeTimeToLiveInput", { TableName: members.TABLE_NAME }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:DescribeTimeToLive"),

  async run(request, _context, services) {
    const { expiry } = derivedDataOf(services.tables.described(request.TableName).table);
    return jsonResponse({
      TimeToLiveDescription:
        expiry === undefined
          ? { TimeToLiveStatus: "DISABLED" }
          : { TimeToLiveStatus: STATUS[expiry.state], AttributeName: expiry.attribute },
    });
  },
};
