/** Builds local and global index rows from items, and computes the cost of changing them. */
import { setAttribute, type Item, type MutableItem } from "../../core/items/attribute-value.js";
import { encodeItem } from "../../core/items/item-codec.js";
import { itemSize } from "../../core/items/item-size.js";
import { compareBytes } from "../../core/bytes.js";
import { writeUnits } from "../responses/capacity.js";
import { sizeOfStored, storedItem } from "../records/stored-item.js";
import { projectedNames, type TableDefinition, type TableIndex } from "../tables/table-definition.js";
import type { Effect } from "../../replication/machine.js";

const VECTOR_WRITE_BYTES_MIN = 1_024;

/** An item in both decoded and stored form. An index that projects all attributes reuses the stored bytes. */
export interface IndexedItem {
  readonly item: Item;
  readonly stored: Uint8Array;
}

export interface IndexRow {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** Builds an item's index row under `key`, with the attributes that `index` projects. */
export function indexRow(
  table: TableDefinition,
  index: TableIndex,
  key: Uint8Array,
  { item, stored }: IndexedItem,
): IndexRow {
  return index.projection === "ALL" ? { key, value: stored } : projectedRow(table, index, key, item);
}

/** Like `indexRow`, for an item that has no stored form. */
export function projectedRow(
  table: TableDefinition,
  index: TableIndex,
  key: Uint8Array,
  item: Item,
): IndexRow {
  const names = projectedNames(table, index);
  const projected: MutableItem = {};
  for (const name of Object.keys(item)) {
    if (names?.has(name) !== false) setAttribute(projected, name, item[name]!);
  }
  return { key, value: storedItem(itemSize(projected), encodeItem(projected)) };
}

/** Returns the effects that replace an item's `old` row with `made`. There are none if the row is unchanged. */
export function rowEffects(old: IndexRow | undefined, made: IndexRow | undefined): readonly Effect[] {
  if (old === undefined) return made === undefined ? [] : [made];
  if (made === undefined) return [{ key: old.key }];
  if (compareBytes(old.key, made.key) !== 0) return [{ key: old.key }, made];
  return compareBytes(old.value, made.value) === 0 ? [] : [made];
}

/** Returns the write units for a row that has changed. A new key costs a delete and a put. */
export function rowUnits(old: IndexRow | undefined, made: IndexRow | undefined): number {
  const [before, after] = [old, made].map((row) => (row ? writeUnits(sizeOfStored(row.value)) : 0));
  return old && made && compareBytes(old.key, made.key) === 0 ? Math.max(before!, after!) : before! + after!;
}

/** Returns the VectorWriteRequestBytes for a row of a vector index that has changed. */
export function vectorWriteBytes(old: IndexRow | undefined, made: IndexRow | undefined): number {
  return Math.max(VECTOR_WRITE_BYTES_MIN, sizeOfStored((made ?? old)!.value));
}
