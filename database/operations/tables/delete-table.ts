import { validationError } from "../../../core/errors.js";
import { jsonAnswer } from "../../answers/json-bytes.js";
import { describeTable } from "../../tables/table-description.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { refuseMissingName } from "./create-table.js";
import { onTable } from "../needs/table-need.js";
import type { Operation } from "../operation.js";

export const deleteTable: Operation<{ readonly TableName: string }> = {
  name: "DeleteTable",
  shape: structure("DeleteTableInput", { TableName: members.TABLE_NAME }),
  checkFirst: refuseMissingName,
  needs: onTable("dynamodb:DeleteTable"),

  async run(request, _context, services) {
    const { table } = await services.tables.change(request.TableName, (current) => {
      if (current.table.deletionProtection) {
        throw validationError(
          "Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.",
        );
      }
      return { ...current.table, deletedAtMs: services.clock.wallMs() };
    });
    const description = describeTable(services.config, table, "DELETING");
    services.sweeper.sweep(table);
    return jsonAnswer({ TableDescription: description });
  },
};
