import { nextBetween, type Random } from "../random.js";

export interface Backoff {
  readonly minMs: number;
  readonly maxMs: number;
}

/**
 * Exponential backoff: returns `minMs` if there have been no `retries` yet, and twice as much after each, up to `maxMs`.
 * With `random`, the delay is shortened by up to half, so that callers that failed together do not retry together.
 */
export function backoffMs({ minMs, maxMs }: Backoff, retries: number, random?: Random): number {
  const delayMs = Math.min(maxMs, minMs * 2 ** retries);
  return random === undefined ? delayMs : nextBetween(random, delayMs / 2, delayMs);
}
