/** One attempt of a client at an operation, as far as it decides what a refusal by this node is worth. */
import { refusalOfRetry, type CoveyError } from "../core/errors.js";
import type { OperationId } from "../core/ids.js";
import { effectOf } from "../database/operations/index.js";

export interface RequestAttempt {
  /** `undefined`: none that this node knows. */
  readonly operation: string | undefined;
  /** The same over all attempts at one operation. */
  readonly operationId: OperationId | undefined;
  /** An earlier attempt may have taken effect, or be under way. */
  readonly retry: boolean;
  /** The request as JSON; absent until it is parsed. */
  readonly input?: unknown;
}

/** Whether it is a write that nodes recognise by its id (R11). */
export function isWrite({ operation, operationId, input }: RequestAttempt): boolean {
  return operationId !== undefined && effectOf(operation, input) === "write";
}

/**
 * What the client is told about an attempt that failed with `error`. A limit of this node may refuse the retry of a write
 * whose first attempt is still under way: then the outcome is unknown.
 */
export function errorOfAttempt(attempt: RequestAttempt, error: CoveyError): CoveyError {
  return attempt.retry && isWrite(attempt) ? refusalOfRetry(error) : error;
}
