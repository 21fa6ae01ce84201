/** The state of the two bulk jobs that fill a new table: restores and imports. */
import { z } from "zod";
import { pointSchema } from "../objects/point.js";
import type { JobKind } from "../../jobs/bulk/bulk-jobs.js";

const loadSchema = z.object({
  /** The new table. */
  tableName: z.string(),
  tableUuid: z.string(),
  /** The epoch of the last unsafe recovery before the job started. A later one may have lost loaded items. */
  recoveryEpoch: z.number(),
  /** True once all items are committed. */
  isLoaded: z.boolean(),
});

const restoreSchema = loadSchema.extend({
  /** Absent if the job restores a point in time, which it pins under `restorePinName`. */
  backup: z.object({ arn: z.string(), clusterId: z.string().optional(), point: pointSchema }).optional(),
  /** The reader's cursor in base64. It contains an item's key, so it is sealed with the new table's key. */
  cursor: z.string().optional(),
});

const importSchema = loadSchema.extend({
  /** The members of the request, which DescribeImport returns. */
  request: z.object({
    ClientToken: z.string().optional(),
    S3BucketSource: z.object({
      S3BucketOwner: z.string().optional(),
      S3Bucket: z.string(),
      S3KeyPrefix: z.string().optional(),
    }),
    InputFormat: z.enum(["DYNAMODB_JSON", "ION", "CSV"]),
    InputFormatOptions: z
      .object({
        Csv: z
          .object({ Delimiter: z.string().optional(), HeaderList: z.array(z.string()).optional() })
          .optional(),
      })
      .optional(),
    InputCompressionType: z.enum(["GZIP", "ZSTD", "NONE"]).optional(),
    TableCreationParameters: z.unknown(),
  }),
  /** A digest of the names and sizes of the files that the caller was allowed to read. */
  filesDigest: z.string(),
  /** The job continues with the file at this index, after this line. */
  file: z.number(),
  line: z.number(),
  /** The size of the lines read so far, after decompression. */
  processedBytes: z.number(),
  errorCount: z.number(),
  /** Where the first invalid item is, and what is wrong with it. */
  firstError: z.string().optional(),
});

export type LoadState = z.infer<typeof loadSchema>;
export type RestoreState = z.infer<typeof restoreSchema>;
export type ImportState = z.infer<typeof importSchema>;
export type ImportRequest = ImportState["request"];

export const RESTORES: JobKind<RestoreState> = {
  name: "restore",
  state: restoreSchema,
  conflict: "IdempotentParameterMismatchException",
};

export const IMPORTS: JobKind<ImportState> = {
  name: "import",
  state: importSchema,
  conflict: "ImportConflictException",
};

/** Names a restore's pin, or its hold on a backup. */
export function restorePinName(jobId: string): string {
  return `restore/${jobId}`;
}
