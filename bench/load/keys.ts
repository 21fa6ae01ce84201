/** Which item the next request is for. */
import { nextInteger, type Random } from "../../core/random.js";

export const DISTRIBUTIONS = ["zipfian", "uniform"] as const;
export type Distribution = (typeof DISTRIBUTIONS)[number];

/** The exponent of YCSB's workloads. */
const SKEW = 0.99;
/** A prime above every count, so that its multiples visit every number once. */
const SCATTER = 67_867_967;

/**
 * Draws numbers from 0 to `count` - 1, for a `count` of up to 50 million. With `zipfian`, the k-th most popular number comes
 * in proportion to 1 / k^0.99, and popular numbers are scattered over the range.
 */
export function keyChooser(distribution: Distribution, count: number, random: Random): () => number {
  if (distribution === "uniform") return () => nextInteger(random, count);
  const sums = new Float64Array(count);
  let total = 0;
  for (let rank = 0; rank < count; rank++) sums[rank] = total += (rank + 1) ** -SKEW;
  return () => {
    const drawn = random.next() * total;
    let low = 0;
    for (let high = count - 1; low < high;) {
      const middle = (low + high) >>> 1;
      if (sums[middle]! > drawn) high = middle;
      else low = middle + 1;
    }
    return (low * SCATTER) % count;
  };
}
