/** Decides which errors end a bulk job (B22). After any other error, the job is tried again. */
import { CoveyError, type ErrorCode } from "../../../core/errors.js";
import { DamagedObjectError, ObjectStoreError } from "../../../core/object-store.js";
import type { JobFailure } from "./bulk-jobs.js";

/** Errors that a retry would only repeat. */
const LASTING_CODES: ReadonlySet<ErrorCode> = new Set([
  "ValidationException",
  "SerializationException",
  "BackupNotFoundException",
]);

const BUCKET_CODES = {
  denied: "S3AccessDenied",
  "no-bucket": "S3NoSuchBucket",
  "no-object": "S3NoSuchKey",
  "too-large": "S3NoSuchKey",
} as const;

/** Ends a job for good. */
export class JobFailed extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** A transient failure of an import's or export's bucket. */
export class BucketUnreachable extends ObjectStoreError {}

/** Returns the error to throw after the bucket of an import or export has thrown `error`. */
export function bucketError(error: unknown): unknown {
  if (!(error instanceof ObjectStoreError)) return error;
  const { reason, message } = error;
  return reason === "unreachable"
    ? new BucketUnreachable(reason, message)
    : new JobFailed(BUCKET_CODES[reason], message);
}

/**
 * Returns undefined if a retry may succeed. An unexpected error must not end the process, because the next node would take
 * the job over and end too. Its message may quote an item, so only its type and place are reported.
 */
export function failureOf(error: unknown): JobFailure | undefined {
  if (!(error instanceof Error)) return undefined;
  const { name, message, stack = "" } = error;
  if (error instanceof JobFailed) return { code: error.code, message };
  if (error instanceof DamagedObjectError) return { code: "DamagedObject", message };
  if (error instanceof CoveyError)
    return LASTING_CODES.has(error.code) ? { code: error.code, message } : undefined;
  const place = /^ +at (?:async )?([\w.#$]+) \(/m.exec(stack.replace(message, ""))?.[1];
  return { code: "InternalError", message: `The job failed with ${name} in ${place ?? "Covey"}` };
}
