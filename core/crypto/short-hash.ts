import sodium from "sodium-native";
import type { RandomBytes } from "../random.js";

/** Returns a function that computes 32 bits of SipHash under a new random key, for hash tables whose keys come from clients. */
export function shortHasher(randomBytes: RandomBytes): (input: Uint8Array) => number {
  const key = randomBytes(16);
  const output = Buffer.alloc(8);
  return (input) => {
    sodium.crypto_shorthash(output, input, key);
    return output.readUInt32LE();
  };
}
