import { validationError } from "../../../core/errors.js";
import { emptyResponse } from "../../responses/json-bytes.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { checkTagKey } from "../../validation/tags.js";
import { permissionOn, targetOf } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";
import { tableNameOfArn, tableOfArn } from "../resource-arn.js";

interface UntagResourceRequest {
  readonly ResourceArn?: string;
  readonly TagKeys?: readonly string[];
}

export const untagResource: Operation<UntagResourceRequest> = {
  name: "UntagResource",
  api: "DynamoDB",
  isForwarded: true,
  effect: "definition",
  audit: { request: { resourceArn: "ResourceArn", tagKeys: "TagKeys" } },
  resultBytesMax: () => 0,
  hasResponseBody: false,
  removes: () => true,
  shape: structure("UntagResourceInput", {
    ResourceArn: members.TEXT,
    TagKeys: { kind: "list", of: members.TEXT },
  }),

  permissions(request, services) {
    const { name } = tableNameOfArn(request.ResourceArn, "UntagResource", services);
    const values = { "aws:tagkeys": () => request.TagKeys };
    return [permissionOn("dynamodb:UntagResource", targetOf(services, name), values)];
  },

  async run(request, context, services) {
    const { name, arn } = tableNameOfArn(request.ResourceArn, "UntagResource", services);
    const { TagKeys: keys = [] } = request;
    if (keys.length === 0) {
      throw validationError("Atleast one Tag Key needs to be provided as Input.");
    }
    for (const key of keys) checkTagKey(key);
    tableOfArn(name, arn, services);
    await services.tables.change(
      name,
      (current) => {
        const tags = current.table.tags.filter((tag) => !keys.includes(tag.Key));
        return tags.length === current.table.tags.length ? current.table : { ...current.table, tags };
      },
      context,
    );
    return emptyResponse();
  },
};
