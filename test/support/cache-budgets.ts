/** Row cache sizes for tests. */

/** Large enough for everything a test writes. */
export const ROOMY_CACHE_BYTES = 2 * 1024 * 1024;
/** Fits about a dozen small items, so entries are evicted constantly. */
export const TINY_CACHE_BYTES = 3 * 1024;
/** Forces constant eviction in the simulator, whose registers are fewer and smaller. */
const TINIEST_CACHE_BYTES = 640;

const BUDGETS = [ROOMY_CACHE_BYTES, TINY_CACHE_BYTES, ROOMY_CACHE_BYTES, TINIEST_CACHE_BYTES, 0];

export function cacheBytesOf(seed: number): number {
  return BUDGETS[seed % BUDGETS.length]!;
}
