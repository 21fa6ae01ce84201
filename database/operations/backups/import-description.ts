/** The ARNs and descriptions of imports. */
import { validationError } from "../../../core/errors.js";
import { CANCELLED, type BulkJob } from "../../jobs/bulk/bulk-jobs.js";
import type { ImportState } from "../../backup/records/load-jobs.js";
import type { DatabaseConfig } from "../../database-config.js";
import { seconds, tableArn } from "../../tables/table-description.js";
import { failureMembers } from "./bucket-members.js";

const IMPORT_ARN =
  /^(arn:aws[a-z-]*:dynamodb:[a-z0-9-]+:\d{12}:table\/([\w.-]{3,255}))\/import\/(\d{14}-[\da-fA-F]{8})$/;

/** Throws ValidationException if the ARN is invalid. */
export function parseImportArn(arn: string): { tableArn: string; tableName: string; id: string } {
  const [, tableArn, tableName, id] = IMPORT_ARN.exec(arn) ?? [];
  if (id === undefined) throw validationError("Invalid Import ARN");
  return { tableArn: tableArn!, tableName: tableName!, id };
}

export function importArn(config: DatabaseConfig, tableName: string, id: string): string {
  return `${tableArn(config, tableName)}/import/${id}`;
}

export function importSummary(config: DatabaseConfig, job: BulkJob<ImportState>): object {
  const { tableName, request } = job.state;
  return {
    ImportArn: importArn(config, tableName, job.id),
    ImportStatus: importStatus(job),
    TableArn: tableArn(config, tableName),
    S3BucketSource: request.S3BucketSource,
    InputFormat: request.InputFormat,
    StartTime: seconds(job.startedAtMs),
    EndTime: job.endedAtMs && seconds(job.endedAtMs),
  };
}

export function importDescription(config: DatabaseConfig, job: BulkJob<ImportState>): object {
  const { request, tableUuid, errorCount, processedBytes } = job.state;
  return {
    ...importSummary(config, job),
    InputCompressionType: "NONE",
    ...request,
    TableId: tableUuid,
    ErrorCount: errorCount,
    ProcessedSizeBytes: processedBytes,
    ProcessedItemCount: job.itemCount + errorCount,
    ImportedItemCount: job.itemCount,
    ...failureMembers(job),
  };
}

function importStatus({ endedAtMs, failure }: BulkJob): string {
  if (endedAtMs === undefined) return "IN_PROGRESS";
  if (failure === undefined) return "COMPLETED";
  return failure.code === CANCELLED ? "CANCELLED" : "FAILED";
}
