/** Requests and reports of bulk loads. */
import { gunzipSync } from "node:zlib";
import type { StartBulkPutItemsInput } from "@aws-sdk/client-dynamodb";

export interface ReportLine {
  readonly itemLocation: { readonly inputSourceArn: string; readonly itemIndex?: number };
  readonly errorMessages: readonly string[];
}

/** Reads from the bucket "bucket", and reports to "exports". */
export function bulkRequest(TableName: string, S3KeyPrefix = "prefix") {
  return {
    TableName,
    InputS3Configuration: { S3Bucket: "bucket", S3KeyPrefix, InputFormat: "DYNAMODB_JSON" },
    OutputS3Configuration: {
      S3Bucket: "exports",
      S3KeyPrefix,
      OutputType: ["ERROR", "CONDITION_CHECK_FAILURE"],
    },
  } satisfies StartBulkPutItemsInput;
}

/** Returns the lines of the objects whose names have `part`, in the order of their batches. */
export function reportLines(objects: Iterable<readonly [string, Uint8Array]>, part: string): ReportLine[] {
  return [...objects]
    .filter(([name]) => name.includes(part))
    .sort(([a], [b]) => a.localeCompare(b, "en", { numeric: true }))
    .flatMap(([name, bytes]) =>
      (name.endsWith(".gz") ? gunzipSync(bytes) : Buffer.from(bytes)).toString().split("\n"),
    )
    .filter(Boolean)
    .map((line) => JSON.parse(line) as ReportLine);
}
