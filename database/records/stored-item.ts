/**
 * The stored value of an item or local index entry: the DynamoDB size (4 bytes, big-endian), then the canonical
 * DynamoDB JSON. Storing the size means that capacity, page limits and table statistics never need to parse the JSON.
 * The JSON is exactly what the client receives, so reading an item only copies bytes. In an encrypted table the JSON is
 * sealed; see `sealing/sealed-item.ts`.
 *
 * The size takes only the low 20 bits. If the others are not 0, the sealed bytes are a compact item (E10), and these bits
 * say how much shorter than the JSON it is, in units of 64 bytes, rounded up.
 */

export const SIZE_BYTES = 4;
const SIZE_BITS = 20;
const SAVED_UNIT_BYTES = 64;

export function storedItem(size: number, json: Uint8Array): Uint8Array {
  const stored = Buffer.allocUnsafe(SIZE_BYTES + json.length);
  stored.writeUInt32BE(size, 0);
  stored.set(json, SIZE_BYTES);
  return stored;
}

/** Returns the item's DynamoDB size in bytes, which counts names and values. */
export function sizeOfStored(stored: Uint8Array): number {
  return headerOfStored(stored) & ((1 << SIZE_BITS) - 1);
}

/** Returns the first four bytes as a number. */
export function headerOfStored(stored: Uint8Array): number {
  return ((stored[0]! << 24) | (stored[1]! << 16) | (stored[2]! << 8) | stored[3]!) >>> 0;
}

export function headerOf(size: number, savedBytes: number): number {
  return Math.ceil(savedBytes / SAVED_UNIT_BYTES) * 2 ** SIZE_BITS + size;
}

/** Returns an upper bound on how much a compact item grows when it is expanded, or 0 for any other row. */
export function savedBytesOf(stored: Uint8Array): number {
  return (headerOfStored(stored) >>> SIZE_BITS) * SAVED_UNIT_BYTES;
}

/** Returns an upper bound on the row's length with its JSON written out. Limits on memory and work must count this (E12). */
export function expandedLengthOf(stored: Uint8Array | undefined): number {
  return stored === undefined ? 0 : stored.length + savedBytesOf(stored);
}

/** Returns the JSON as a view of `stored`. */
export function jsonOfStored(stored: Uint8Array): Uint8Array {
  return stored.subarray(SIZE_BYTES);
}
