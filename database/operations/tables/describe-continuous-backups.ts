import { CoveyError } from "../../../core/errors.js";
import { jsonAnswer } from "../../answers/json-bytes.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { onTable } from "../needs/table-need.js";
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
  needs: onTable("dynamodb:DescribeContinuousBackups"),

  async run(request, _context, services) {
    const name = request.TableName;
    if (services.tables.byName(name) === undefined) {
      throw new CoveyError("TableNotFoundException", `Table not found: ${name}`);
    }
    return jsonAnswer({
      ContinuousBackupsDescription: {
        ContinuousBackupsStatus: "DISABLED",
        PointInTimeRecoveryDescription: { PointInTimeRecoveryStatus: "DISABLED" },
      },
    });
  },
};
