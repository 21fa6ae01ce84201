import { validationError } from "../../../core/errors.js";
import { checkObjectName, ObjectStoreError, type ListedObject } from "../../../core/object-store.js";
import { digestsOf, listImportFiles } from "../../backup/formats/import-files.js";
import { COMPRESSION_TYPES, type BucketPlace, type ImportRequest } from "../../backup/records/load-jobs.js";
import type { RequestContext } from "../../database.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { tableArn } from "../../tables/table-description.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import * as tableMembers from "../../validation/table-members.js";
import type { Operation, Services } from "../operation.js";
import { newTable, type CreateTableRequest } from "../tables/create-table.js";
import type { RawInput } from "../traits.js";
import { refuseWarmThroughput } from "./backup-members.js";
import {
  CLIENT_TOKEN,
  clientBucket,
  jobToken,
  objectPermission,
  S3_BUCKET,
  S3_BUCKET_OWNER,
  S3_PREFIX,
  startedBy,
} from "./bucket-members.js";
import { beforeDeadline } from "./deadline.js";
import { importDescription } from "./import-description.js";

type ImportTableRequest = ImportRequest & { readonly TableCreationParameters: CreateTableRequest };

/** Every node keeps the request in memory, in the job's record. */
const HEADER_BYTES_MAX = 64 * 1024;

export const importTable: Operation<ImportTableRequest> = {
  name: "ImportTable",
  api: "DynamoDB",
  effect: "definition",
  audit: {
    request: {
      tableName: "TableCreationParameters.TableName",
      s3Bucket: "S3BucketSource.S3Bucket",
      s3BucketOwner: "S3BucketSource.S3BucketOwner",
      s3KeyPrefix: "S3BucketSource.S3KeyPrefix",
    },
    response: { importArn: "ImportTableDescription.ImportArn" },
  },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("ImportTableInput", {
    ClientToken: CLIENT_TOKEN,
    S3BucketSource: structure(
      "S3BucketSource",
      { S3BucketOwner: S3_BUCKET_OWNER, S3Bucket: S3_BUCKET, S3KeyPrefix: S3_PREFIX },
      { required: true },
    ),
    InputFormat: { kind: "string", required: true, values: ["DYNAMODB_JSON", "ION", "CSV"] },
    InputFormatOptions: structure("InputFormatOptions", {
      Csv: structure("CsvOptions", {
        Delimiter: { kind: "string", lengthMin: 1, lengthMax: 1, pattern: "[,;:|\\t ]" },
        HeaderList: {
          kind: "list",
          lengthMin: 1,
          lengthMax: 255,
          of: { kind: "string", required: true, lengthMin: 1 },
        },
      }),
    }),
    InputCompressionType: { kind: "string", values: COMPRESSION_TYPES },
    TableCreationParameters: structure(
      "TableCreationParameters",
      {
        TableName: tableMembers.NEW_TABLE_NAME,
        AttributeDefinitions: tableMembers.ATTRIBUTE_DEFINITIONS,
        KeySchema: tableMembers.KEY_SCHEMA,
        BillingMode: tableMembers.BILLING_MODE,
        ProvisionedThroughput: members.PROVISIONED_THROUGHPUT,
        OnDemandThroughput: tableMembers.ON_DEMAND_THROUGHPUT,
        SSESpecification: tableMembers.SSE_SPECIFICATION,
        GlobalSecondaryIndexes: tableMembers.GLOBAL_INDEXES,
        VectorIndexes: tableMembers.VECTOR_INDEXES,
      },
      { required: true },
    ),
  }),
  checkFirst(input) {
    const table = (input as RawInput | null)?.["TableCreationParameters"] as RawInput | null | undefined;
    refuseWarmThroughput(table?.["GlobalSecondaryIndexes"], "ImportTable");
  },

  permissions: ({ TableCreationParameters: table, S3BucketSource: source }, services) => [
    { action: "dynamodb:ImportTable", resource: tableArn(services.config, table.TableName) },
    objectPermission("s3:GetObject", source, source.S3KeyPrefix ?? "", services),
  ],

  async run(request, context, services) {
    const { backup, tables, config } = services;
    const { ClientToken: token, ...parameters } = request;
    checkFormatOptions(request);
    const job = await backup.imports.start({
      token: jobToken(token, context),
      parameters,
      // DynamoDB compares nothing else.
      isRepeatOf: ({ tableName }) => tableName === request.TableCreationParameters.TableName,
      ...startedBy(context, this.name, request),
      prepare: async () => {
        const table = await newTable(request.TableCreationParameters, context, services);
        const creation = tables.creation({ ...table, isLoading: true });
        const digests = digestsOf(await allowedFiles(request.S3BucketSource, context, services));
        const target = {
          tableName: table.name,
          tableUuid: table.uuid,
          recoveryEpoch: services.lastRecovery(),
        };
        const progress = { isLoaded: false, file: 0, line: 0, processedBytes: 0, errorCount: 0 };
        return {
          state: { ...target, request, ...digests, ...progress },
          commit: async (changes) => (await backup.group.compareAndSet([...changes, creation])) !== undefined,
        };
      },
    });
    return jsonResponse({ ImportTableDescription: importDescription(config, job) });
  },
};

function checkFormatOptions({ InputFormat: format, InputFormatOptions: options }: ImportRequest): void {
  if (options?.Csv !== undefined && format !== "CSV")
    throw validationError(
      `Invalid Request: Unsupported InputFormatOptions for the given input format: ${format}.`,
    );
  const header = options?.Csv?.HeaderList ?? [];
  if (new Set(header).size < header.length)
    throw validationError("Invalid Request: HeaderList has duplicates");
  if (Buffer.byteLength(header.join("")) > HEADER_BYTES_MAX)
    throw validationError(`Invalid Request: HeaderList is larger than ${HEADER_BYTES_MAX} bytes`);
}

/**
 * Lists the files to import, and checks that the caller may read each one. The job reads no others. As in DynamoDB, a
 * bucket that is missing or forbidden fails the job rather than the request.
 */
export async function allowedFiles(
  source: BucketPlace,
  context: RequestContext,
  services: Services,
): Promise<readonly ListedObject[]> {
  const { S3Bucket: name, S3KeyPrefix: prefix = "" } = source;
  const bucket = clientBucket(source, prefix, services);
  // The usual message would name a file that the caller may not see.
  const refusal = `Not authorized to perform: s3:GetObject on every file under arn:aws:s3:::${name}/${prefix}`;
  try {
    const files = await beforeDeadline(context, services, (signal) =>
      listImportFiles(bucket, prefix, signal),
    );
    for (const file of files)
      await services.sliceOf(context).run(() => {
        context.authorize?.({ ...objectPermission("s3:GetObject", source, file.name, services), refusal });
        // S3 allows names that the job could not open, such as "a//b".
        checkObjectName(file.name);
      });
    return files;
  } catch (error) {
    if (error instanceof ObjectStoreError && error.reason !== "unreachable") return [];
    throw error;
  }
}
