import { CoveyError, validationError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { derivedDataOf } from "../../tables/derived-data.js";
import { unclosedTable } from "../../tables/table-definition.js";
import { describeTable } from "../../tables/table-description.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { refuseMissingName } from "./create-table.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";

/** Members that DynamoDB omits from this response. */
const OMITTED: ReadonlySet<string> = new Set([
  "CreationDateTime",
  "KeySchema",
  "AttributeDefinitions",
  "LocalSecondaryIndexes",
  "GlobalSecondaryIndexes",
]);

export const deleteTable: Operation<{ readonly TableName: string }> = {
  name: "DeleteTable",
  api: "DynamoDB",
  effect: "definition",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DeleteTableInput", { TableName: members.TABLE_NAME }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:DeleteTable"),

  async run(request, context, services) {
    const { table } = await services.tables.change(
      request.TableName,
      (current) => {
        if (current.table.deletionProtection) {
          throw validationError(
            "Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.",
          );
        }
        if (derivedDataOf(current.table).globalIndexes.some(({ state }) => state !== "active")) {
          throw new CoveyError(
            "ResourceInUseException",
            "Attempt to change a resource which is still in use: " +
              "Cannot delete table while indexes are being created, updated, or deleted.",
          );
        }
        return { ...current.table, deletedAtMs: services.clock.wallMs() };
      },
      context,
    );
    const described = Object.entries(describeTable(services.config, table, "DELETING"));
    const description = Object.fromEntries(described.filter(([member]) => !OMITTED.has(member)));
    services.sweepTable(unclosedTable(table)!);
    return jsonResponse({ TableDescription: description });
  },
};
