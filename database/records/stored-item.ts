/**
 * The stored value of an item or local index entry: the DynamoDB size (4 bytes, big-endian), then the canonical
 * DynamoDB JSON. Storing the size means that capacity, page limits and table statistics never need to parse the JSON.
 * The JSON is exactly what the client receives, so reading an item only copies bytes. In an encrypted table the JSON is
 * sealed; see `sealing/sealed-item.ts`.
 */

export const SIZE_BYTES = 4;

export function storedItem(size: number, json: Uint8Array): Uint8Array {
  const stored = Buffer.allocUnsafe(SIZE_BYTES + json.length);
  stored.writeUInt32BE(size, 0);
  stored.set(json, SIZE_BYTES);
  return stored;
}

/** Returns the item's DynamoDB size in bytes, which counts names and values. */
export function sizeOfStored(stored: Uint8Array): number {
  return ((stored[0]! << 24) | (stored[1]! << 16) | (stored[2]! << 8) | stored[3]!) >>> 0;
}

/** Returns the JSON as a view of `stored`. */
export function jsonOfStored(stored: Uint8Array): Uint8Array {
  return stored.subarray(SIZE_BYTES);
}
