import { nextInteger, type Random } from "../../core/random.js";

/** Makes table keys. They decide the order of rows, which must be the same whenever a test is repeated. */
export function seededKeys(random: Random): () => Uint8Array {
  return () => Uint8Array.from({ length: 32 }, () => nextInteger(random, 256));
}
