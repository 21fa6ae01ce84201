/** One attempt of a client at an operation, as far as it decides what a refusal by this node is worth. */
import { refusalOfRetry, type CoveyError } from "../core/errors.js";
import type { OperationId } from "../core/ids.js";

export interface RequestAttempt {
  /** `undefined`: none that this node knows. */
  readonly operation: string | undefined;
  /** The same over all attempts at one operation. */
  readonly operationId: OperationId | undefined;
  /** An earlier attempt may have taken effect, or be under way. */
  readonly retry: boolean;
}

/** The operations that are recognised by their ids (R11). Statements are taken for writes, which some of them are. */
const WRITES: ReadonlySet<string> = new Set([
  "PutItem",
  "UpdateItem",
  "DeleteItem",
  "BatchWriteItem",
  "TransactWriteItems",
  "ExecuteStatement",
  "BatchExecuteStatement",
  "ExecuteTransaction",
]);

export function isWrite({ operation, operationId }: RequestAttempt): boolean {
  return operationId !== undefined && operation !== undefined && WRITES.has(operation);
}

/**
 * What the client is told about an attempt that failed with `error`. A limit of this node may refuse the retry of a write
 * whose first attempt is still under way: then the outcome is unknown.
 */
export function errorOfAttempt(attempt: RequestAttempt, error: CoveyError): CoveyError {
  return attempt.retry && isWrite(attempt) ? refusalOfRetry(error) : error;
}
