import { jsonResponse } from "../../responses/json-bytes.js";
import { NAME_PATTERN } from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { onAllTables } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";

interface ListTablesRequest {
  readonly Limit?: number;
  readonly ExclusiveStartTableName?: string;
}

const LIMIT_MAX = 100;

export const listTables: Operation<ListTablesRequest> = {
  name: "ListTables",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("ListTablesInput", {
    Limit: { kind: "integer", javaType: "Integer", min: 1, max: LIMIT_MAX },
    ExclusiveStartTableName: { kind: "string", pattern: NAME_PATTERN, lengthMin: 3, lengthMax: 255 },
  }),
  permissions: onAllTables("dynamodb:ListTables"),

  async run(request, _context, services) {
    const start = request.ExclusiveStartTableName;
    const limit = request.Limit ?? LIMIT_MAX;
    const names = (await services.tables.names()).filter((name) => start === undefined || name > start);
    const page = names.slice(0, limit);
    return jsonResponse({
      ...(names.length > limit && { LastEvaluatedTableName: page[page.length - 1] }),
      TableNames: page,
    });
  },
};
