/**
 * Computes the global index rows, stream records and expiry rows that result from an item change, for the indexes and
 * streams that the partition has adopted.
 */
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import { sameValue } from "../../core/items/value-comparison.js";
import type { Position } from "../../core/position.js";
import type { Effect } from "../../replication/machine.js";
import type { IndexUnits } from "../commands/write-result.js";
import { expiryKey, streamKey } from "../records/derived-key.js";
import { addressOfItemKey } from "../records/record-key.js";
import { encodeStreamRecordHead } from "../records/stream-record.js";
import type { Expiry, LiveDerivedData, TableStream } from "../tables/derived-data.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { feedGlobalIndex } from "./global-indexes.js";
import type { IndexedItem } from "./index-row.js";

const NO_BYTES = new Uint8Array(0);
/** Exclusive upper bound on expiry times, which are stored in 5 bytes of the key. */
const SECONDS_END = 2 ** 40;

export interface ItemChange {
  readonly table: TableDefinition;
  readonly itemKey: Uint8Array;
  readonly position: Position;
  /** Index of this item among the items that the log entry changes. */
  readonly number: number;
  /** `undefined` if the item did not exist. */
  readonly before: IndexedItem | undefined;
  readonly after: IndexedItem | undefined;
  /** Time of the change, in milliseconds since the epoch. */
  readonly agreedMs: number;
  /** True if the change is a TTL deletion. */
  readonly byService: boolean;
}

/**
 * Appends the derived data for an item change to `effects`. Returns the write units of each global index that changed.
 */
export function addDerivedChanges(
  { globalIndexes, stream, expiry }: LiveDerivedData,
  change: ItemChange,
  effects: Effect[],
): readonly IndexUnits[] {
  const units: IndexUnits[] = [];
  if (globalIndexes.length > 0) {
    const indexed = { ...change, address: addressOfItemKey(change.itemKey) };
    for (const index of globalIndexes) {
      const cost = feedGlobalIndex(index, indexed, effects);
      if (cost !== undefined) units.push(cost);
    }
  }
  if (stream !== undefined) addStreamRecord(stream, change, effects);
  if (expiry !== undefined) changeExpiry(expiry, change, effects);
  return units;
}

/** Adds a stream record, unless the change only reordered the item's attributes (X13). */
function addStreamRecord({ id, view }: TableStream, change: ItemChange, effects: Effect[]): void {
  const { table, itemKey, position, number, before, after, agreedMs, byService } = change;
  if (before !== undefined && after !== undefined && sameValue({ M: before.item }, { M: after.item })) return;
  const showsOld = view === "OLD_IMAGE" || view === "NEW_AND_OLD_IMAGES";
  const showsNew = view === "NEW_IMAGE" || view === "NEW_AND_OLD_IMAGES";
  const head = encodeStreamRecordHead({
    itemKey,
    timeMs: agreedMs,
    hadOld: before !== undefined,
    hasNew: after !== undefined,
    byService,
    oldImage: showsOld ? before?.stored : undefined,
  });
  effects.push({ key: streamKey(table.id, id, position, number, 0), value: head });
  if (showsNew && after !== undefined)
    effects.push({ key: streamKey(table.id, id, position, number, 1), value: after.stored });
}

function changeExpiry(
  { id, attribute }: Expiry,
  { itemKey, before, after }: ItemChange,
  effects: Effect[],
): void {
  const old = before && expirySecond(before.item, attribute);
  const made = after && expirySecond(after.item, attribute);
  if (old === made) return;
  if (old !== undefined) effects.push({ key: expiryKey(id, old, itemKey) });
  if (made !== undefined) effects.push({ key: expiryKey(id, made, itemKey), value: NO_BYTES });
}

/**
 * Returns an item's expiry time in whole seconds since the epoch, or `undefined` if the attribute is missing, not a
 * number, or out of range.
 */
export function expirySecond(item: Item, attribute: string): number | undefined {
  const text = attributeOf(item, attribute)?.N;
  if (text === undefined) return undefined;
  const second = Math.floor(Number(text));
  return second >= 0 && second < SECONDS_END ? second : undefined;
}
