import { jsonResponse } from "../../responses/json-bytes.js";
import { tableArn } from "../../tables/table-description.js";
import { structure } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { Operation } from "../operation.js";
import { checkArnScope } from "../resource-arn.js";
import { HEX_TOKEN, PAGE_SIZE, pageWithHexToken } from "./bucket-members.js";
import { importSummary } from "./import-description.js";

interface ListImportsRequest {
  readonly TableArn?: string;
  readonly PageSize?: number;
  readonly NextToken?: string;
}

export const listImports: Operation<ListImportsRequest> = {
  name: "ListImports",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("ListImportsInput", {
    TableArn: { kind: "string", lengthMin: 1, lengthMax: 1024 },
    PageSize: PAGE_SIZE,
    NextToken: HEX_TOKEN,
  }),
  permissions: ({ TableArn: arn = "*" }, { config }) => [
    { action: "dynamodb:ListImports", resource: tableArn(config, tableNameOf(arn)) },
  ],

  async run({ TableArn: arn, PageSize: size, NextToken: token }, _context, services) {
    if (arn !== undefined) checkArnScope(arn, this.name, services);
    const all = services.backup.imports
      .list()
      .filter(({ state }) => arn === undefined || state.tableName === tableNameOf(arn));
    const { jobs, NextToken } = pageWithHexToken(all, token, size);
    return jsonResponse({
      ImportSummaryList: jobs.map((job) => importSummary(services.config, job)),
      NextToken,
    });
  },
};
