/**
 * Computes a write's changes to the table's global indexes. The index rows live in other partitions, so the changes are
 * written to this partition's outbox, in the same log entry as the item, and fed from there (X3).
 */
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import type { Position } from "../../core/position.js";
import { encodeKeyValue } from "../../core/items/key-encoding.js";
import type { Effect } from "../../replication/machine.js";
import type { IndexUnits } from "../commands/write-result.js";
import { compositePartitionKey, globalIndexKey, outboxKey } from "../records/derived-key.js";
import type { ItemAddress } from "../records/record-key.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import { storedPartitionKey } from "../tables/partition-key.js";
import type { GlobalIndex } from "../tables/derived-data.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { PARTITION_KEY_BYTES_MAX, SORT_KEY_BYTES_MAX } from "../tables/table-key.js";
import { changeRow, indexRow, type IndexedItem, type IndexRow } from "./index-row.js";

const NO_BYTES = new Uint8Array(0);

/**
 * Appends the outbox rows for one index and returns their write units, or `undefined` if the item's index row is
 * unchanged.
 */
export function feedGlobalIndex(
  index: GlobalIndex,
  change: {
    readonly table: TableDefinition;
    readonly address: ItemAddress;
    readonly position: Position;
    readonly before: IndexedItem | undefined;
    readonly after: IndexedItem | undefined;
  },
  effects: Effect[],
): IndexUnits | undefined {
  const { table, address, before, after } = change;
  const rows: Effect[] = [];
  const old = before && globalIndexRow(table, index, address, before);
  const made = after && globalIndexRow(table, index, address, after);
  const units = changeRow(old, made, rows);
  if (units === 0) return undefined;
  effects.push(...outboxRows(change.position, rows));
  return { indexId: index.id, units };
}

/** Converts index row changes to outbox rows, in which an empty value means a deletion. */
export function outboxRows(position: Position, rows: readonly Effect[]): Effect[] {
  return rows.map(({ key, value }) => ({ key: outboxKey(position, key), value: value ?? NO_BYTES }));
}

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
