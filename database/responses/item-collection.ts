/** Builds the ItemCollectionMetrics member of a response, which estimates the size of the item's collection. */
import type { Item } from "../../core/items/attribute-value.js";
import type { KeySchema } from "../expressions/expressions.js";

const BYTES_PER_GB = 1024 ** 3;
/**
 * DynamoDB returns a 1 GB range around its estimate. Covey knows the exact size and rounds it down for the lower bound.
 */
const RANGE_GB = 1;

export type ReturnItemCollectionMetrics = "SIZE" | "NONE" | undefined;

export interface ItemCollectionMetrics {
  readonly ItemCollectionKey: Item;
  readonly SizeEstimateRangeGB: readonly [number, number];
}

/**
 * Returns the metrics, or `undefined` if the client did not ask for them or the table has no local indexes (and so no
 * item collections).
 */
export function itemCollectionMetrics(
  asked: ReturnItemCollectionMetrics,
  collection: { readonly key: Item; readonly schema: KeySchema; readonly bytes: number | undefined },
): ItemCollectionMetrics | undefined {
  if (asked !== "SIZE" || collection.bytes === undefined) return undefined;
  const name = collection.schema.partition.name;
  const sizeGb = Math.floor(collection.bytes / BYTES_PER_GB);
  return {
    ItemCollectionKey: { [name]: collection.key[name]! },
    SizeEstimateRangeGB: [sizeGb, sizeGb + RANGE_GB],
  };
}
