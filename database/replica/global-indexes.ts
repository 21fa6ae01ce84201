/** Builds an item's row in a global index. */
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import { encodeKeyValue } from "../../core/items/key-encoding.js";
import { compositePartitionKey, globalIndexKey } from "../records/derived-key.js";
import type { ItemAddress } from "../records/record-key.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import { storedPartitionKey } from "../tables/partition-key.js";
import type { GlobalIndex } from "../tables/derived-data.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { PARTITION_KEY_BYTES_MAX, SORT_KEY_BYTES_MAX } from "../tables/table-key.js";
import { indexRow, type IndexedItem, type IndexRow } from "./index-row.js";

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
    ...storedPartitionKey(table, compositePartitionKey(partitionKeys!)),
    sortKeys,
    item: address,
  });
  return indexRow(table, index, key, indexed);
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
