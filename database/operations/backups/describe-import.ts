import { CoveyError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { checkAccount, checkArnLength, isOwnArn } from "./backup-members.js";
import { importArn, importDescription, parseImportArn } from "./import-description.js";

export const describeImport: Operation<{ readonly ImportArn: string }> = {
  name: "DescribeImport",
  describesCatalog: true,
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeImportInput", {
    ImportArn: { kind: "string", required: true, lengthMin: 37, lengthMax: 1024 },
  }),
  checkFirst: (input) => checkArnLength(input, "Import"),

  permissions({ ImportArn: arn }, { config }) {
    const { tableName, id } = parseImportArn(arn);
    return [{ action: "dynamodb:DescribeImport", resource: importArn(config, tableName, id) }];
  },

  async run({ ImportArn: arn }, _context, services) {
    const { tableArn, tableName, id } = parseImportArn(arn);
    checkAccount(tableArn, services);
    const job = services.backup.imports.get(id);
    if (job?.state.tableName !== tableName || !isOwnArn(tableArn, services))
      throw new CoveyError("ImportNotFoundException", `The specified import was not found: ${arn}`);
    return jsonResponse({ ImportTableDescription: importDescription(services.config, job) });
  },
};
