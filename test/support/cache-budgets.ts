/** Sizes of the row cache for tests, in bytes. */

/** Holds all that a test writes. */
export const ROOMY_CACHE_BYTES = 2 * 1024 * 1024;
/** Holds a dozen small items, so entries are evicted all the time. */
export const TINY_CACHE_BYTES = 3 * 1024;
/** The same for the simulator's registers, which are few and smaller. */
const TINIEST_CACHE_BYTES = 640;

const BUDGETS = [ROOMY_CACHE_BYTES, TINY_CACHE_BYTES, ROOMY_CACHE_BYTES, TINIEST_CACHE_BYTES, 0];

export function cacheBytesOf(seed: number): number {
  return BUDGETS[seed % BUDGETS.length]!;
}
