/**
 * Decides whether and when to retry a failed attempt. These functions are pure; the caller tracks the attempt count and
 * the time.
 *
 * A request is retried only if the failure is transient and a retry is safe. A retry is safe if the attempt definitely
 * had no effect, the request is idempotent, or it has an operation id that nodes deduplicate (R11).
 *
 * Delays use exponential backoff with full jitter, so that clients that fail together do not retry together.
 */
import { backoffMs } from "../core/async/backoff.js";
import type { CoveyError, ErrorCode } from "../core/errors.js";
import { nextBetween, type Random } from "../core/random.js";

export interface RetryPolicy {
  /** Maximum attempts per request, including the first. At least 1. */
  readonly attemptsMax: number;
  /** Upper bound of the first delay. The bound doubles after each attempt. */
  readonly delayMsMin: number;
  /** Upper bound of any delay. */
  readonly delayMsMax: number;
}

export const DEFAULT_RETRY_POLICY: RetryPolicy = { attemptsMax: 12, delayMsMin: 20, delayMsMax: 1_000 };

export interface FailedAttempt {
  readonly error: Pick<CoveyError, "code" | "outcome">;
  /** 1 for the first attempt. */
  readonly attempt: number;
  /** Whether the request is safe to send twice, because it is a read or a write with an operation id. */
  readonly repeatable: boolean;
  /** Time left until the request's deadline. */
  readonly remainingMs: number;
}

/** Error codes of transient failures. */
const TRANSIENT_ERRORS: ReadonlySet<ErrorCode> = new Set([
  "ThrottlingException",
  "ProvisionedThroughputExceededException",
  "ServiceUnavailable",
  "InternalServerError",
  "TransactionInProgressException",
]);

/** Returns the delay before the next attempt, or `undefined` to give up. */
export function retryDelayMs(policy: RetryPolicy, failed: FailedAttempt, random: Random): number | undefined {
  const { error, repeatable } = failed;
  if (!TRANSIENT_ERRORS.has(error.code)) return undefined;
  if (error.outcome === "unknown" && !repeatable) return undefined;
  return nextDelayMs(policy, failed, random);
}

/** Returns the backoff delay after a retryable failure, or `undefined` if no attempts or time remain. */
export function nextDelayMs(
  policy: RetryPolicy,
  { attempt, remainingMs }: Pick<FailedAttempt, "attempt" | "remainingMs">,
  random: Random,
): number | undefined {
  if (attempt >= policy.attemptsMax) return undefined;
  const bound = backoffMs({ minMs: policy.delayMsMin, maxMs: policy.delayMsMax }, attempt - 1);
  const delayMs = nextBetween(random, 0, bound);
  return delayMs < remainingMs ? delayMs : undefined;
}
