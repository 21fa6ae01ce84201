/** What imports and exports share: the members that name a place in a bucket, client tokens, and pages of jobs. */
import { CoveyError, validationError } from "../../../core/errors.js";
import { checkPrefix, type Bucket } from "../../../core/object-store.js";
import type { BulkJob, JobRequest } from "../../jobs/bulk/bulk-jobs.js";
import type { RequestContext } from "../../database.js";
import type { Shape, StringShape } from "../../validation/shape.js";
import type { OperationPermission, Services } from "../operation.js";

export const CLIENT_TOKEN: Shape = { kind: "string", pattern: "[^\\$]+", lengthMax: 1024 };
export const S3_BUCKET: Shape = { kind: "string", required: true, lengthMax: 255 };
export const S3_BUCKET_OWNER: Shape = { kind: "string", pattern: "[0-9]{12}" };
export const S3_PREFIX: StringShape = { kind: "string", lengthMax: 1024 };

const PAGE_SIZE_MAX = 25;
export const PAGE_SIZE: Shape = { kind: "integer", javaType: "Integer", min: 1, max: PAGE_SIZE_MAX };
/** The AWS SDK for Python refuses to send a shorter token, so ours is a job's id in hex, padded to this length. */
const TOKEN_LENGTH = 112;
export const HEX_TOKEN: Shape = { kind: "string", lengthMin: TOKEN_LENGTH, lengthMax: 1024 };

interface BucketMembers {
  readonly S3Bucket: string;
  readonly S3BucketOwner?: string | undefined;
}

export function objectPermission(
  action: `s3:${string}`,
  { S3Bucket, S3BucketOwner }: BucketMembers,
  name: string,
  services: Services,
): OperationPermission {
  const account = () => ownerOf(S3BucketOwner, services);
  const values = { "aws:resourceaccount": account, "s3:resourceaccount": account };
  return { action, resource: `arn:aws:s3:::${S3Bucket}/${name}`, values };
}

/**
 * Returns the account that owns a bucket, or null if that is unknown (P6). S3 refuses a false claim, and without a claim
 * the bucket may be anyone's. A folder's buckets are the cluster's own.
 */
function ownerOf(claim: string | undefined, { backup, config }: Services): string | null {
  if (backup.objects?.hasOwners === true) return claim ?? null;
  return claim === undefined || claim === config.accountId ? config.accountId : null;
}

/**
 * Returns the bucket of an import or export. Throws ValidationException for an invalid name or prefix and for the
 * backup bucket, and ContinuousBackupsUnavailableException if this node has no store.
 */
export function clientBucket(
  { S3Bucket: name, S3BucketOwner }: BucketMembers,
  prefix: string,
  { backup }: Services,
): Bucket {
  if (backup.objects === undefined)
    throw new CoveyError(
      "ContinuousBackupsUnavailableException",
      "imports and exports need an object store: set objectStore to a folder or to the URL of an S3 service",
    );
  // A folder store may be on a file system that ignores case.
  if (name.toLowerCase() === backup.backupBucket.toLowerCase())
    throw validationError(`The bucket ${name} holds the backups, and cannot be used for imports or exports`);
  checkPrefix(prefix);
  return backup.objects.bucket(name, S3BucketOwner);
}

/** Returns what identifies a request across retries. Each principal has its own client tokens (A5). */
export function jobToken(clientToken: string | undefined, context: RequestContext): string | undefined {
  return clientToken === undefined ? context.operationId : `${context.clientScope ?? ""} ${clientToken}`;
}

/** Returns the members of a `JobRequest` that say who has started the job, and with which request. */
export function startedBy(
  { tenant, requester }: RequestContext,
  operation: string,
  input: object,
): Pick<JobRequest<unknown>, "tenant" | "request"> {
  if (requester?.source === undefined) return { tenant };
  const { source, sourceIp, isSecureTransport } = requester;
  return { tenant, request: { operation, input, source, sourceIp, isSecureTransport } };
}

/** Generic messages for clients. The real ones can reveal the store's path, its objects or function names. */
const FAILURE_MESSAGES: Partial<Record<string, string>> = {
  S3NoSuchBucket: "The specified bucket does not exist",
  S3NoSuchKey: "A file was deleted or changed while the job ran, or is too large",
  S3AccessDenied:
    "Access Denied: the object store refused access to the bucket, or to a name under the prefix",
  S3Unreachable: "The bucket could not be used for a day",
  DamagedObject: "A part of the table's backup is missing or damaged",
  InternalError: "The job failed because of an internal error",
};

/** The job's record keeps the full message, for the operator. */
export function failureMembers({ failure }: BulkJob): object | undefined {
  return (
    failure && {
      FailureCode: failure.code,
      FailureMessage: FAILURE_MESSAGES[failure.code] ?? failure.message,
    }
  );
}

/** Returns one page of `jobs`, which are newest first. Throws ValidationException if the token is invalid. */
export function pageOfJobs<Job extends BulkJob>(
  jobs: readonly Job[],
  token: string | undefined,
  size = PAGE_SIZE_MAX,
): { readonly jobs: readonly Job[]; readonly NextToken: string | undefined } {
  if (token !== undefined && !/^\d{14}-[0-9a-f]{8}$/.test(token))
    throw validationError("Invalid Request: Provided nextToken is invalid");
  const rest = token === undefined ? jobs : jobs.filter(({ id }) => id < token);
  return { jobs: rest.slice(0, size), NextToken: rest.length > size ? rest[size - 1]!.id : undefined };
}

/** Like `pageOfJobs`, for a token with the shape HEX_TOKEN. */
export function pageWithHexToken<Job extends BulkJob>(
  all: readonly Job[],
  token: string | undefined,
  size: number | undefined,
) {
  const { jobs, NextToken: next } = pageOfJobs(
    all,
    token && Buffer.from(token, "hex").toString().trim(),
    size,
  );
  return { jobs, NextToken: next && Buffer.from(next.padEnd(TOKEN_LENGTH / 2)).toString("hex") };
}
