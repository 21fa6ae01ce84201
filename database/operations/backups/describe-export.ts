import { CoveyError, validationError } from "../../../core/errors.js";
import { exportArn } from "../../backup/records/exports.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { tableArn } from "../../tables/table-description.js";
import { structure } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { Operation } from "../operation.js";
import { checkAccount, checkArnLength, isOwnArn } from "./backup-members.js";
import { exportDescription } from "./export-description.js";

const EXPORT_ARN =
  /^arn:aws[a-z-]*:dynamodb:[a-z0-9-]+:\d{12}:table\/([\w.-]{3,255})\/export\/(\d{14}-[\da-fA-F]{8})$/;

export const describeExport: Operation<{ readonly ExportArn: string }> = {
  name: "DescribeExport",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeExportInput", {
    ExportArn: { kind: "string", required: true, lengthMin: 37, lengthMax: 1024 },
  }),
  checkFirst: (input) => checkArnLength(input, "Export"),
  permissions({ ExportArn }, { config }) {
    const { tableName, id } = partsOf(ExportArn);
    return [{ action: "dynamodb:DescribeExport", resource: exportArn(tableArn(config, tableName), id) }];
  },

  async run({ ExportArn: arn }, _context, services) {
    const { tableName, id } = partsOf(arn);
    checkAccount(arn, services);
    const job = services.backup.exports.get(id);
    if (job === undefined || !isOwnArn(arn, services) || tableNameOf(job.state.tableArn) !== tableName)
      throw new CoveyError("ExportNotFoundException", `Export not found: ${arn}`);
    return jsonResponse({ ExportDescription: exportDescription(job, services) });
  },
};

function partsOf(arn: string): { readonly tableName: string; readonly id: string } {
  const [, tableName, id] = EXPORT_ARN.exec(arn) ?? [];
  if (tableName === undefined || id === undefined) throw validationError("Invalid Export ARN");
  return { tableName, id };
}
