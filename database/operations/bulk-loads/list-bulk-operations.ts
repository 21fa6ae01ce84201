import { jsonResponse } from "../../responses/json-bytes.js";
import { structure } from "../../validation/shape.js";
import { HEX_TOKEN, PAGE_SIZE, pageWithHexToken } from "../backups/bucket-members.js";
import type { Operation } from "../operation.js";
import { onAllTables } from "../permissions/table-permissions.js";
import { bulkSummary } from "./bulk-description.js";

const DEFAULT_PAGE_SIZE = 10;

export const listBulkOperations: Operation<{ readonly MaxResults?: number; readonly NextToken?: string }> = {
  name: "ListBulkOperations",
  api: "DynamoDB",
  effect: "read",
  describesCatalog: true,
  resultBytesMax: () => 0,
  hasResponseBody: true,

  shape: structure("ListBulkOperationsInput", { MaxResults: PAGE_SIZE, NextToken: HEX_TOKEN }),
  permissions: onAllTables("dynamodb:ListBulkOperations"),

  async run({ MaxResults: size = DEFAULT_PAGE_SIZE, NextToken: token }, _context, { backup, config }) {
    const { jobs, NextToken } = pageWithHexToken(backup.bulkLoads.list(), token, size);
    return jsonResponse({
      BulkOperationsSummaryList: jobs.map((job) => bulkSummary(config, job)),
      NextToken,
    });
  },
};
