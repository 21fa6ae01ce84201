/**
 * Computes a write's changes to the table's local indexes. Index entries are written in the same log entry as the item,
 * so they are always consistent with it. An item that lacks the index's sort key has no entry.
 */
import { attributeOf, typeOf } from "../../core/items/attribute-value.js";
import { encodeKeyValue } from "../../core/items/key-encoding.js";
import type { IndexUnits } from "../commands/write-result.js";
import { localIndexKey, type ItemAddress } from "../records/record-key.js";
import { sizeOfStored } from "../records/stored-item.js";
import type { StatsChange } from "../records/table-statistics-record.js";
import type { LocalIndex, TableDefinition } from "../tables/table-definition.js";
import type { Effect } from "../../replication/machine.js";
import { indexRow, rowEffects, rowUnits, type IndexedItem, type IndexRow } from "./index-row.js";

export interface LocalIndexChanges {
  readonly effects: readonly Effect[];
  readonly stats: readonly StatsChange[];
  /** Lists only the indexes that changed. */
  readonly units: readonly IndexUnits[];
}

/**
 * Returns the index changes for an item that goes from `before` to `after`; `undefined` means that the item does not
 * exist.
 */
export function localIndexChanges(
  table: TableDefinition,
  address: ItemAddress,
  before: IndexedItem | undefined,
  after: IndexedItem | undefined,
): LocalIndexChanges {
  const effects: Effect[] = [];
  const stats: StatsChange[] = [];
  const units: IndexUnits[] = [];
  for (const index of table.localIndexes) {
    const old = before && rowOf(table, index, address, before);
    const made = after && rowOf(table, index, address, after);
    const rows = rowEffects(old, made);
    if (rows.length === 0) continue;
    effects.push(...rows);
    units.push({ indexId: index.id, units: rowUnits(old, made) });
    stats.push({
      indexId: index.id,
      count: (made ? 1 : 0) - (old ? 1 : 0),
      bytes: (made ? sizeOfStored(made.value) : 0) - (old ? sizeOfStored(old.value) : 0),
    });
  }
  return { effects, stats, units };
}

function rowOf(
  table: TableDefinition,
  index: LocalIndex,
  address: ItemAddress,
  indexed: IndexedItem,
): IndexRow | undefined {
  const sort = attributeOf(indexed.item, index.sort.name);
  if (sort === undefined || typeOf(sort) !== index.sort.type) return undefined;
  const indexSortKey = encodeKeyValue(index.sort.type, sort[index.sort.type]!);
  return indexRow(table, index, localIndexKey({ ...address, indexId: index.id, indexSortKey }), indexed);
}
