import { CoveyError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";

/** Backups are not implemented yet, so every table reports them as disabled. */
export const describeContinuousBackups: Operation<{ readonly TableName: string }> = {
  name: "DescribeContinuousBackups",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeContinuousBackupsInput", { TableName: members.TABLE_NAME }),
  permissions: onTable("dynamodb:DescribeContinuousBackups"),

  async run(request, _context, services) {
    const name = request.TableName;
    if (services.tables.byName(name) === undefined) {
      throw new CoveyError("TableNotFoundException", `Table not found: ${name}`);
    }
    return jsonResponse({
      ContinuousBackupsDescription: {
        ContinuousBackupsStatus: "DISABLED",
        PointInTimeRecoveryDescription: { PointInTimeRecoveryStatus: "DISABLED" },
      },
    });
  },
};
