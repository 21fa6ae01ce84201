import { CoveyError, validationError } from "../../../core/errors.js";
import { checkObjectName } from "../../../core/object-store.js";
import { bytesOfFiles, digestsOf } from "../../backup/formats/import-files.js";
import { exportsFolder } from "../../backup/records/exports.js";
import { COMPRESSION_TYPES, type BulkLoadState } from "../../backup/records/load-jobs.js";
import { isGlobal } from "../../global/global-table.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { derivedDataOf } from "../../tables/derived-data.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { TABLE_NAME } from "../../validation/members.js";
import { structure, type Shape } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import {
  CLIENT_TOKEN,
  clientBucket,
  jobToken,
  objectPermission,
  S3_BUCKET,
  S3_BUCKET_OWNER,
  startedBy,
} from "../backups/bucket-members.js";
import { allowedFiles } from "../backups/import-table.js";
import type { Operation, Services } from "../operation.js";
import { itemPermission } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import { refuseIfBulkLoading } from "../tables/bulk-loading.js";
import { bulkDescription } from "./bulk-description.js";

type StartRequest = BulkLoadState["request"] & { readonly TableName: string };

const PREFIX: Shape = { kind: "string", lengthMin: 3, lengthMax: 1024 };
/** The maximum length of a report's name after the prefix. */
const REPORT_SUFFIX = "x".repeat(80);
const PLACE = { S3BucketOwner: S3_BUCKET_OWNER, S3Bucket: S3_BUCKET, S3KeyPrefix: PREFIX };
const NO_PROGRESS = {
  isLoaded: false,
  readBytes: 0,
  batchCount: 0,
  lastRecord: 0,
  processedCount: 0,
  errorCount: 0,
  itemBytes: 0,
  indexBytes: [],
};

export const startBulkPutItems: Operation<StartRequest> = {
  name: "StartBulkPutItems",
  api: "DynamoDB",
  effect: "definition",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  audit: {
    request: {
      tableName: "TableName",
      s3Bucket: "InputS3Configuration.S3Bucket",
      s3KeyPrefix: "InputS3Configuration.S3KeyPrefix",
      outputBucket: "OutputS3Configuration.S3Bucket",
      outputPrefix: "OutputS3Configuration.S3KeyPrefix",
    },
    response: { bulkOperationArn: "BulkOperationDescription.BulkOperationArn" },
  },

  shape: structure("StartBulkPutItemsInput", {
    ClientToken: CLIENT_TOKEN,
    InputS3Configuration: structure(
      "InputS3Configuration",
      {
        ...PLACE,
        InputFormat: { kind: "string", required: true, values: ["DYNAMODB_JSON", "ION"] },
        InputCompressionType: { kind: "string", values: COMPRESSION_TYPES },
      },
      { required: true },
    ),
    OutputS3Configuration: structure(
      "OutputS3Configuration",
      {
        ...PLACE,
        S3SseAlgorithm: { kind: "string", values: ["AES256", "KMS"] },
        S3SseKmsKeyId: { kind: "unsupported", feature: "KMS keys for reports" },
        OutputType: {
          kind: "list",
          required: true,
          lengthMin: 1,
          lengthMax: 2,
          of: { kind: "string", required: true, values: ["ERROR", "CONDITION_CHECK_FAILURE"] },
        },
      },
      { required: true },
    ),
    TableName: TABLE_NAME,
    MaxWriteRequestUnits: { kind: "integer", javaType: "Long", min: 1024 },
    PerformanceTier: { kind: "string", values: ["STANDARD", "ACCELERATED"] },
  }),

  permissions({ TableName, InputS3Configuration: input, OutputS3Configuration: output }, services) {
    // The files can hold any item, so a policy that limits keys or attributes must not allow this (P6).
    const returns = output.OutputType.includes("CONDITION_CHECK_FAILURE") ? "ALL_OLD" : "NONE";
    const anyItem = { partitionKeys: () => null, attributes: () => null, returns };
    const target = targetOf(services, TableName);
    return [
      itemPermission("dynamodb:StartBulkPutItems", target, anyItem, { capacity: "NONE" }),
      itemPermission("dynamodb:PutItem", target, anyItem, { capacity: "NONE" }),
      objectPermission("s3:GetObject", input, input.S3KeyPrefix ?? "", services),
      objectPermission("s3:PutObject", output, `${exportsFolder(output.S3KeyPrefix)}*`, services),
    ];
  },

  async run({ TableName, PerformanceTier = "STANDARD", ...given }, context, services) {
    const input = { InputCompressionType: "NONE", ...given.InputS3Configuration } as const;
    const output = given.OutputS3Configuration;
    const request = { ...given, InputS3Configuration: input, PerformanceTier };
    clientBucket(output, exportsFolder(output.S3KeyPrefix), services);
    if (output.S3SseAlgorithm === "KMS")
      throw validationError(
        "Reports cannot choose a KMS key: make it the default encryption of the bucket instead",
      );
    const job = await services.backup.bulkLoads.start({
      token: jobToken(request.ClientToken, context),
      parameters: { TableName, ...request },
      ...startedBy(context, this.name, { TableName, ...request }),
      prepare: async (id) => {
        const table = loadableTable(tableNameOf(TableName), services);
        const outputPrefix = `${exportsFolder(output.S3KeyPrefix)}BulkOperation/${services.config.accountId}:${id}`;
        checkObjectName(outputPrefix + REPORT_SUFFIX);
        const files = await allowedFiles(input, context, services);
        const target = {
          tableName: table.name,
          tableUuid: table.uuid,
          recoveryEpoch: services.lastRecovery(),
        };
        return {
          state: {
            ...target,
            request,
            outputPrefix,
            ...digestsOf(files),
            totalBytes: bytesOfFiles(files),
            ...NO_PROGRESS,
          },
        };
      },
    });
    return jsonResponse({ BulkOperationDescription: bulkDescription(services.config, job) });
  },
};

/** Throws CoveyError unless a bulk load may start. As in DynamoDB, that excludes global tables and new indexes. */
function loadableTable(name: string, services: Services): TableDefinition {
  const table = services.tables.usable(name);
  if (isGlobal(table))
    throw validationError(
      'Bulk operations do not support global tables: use BatchWriteItem or "covey import"',
    );
  const isBuilding = derivedDataOf(table).globalIndexes.some(({ state }) => state === "building");
  if (isBuilding)
    throw new CoveyError("ResourceInUseException", `Table has ongoing index operations: ${name}`);
  refuseIfBulkLoading(table, services);
  return table;
}
