import { describeReplicas } from "../../global/replica-description.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { statusOf } from "../../tables/table-definition.js";
import { describeTable as description } from "../../tables/table-description.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { refuseMissingName } from "./create-table.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";

export const describeTable: Operation<{ readonly TableName: string }> = {
  name: "DescribeTable",
  describesCatalog: true,
  api: "DynamoDB",
  isForwarded: true,
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeTableInput", { TableName: members.TABLE_NAME }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:DescribeTable"),

  async run(request, _context, services) {
    const { table } = services.tables.described(request.TableName);
    const stats = await services.statistics.of(table);
    const { config, regions } = services;
    return jsonResponse({
      Table: {
        ...description(config, table, statusOf(table), stats),
        ...describeReplicas(regions, config, table),
      },
    });
  },
};
