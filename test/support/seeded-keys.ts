import { nextInteger, type Random } from "../../core/random.js";

/**
 * Returns a deterministic generator of table keys. The keys determine row order, which must be the same on every test
 * run.
 */
export function seededKeys(random: Random): () => Uint8Array {
  return () => Uint8Array.from({ length: 32 }, () => nextInteger(random, 256));
}
