/**
 * The manifests of an export.
 *
 * Source: "DynamoDB table export output format" in the Amazon DynamoDB Developer Guide.
 */
import { createHash } from "node:crypto";
import { exportArn, exportFileName, type Export } from "../../backup/records/exports.js";

/** A line of `manifest-files.json`. */
export interface DataFile {
  readonly itemCount: number;
  readonly md5Checksum: string;
  readonly etag: string;
  readonly dataFileS3Key: string;
}

const md5Of = (content: Uint8Array | string): Buffer => createHash("md5").update(content).digest();

const timeText = (ms: number): string => new Date(ms).toISOString();

export function describeDataFile(name: string, compressed: Uint8Array, itemCount: number): DataFile {
  const md5 = md5Of(compressed);
  return { itemCount, md5Checksum: md5.toString("base64"), etag: md5.toString("hex"), dataFileS3Key: name };
}

/** Returns the names and contents of the files to write. The summary comes last, because tools wait for it. */
export function manifestsOf(job: Export, files: readonly DataFile[]): [name: string, content: string][] {
  const withChecksum = (name: string, content: string): [string, string][] => [
    [exportFileName(job, `${name}.md5`), md5Of(content).toString("base64")],
    [exportFileName(job, `${name}.json`), content],
  ];
  return [
    ...withChecksum("manifest-files", files.map((file) => `${JSON.stringify(file)}\n`).join("")),
    ...withChecksum("manifest-summary", JSON.stringify(summaryOf(job))),
  ];
}

function summaryOf(job: Export): object {
  const { tableArn, tableUuid, bucket, prefix, format, second, incremental, bytes, writtenAtMs } = job.state;
  const time = timeText(second! * 1000);
  return {
    version: incremental === undefined ? "2020-06-30" : "2023-08-01",
    exportArn: exportArn(tableArn, job.id),
    startTime: timeText(job.startedAtMs),
    endTime: timeText(writtenAtMs!),
    tableArn,
    tableId: tableUuid,
    ...(incremental === undefined
      ? { exportTime: time }
      : { exportFromTime: timeText(incremental.from * 1000), exportToTime: time }),
    s3Bucket: bucket,
    s3Prefix: prefix ?? null,
    s3SseAlgorithm: "AES256",
    s3SseKmsKeyId: null,
    manifestFilesS3Key: exportFileName(job, "manifest-files.json"),
    billedSizeBytes: bytes,
    itemCount: job.itemCount,
    outputFormat: format,
    ...(incremental && { outputView: incremental.view, exportType: "INCREMENTAL_EXPORT" }),
  };
}
