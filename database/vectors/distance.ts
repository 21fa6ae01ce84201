/** Exact distances. Within this folder, lower is always better, so the distance of `DOT_PRODUCT` is the negated product. */
import { CoveyError } from "../../core/errors.js";
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import { decodeItem } from "../../core/items/item-codec.js";
import { floatsOfBytes } from "../records/vector-value.js";
import type { DistanceFunction, VectorIndex } from "../tables/derived-data.js";

export interface VectorRow {
  readonly item: Item;
  readonly floats: Float32Array;
}

/** Decodes the JSON of an index row. Throws InternalServerError if it is damaged. */
export function decodeVectorRow({ name, vector }: VectorIndex, json: Uint8Array): VectorRow {
  try {
    const item = decodeItem(json);
    const floats = floatsOfBytes(Buffer.from(attributeOf(item, vector.attribute)!.B!, "base64"));
    if (floats.length !== vector.dimensions) throw new RangeError(`it has ${floats.length} dimensions`);
    return { item, floats };
  } catch (cause) {
    throw new CoveyError("InternalServerError", `a row of the vector index ${name} is damaged`, { cause });
  }
}

export function dot(a: Float32Array, b: Float32Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i]! * b[i]!;
  return sum;
}

/** Computes in doubles, in which no sum of products of floats can overflow. */
export function distanceBetween(distance: DistanceFunction, a: Float32Array, b: Float32Array): number {
  if (distance === "DOT_PRODUCT") return -dot(a, b);
  if (distance === "COSINE") {
    const norms = Math.sqrt(dot(a, a) * dot(b, b));
    return norms === 0 ? 1 : Math.min(2, Math.max(0, 1 - dot(a, b) / norms));
  }
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += (a[i]! - b[i]!) ** 2;
  return Math.sqrt(sum);
}

/** Returns the `Score` that a client sees. */
export function scoreOf(distance: DistanceFunction, value: number): number {
  return distance === "DOT_PRODUCT" ? -value : value;
}
