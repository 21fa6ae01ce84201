import { jsonResponse } from "../../responses/json-bytes.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { permissionOn, targetOf } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";
import { tableNameOfArn, tableOfArn } from "../resource-arn.js";

interface ListTagsOfResourceRequest {
  readonly ResourceArn?: string;
}

/** Returns all tags in one response. There are at most 50, so NextToken is never returned or accepted. */
export const listTagsOfResource: Operation<ListTagsOfResourceRequest> = {
  name: "ListTagsOfResource",
  describesCatalog: true,
  api: "DynamoDB",
  isForwarded: true,
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("ListTagsOfResourceInput", {
    ResourceArn: members.TEXT,
    NextToken: { kind: "unsupported", feature: "Pages of tags" },
  }),

  permissions(request, services) {
    const { name } = tableNameOfArn(request.ResourceArn, "ListTagsOfResource", services);
    return [permissionOn("dynamodb:ListTagsOfResource", targetOf(services, name))];
  },

  async run(request, _context, services) {
    const { name, arn } = tableNameOfArn(request.ResourceArn, "ListTagsOfResource", services);
    return jsonResponse({ Tags: tableOfArn(name, arn, services).table.tags });
  },
};
