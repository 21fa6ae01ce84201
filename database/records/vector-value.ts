/** A vector's two forms: an `L` of `N` in items and requests, and a `B` of little-endian 32-bit floats in index rows (V1). */
import { asBuffer } from "../../core/bytes.js";
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { floatText } from "../../core/items/float.js";

export const DIMENSIONS_MAX = 4_096;

/** A write checks its vector and then builds a row for each index, so the conversion is shared. */
const CONVERTED = new WeakMap<readonly AttributeValue[], Float32Array>();

/** Converts a list to floats, or returns the index of the first invalid element. The array is cached, so do not modify it. */
export function floatsOfList(list: readonly AttributeValue[]): Float32Array | number {
  let floats = CONVERTED.get(list);
  if (floats !== undefined) return floats;
  floats = new Float32Array(list.length);
  for (let i = 0; i < list.length; i++) {
    floats[i] = Number(list[i]!.N);
    if (!Number.isFinite(floats[i])) return i;
  }
  CONVERTED.set(list, floats);
  return floats;
}

/** Like DynamoDB, this writes whole numbers with a fraction: `1.0`. */
export function listOfFloats(floats: Float32Array): AttributeValue {
  return {
    L: Array.from(floats, (float) => ({ N: floatText(float) + (Number.isInteger(float) ? ".0" : "") })),
  };
}

/** Returns a view of the floats' memory. Covey runs only on little-endian machines. */
export function bytesOfFloats({ buffer, byteOffset, byteLength }: Float32Array): Buffer {
  return asBuffer(new Uint8Array(buffer, byteOffset, byteLength));
}

/** Returns a view of `bytes` if they are aligned, and otherwise a copy. */
export function floatsOfBytes(bytes: Uint8Array): Float32Array {
  const { buffer, byteOffset, length } = bytes.byteOffset % 4 === 0 ? bytes : new Uint8Array(bytes);
  return new Float32Array(buffer, byteOffset, length >>> 2);
}
