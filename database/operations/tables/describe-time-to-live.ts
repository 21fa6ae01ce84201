import { jsonAnswer } from "../../answers/json-bytes.js";
import { attachmentsOf, type AttachmentState } from "../../tables/attachments.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { refuseMissingName } from "./create-table.js";
import { onTable } from "../needs/table-need.js";
import type { Operation } from "../operation.js";

const STATUS: Readonly<Record<AttachmentState, string>> = {
  // As in DynamoDB, TTL is reported as enabled immediately. Existing items expire as the backfill reaches them.
  filling: "ENABLED",
  active: "ENABLED",
  closing: "DISABLING",
};

export const describeTimeToLive: Operation<{ readonly TableName: string }> = {
  name: "DescribeTimeToLive",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeTimeToLiveInput", { TableName: members.TABLE_NAME }),
  checkFirst: refuseMissingName,
  needs: onTable("dynamodb:DescribeTimeToLive"),

  async run(request, _context, services) {
    const { expiry } = attachmentsOf(services.tables.described(request.TableName).table);
    return jsonAnswer({
      TimeToLiveDescription:
        expiry === undefined
          ? { TimeToLiveStatus: "DISABLED" }
          : { TimeToLiveStatus: STATUS[expiry.state], AttributeName: expiry.attribute },
    });
  },
};
