/** Builds local and global index rows from items, and computes the cost of changing them. */
import { setAttribute, type Item, type MutableItem } from "../../core/items/attribute-value.js";
import { encodeItem } from "../../core/items/item-codec.js";
import { itemSize } from "../../core/items/item-size.js";
import { compareBytes } from "../../core/bytes.js";
import { writeUnits } from "../responses/capacity.js";
import { sizeOfStored, storedItem } from "../records/stored-item.js";
import { projectedNames, type TableDefinition, type TableIndex } from "../tables/table-definition.js";
import type { Effect } from "../../replication/machine.js";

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
  const names = projectedNames(table, index);
  if (names === undefined) return { key, value: stored };
  const projected: MutableItem = {};
  for (const name of Object.keys(item)) {
    if (names.has(name)) setAttribute(projected, name, item[name]!);
  }
  return { key, value: storedItem(itemSize(projected), encodeItem(projected)) };
}

/** Appends the effects of changing one index row and returns their write units, or 0 if the row is unchanged. */
export function changeRow(old: IndexRow | undefined, made: IndexRow | undefined, effects: Effect[]): number {
  if (old === undefined && made === undefined) return 0;
  if (old !== undefined && made !== undefined && compareBytes(old.key, made.key) === 0) {
    if (compareBytes(old.value, made.value) === 0) return 0;
    effects.push(made);
    return writeUnits(Math.max(sizeOfStored(old.value), sizeOfStored(made.value)));
  }
  let cost = 0;
  if (old !== undefined) {
    effects.push({ key: old.key });
    cost += writeUnits(sizeOfStored(old.value));
  }
  if (made !== undefined) {
    effects.push(made);
    cost += writeUnits(sizeOfStored(made.value));
  }
  return cost;
}
