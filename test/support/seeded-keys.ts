import { nextInteger, type Random, type RandomBytes } from "../../core/random.js";

/**
 * Returns a deterministic generator of table keys. The keys determine row order, which must be the same on every test
 * run.
 */
export function seededKeys(random: Random): () => Uint8Array {
  return () => seededBytes(random)(32);
}

export function seededBytes(random: Random): RandomBytes {
  return (length) => {
    const bytes = Buffer.allocUnsafe(length);
    for (let i = 0; i < length; i++) bytes[i] = nextInteger(random, 256);
    return bytes;
  };
}
