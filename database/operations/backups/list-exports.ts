import { jsonResponse } from "../../responses/json-bytes.js";
import { structure } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { Operation } from "../operation.js";
import { onAllTables } from "../permissions/table-permissions.js";
import { checkArnScope } from "../resource-arn.js";
import { PAGE_SIZE, pageOfJobs } from "./bucket-members.js";
import { exportSummary } from "./export-description.js";

/** Lists the newest export first. */
export const listExports: Operation<{
  readonly TableArn?: string;
  readonly MaxResults?: number;
  readonly NextToken?: string;
}> = {
  name: "ListExports",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("ListExportsInput", {
    TableArn: { kind: "string", lengthMin: 1, lengthMax: 1024 },
    MaxResults: PAGE_SIZE,
    NextToken: { kind: "string" },
  }),
  permissions: onAllTables("dynamodb:ListExports"),

  async run({ TableArn: arn, MaxResults: size, NextToken: token }, _context, services) {
    if (arn !== undefined) checkArnScope(arn, this.name, services);
    const matching = services.backup.exports
      .list()
      .filter(({ state }) => arn === undefined || tableNameOf(state.tableArn) === tableNameOf(arn));
    const { jobs, NextToken } = pageOfJobs(matching, token, size);
    return jsonResponse({ ExportSummaries: jobs.map((job) => exportSummary(job, services)), NextToken });
  },
};
