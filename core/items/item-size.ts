/**
 * Computes item sizes as DynamoDB does, regardless of how Covey stores the item. Sizes are in bytes, with names and
 * strings measured as UTF-8. Limits, capacity units and the 1 MB page size all use this measure.
 */
import type { AttributeValue, Item } from "./attribute-value.js";
import { base64Size } from "./base64.js";
import { numberSize } from "./decimal.js";

/** The maximum item size. Callers check it, because each write path has its own error message. */
export const ITEM_BYTES_MAX = 409_600;

/** Fixed overhead of a list or map, in bytes. */
export const DOCUMENT_OVERHEAD = 3;
/** Overhead per list or map element, in bytes. */
export const ELEMENT_OVERHEAD = 1;

export function itemSize(item: Item): number {
  let size = 0;
  for (const name in item) size += utf8Size(name) + valueSize(item[name]!);
  return size;
}

/** Returns the DynamoDB size of a value, excluding the attribute name. */
export function valueSize(value: AttributeValue): number {
  if (value.S !== undefined) return utf8Size(value.S);
  if (value.N !== undefined) return numberSize(value.N);
  if (value.B !== undefined) return base64Size(value.B);
  if (value.BOOL !== undefined || value.NULL !== undefined) return 1;
  if (value.M !== undefined) return documentSize(Object.keys(value.M).length, itemSize(value.M));
  if (value.L !== undefined) return documentSize(value.L.length, sum(value.L, valueSize));
  if (value.SS !== undefined) return sum(value.SS, utf8Size);
  if (value.NS !== undefined) return sum(value.NS, numberSize);
  return sum(value.BS, base64Size);
}

/** Returns the UTF-8 size of a string, in bytes. */
export function utf8Size(text: string): number {
  // Short strings are nearly always ASCII, and looping over them is cheaper than a native call.
  if (text.length > 40) return Buffer.byteLength(text, "utf8");
  for (let i = 0; i < text.length; i++) {
    if (text.charCodeAt(i) > 0x7f) return Buffer.byteLength(text, "utf8");
  }
  return text.length;
}

function documentSize(elements: number, content: number): number {
  return DOCUMENT_OVERHEAD + content + ELEMENT_OVERHEAD * elements;
}

function sum<T>(elements: readonly T[], sizeOf: (element: T) => number): number {
  let size = 0;
  for (const element of elements) size += sizeOf(element);
  return size;
}
