/** The ARNs and descriptions of bulk loads. */
import { CoveyError, validationError } from "../../../core/errors.js";
import type { BulkLoadState } from "../../backup/records/load-jobs.js";
import type { DatabaseConfig } from "../../database-config.js";
import { CANCELLED, type BulkJob } from "../../jobs/bulk/bulk-jobs.js";
import { seconds } from "../../tables/table-description.js";
import type { Shape } from "../../validation/shape.js";
import { failureMembers } from "../backups/bucket-members.js";
import type { OperationPermission, Services } from "../operation.js";

const ARN = /^arn:aws:dynamodb:[a-z0-9-]+:(\d{12}):bulk-operation\/(\d{14}-[0-9a-f]{8})$/;

export const BULK_OPERATION_ARN: Shape = { kind: "string", lengthMax: 1024 };

export interface BulkOperationRequest {
  readonly BulkOperationArn?: string;
}

type BulkLoadJob = BulkJob<BulkLoadState>;

/** Builds the `permissions` function for an operation on one bulk load. */
export function onBulkLoad(action: `dynamodb:${string}`) {
  return (request: BulkOperationRequest, { config }: Services): OperationPermission[] => [
    { action, resource: bulkOperationArn(config, parseArn(request).id) },
  ];
}

/** Throws ResourceNotFoundException, or another CoveyError if the ARN is invalid or of another account. */
export function bulkLoadFor(request: BulkOperationRequest, { backup, config }: Services): BulkLoadJob {
  const { accountId, id } = parseArn(request);
  if (accountId !== config.accountId) throw new CoveyError("AccessDeniedException", "Access is denied");
  const job = backup.bulkLoads.get(id);
  if (job !== undefined) return job;
  throw new CoveyError(
    "ResourceNotFoundException",
    `Bulk operation ${request.BulkOperationArn} does not exist`,
  );
}

export function bulkSummary(config: DatabaseConfig, job: BulkLoadJob) {
  return {
    BulkOperationArn: bulkOperationArn(config, job.id),
    BulkOperationStatus: statusOfJob(job),
    StartTime: seconds(job.startedAtMs),
    EndTime: job.endedAtMs && seconds(job.endedAtMs),
  };
}

export function bulkDescription(config: DatabaseConfig, job: BulkLoadJob): object {
  const { request, tableName, tableUuid, processedCount, errorCount, readBytes, totalBytes } = job.state;
  return {
    ...bulkSummary(config, job),
    ...request,
    InputS3Configuration: { S3BucketOwner: config.accountId, ...request.InputS3Configuration },
    OutputS3Configuration: { S3BucketOwner: config.accountId, ...request.OutputS3Configuration },
    TableDetails: [{ TableName: tableName, TableId: tableUuid }],
    ProcessedItemCount: processedCount,
    FailedItemCount: errorCount,
    ...(job.state.firstTerm !== undefined && { ProcessedInputBytes: readBytes, TotalInputBytes: totalBytes }),
    BulkOperationUsage: job.endedAtMs === undefined ? undefined : [usageOf(job.state)],
    ...failureMembers(job),
    ...(job.failure?.code === CANCELLED && { FailureCode: "RequestCancelled" }),
  };
}

function usageOf({ tableName, itemBytes, indexBytes }: BulkLoadState): object {
  const byName = (wanted: string, member: string): object | undefined => {
    const some = indexBytes.filter(({ kind }) => kind === wanted);
    return some.length === 0
      ? undefined
      : Object.fromEntries(some.map(({ name, bytes }) => [name, { [member]: bytes }]));
  };
  return {
    TableName: tableName,
    BulkPutBytes: indexBytes.reduce(
      (sum, { kind, bytes }) => (kind === "vector" ? sum : sum + bytes),
      itemBytes,
    ),
    Table: { BulkPutBytes: itemBytes },
    LocalSecondaryIndexes: byName("local", "BulkPutBytes"),
    GlobalSecondaryIndexes: byName("global", "BulkPutBytes"),
    VectorIndexes: byName("vector", "BulkPutVectorBytes"),
  };
}

function statusOfJob({ endedAtMs, failure, isCanceling, state }: BulkLoadJob): string {
  if (endedAtMs === undefined) return isCanceling === true ? "CANCELLING" : "IN_PROGRESS";
  if (failure !== undefined) return failure.code === CANCELLED ? "CANCELLED" : "FAILED";
  return state.errorCount === 0 ? "COMPLETED" : "COMPLETED_WITH_ERRORS";
}

function bulkOperationArn({ region, accountId }: DatabaseConfig, id: string): string {
  return `arn:aws:dynamodb:${region}:${accountId}:bulk-operation/${id}`;
}

function parseArn({ BulkOperationArn: arn = "" }: BulkOperationRequest) {
  const [, accountId, id] = ARN.exec(arn) ?? [];
  if (id === undefined) throw validationError("Invalid Bulk operation ARN");
  return { accountId, id };
}
