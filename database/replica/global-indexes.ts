/** Builds an item's row in a global index, which may be a vector index. */
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import { encodeKeyValue } from "../../core/items/key-encoding.js";
import { tokenOf } from "../../core/token.js";
import { compositePartitionKey, globalIndexKey } from "../records/derived-key.js";
import type { ItemAddress } from "../records/record-key.js";
import { bytesOfFloats, floatsOfList } from "../records/vector-value.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import { storedPartitionKey } from "../tables/partition-key.js";
import { filtersOf, isVectorIndex, type GlobalIndex, type VectorIndex } from "../tables/derived-data.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { PARTITION_KEY_BYTES_MAX, SORT_KEY_BYTES_MAX } from "../tables/table-key.js";
import { indexRow, projectedRow, type IndexedItem, type IndexRow } from "./index-row.js";

/**
 * Returns an item's row in a global index, or `undefined` if a key attribute is missing, empty, too long or of the
 * wrong type.
 */
export function globalIndexRow(
  table: TableDefinition,
  index: GlobalIndex,
  address: ItemAddress,
  indexed: IndexedItem,
): IndexRow | undefined {
  const partitionKeys = keysOf(indexed.item, index.partition);
  const sortKeys = partitionKeys && keysOf(indexed.item, index.sort);
  if (sortKeys === undefined) return undefined;
  if (bytesOf(partitionKeys!) > PARTITION_KEY_BYTES_MAX || bytesOf(sortKeys) > SORT_KEY_BYTES_MAX) {
    return undefined;
  }
  const key = globalIndexKey({
    tableId: table.id,
    indexId: index.id,
    ...(index.partition.length > 0
      ? storedPartitionKey(table, compositePartitionKey(partitionKeys!))
      : spreadByItem(address)),
    sortKeys,
    item: address,
  });
  return isVectorIndex(index)
    ? vectorRow(table, index, key, indexed.item)
    : indexRow(table, index, key, indexed);
}

/** Without a `HASH` attribute, we hash the item's whole key, so that a large item collection spreads over partitions (V2). */
function spreadByItem({ partitionKey, sortKey }: ItemAddress): Pick<ItemAddress, "token" | "partitionKey"> {
  return { token: tokenOf(Buffer.concat([partitionKey, sortKey])), partitionKey: new Uint8Array(0) };
}

/** Returns undefined if the vector is missing or invalid, or if a filter attribute is invalid (V1). */
function vectorRow(
  table: TableDefinition,
  index: VectorIndex,
  key: Uint8Array,
  item: Item,
): IndexRow | undefined {
  const { attribute, dimensions } = index.vector;
  const list = attributeOf(item, attribute)?.L;
  if (list?.length !== dimensions) return undefined;
  const floats = floatsOfList(list);
  if (typeof floats === "number") return undefined;
  // A filter attribute may be missing or empty.
  const filters = keysOf(
    item,
    filtersOf(index).filter(({ name, type }) => {
      const value = attributeOf(item, name);
      return value !== undefined && value[type] !== "";
    }),
  );
  if (filters === undefined || filters.some(({ length }) => length > SORT_KEY_BYTES_MAX)) return undefined;
  return projectedRow(table, index, key, {
    ...item,
    [attribute]: { B: bytesOfFloats(floats).toString("base64") },
  });
}

function keysOf(item: Item, attributes: readonly KeyAttribute[]): readonly Uint8Array[] | undefined {
  const keys: Uint8Array[] = [];
  for (const { name, type } of attributes) {
    const content = attributeOf(item, name)?.[type];
    if (content === undefined || content === "") return undefined;
    keys.push(encodeKeyValue(type, content));
  }
  return keys;
}

function bytesOf(keys: readonly Uint8Array[]): number {
  return keys.reduce((sum, key) => sum + key.length, 0);
}
