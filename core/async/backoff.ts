/**
 * Exponential backoff for reopening a stream. Jitter keeps all peers from reconnecting to a restarted node at the same
 * moment.
 */
import { nextBetween, type Random } from "../random.js";

export interface BackoffBounds {
  readonly backoffMinMs: number;
  readonly backoffMaxMs: number;
}

/** Returns the delay before the next attempt, given the number of consecutive `failures` (at least 1). */
export function backoffMs(failures: number, bounds: BackoffBounds, random: Random): number {
  const ceiling = Math.min(bounds.backoffMaxMs, bounds.backoffMinMs * 2 ** Math.min(failures - 1, 30));
  return nextBetween(random, ceiling / 2, ceiling);
}
