/**
 * One attempt by a client to run an operation. If this node rejects the attempt, these fields determine whether it can
 * tell the client that the operation had no effect.
 */
import { errorForRetriedWrite, type CoveyError } from "../core/errors.js";
import type { OperationId } from "../core/ids.js";
import { effectOf } from "../database/operations/index.js";

export interface RequestAttempt {
  /** Undefined if this node does not know the operation. */
  readonly operation: string | undefined;
  /** Identical for all attempts at the same operation. */
  readonly operationId: OperationId | undefined;
  /** True if an earlier attempt may have taken effect or may still be in flight. */
  readonly retry: boolean;
  /** The parsed JSON request. Absent before parsing. */
  readonly input?: unknown;
}

/** Returns true for a write that nodes deduplicate by operation id (R11). */
export function isWrite({ operation, operationId, input }: RequestAttempt): boolean {
  return operationId !== undefined && effectOf(operation, input) === "write";
}

/**
 * Returns the error to report to the client for an attempt that failed with `error`. If a limit on this node rejects a
 * retried write, the first attempt may still be in flight, so the outcome is reported as unknown.
 */
export function errorOfAttempt(attempt: RequestAttempt, error: CoveyError): CoveyError {
  return attempt.retry && isWrite(attempt) ? errorForRetriedWrite(error) : error;
}
