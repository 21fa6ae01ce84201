import { validationError } from "../../../core/errors.js";
import { emptyResponse } from "../../responses/json-bytes.js";
import { BACKUPS_TAG } from "../../tables/backups-tag.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { checkTagCount, checkTags, type TagInput } from "../../validation/tags.js";
import { permissionOn, tagMap, targetOf } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";
import { tableNameOfArn, tableOfArn } from "../resource-arn.js";

interface TagResourceRequest {
  readonly ResourceArn?: string;
  readonly Tags?: readonly TagInput[];
}

export const tagResource: Operation<TagResourceRequest> = {
  name: "TagResource",
  api: "DynamoDB",
  isForwarded: true,
  effect: "definition",
  audit: { request: { resourceArn: "ResourceArn", tagKeys: "Tags.Key" } },
  resultBytesMax: () => 0,
  hasResponseBody: false,
  shape: structure("TagResourceInput", {
    ResourceArn: members.TEXT,
    Tags: members.TAGS,
  }),

  permissions(request, services) {
    const { name } = tableNameOfArn(request.ResourceArn, "TagResource", services);
    const permission = permissionOn("dynamodb:TagResource", targetOf(services, name));
    return [{ ...permission, requestTags: () => tagMap(request.Tags) }];
  },

  async run(request, context, services) {
    const { name, arn } = tableNameOfArn(request.ResourceArn, "TagResource", services);
    const added = checkTags(request.Tags ?? []);
    if (added.length === 0) {
      throw validationError("Atleast one Tag needs to be provided as Input.");
    }
    tableOfArn(name, arn, services);
    await services.tables.change(
      name,
      (current) => {
        const keys = new Set(added.map((tag) => tag.Key));
        const tags = [...current.table.tags.filter((tag) => !keys.has(tag.Key)), ...added];
        checkTagCount(tags);
        return { ...current.table, tags, ...(keys.has(BACKUPS_TAG) && { scheduledBy: context.tenant }) };
      },
      context,
    );
    return emptyResponse();
  },
};
