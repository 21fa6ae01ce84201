/**
 * The kinds of index that can be added to a table and removed from it: global indexes, the expiry index of TTL, and the
 * versions of a global table. They share a life cycle (`jobs/indexes/schema-changer.ts`), and differ only in what `IndexKind` describes.
 */
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import type { Position } from "../../core/position.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import type { IndexUnits } from "../commands/write-result.js";
import { expiryKey, outboxKey, rangeOfDerived, rangesOfVersions } from "../records/derived-key.js";
import type { ItemAddress, KeyRange } from "../records/record-key.js";
import {
  changeGlobalIndex,
  isVectorIndex,
  type DerivedData,
  type Expiry,
  type GlobalIndex,
  type GlobalState,
  type IndexState,
} from "../tables/derived-data.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { globalIndexRow } from "./global-indexes.js";
import { rowUnits, vectorWriteBytes, type IndexedItem, type IndexRow } from "./index-row.js";

const NO_BYTES = new Uint8Array(0);
/** Exclusive upper bound on expiry times, which are stored in 5 bytes of the key. */
const SECONDS_END = 2 ** 40;

interface Definition {
  readonly id: number;
  readonly state: IndexState;
}

/** Identifies the item that a row is built for. */
export interface RowOwner {
  readonly table: TableDefinition;
  readonly itemKey: Uint8Array;
  readonly address: ItemAddress;
}

interface IndexKind<Index extends Definition = Definition> {
  /**
   * A `local` row is stored in the item's partition. A `fed` row is stored in the partition of its own token, gets there
   * through the outbox (X3), and consumes write capacity.
   */
  readonly placement: "local" | "fed";
  /** Returns the key ranges of the rows of one index. */
  rangesOf(tableId: number, id: number): readonly KeyRange[];
  /** Returns the table's indexes of this kind, in any state. */
  listedIn(derived: DerivedData): readonly Index[];
  activate(derived: DerivedData, index: Index): DerivedData;
  remove(derived: DerivedData, index: Index): DerivedData;
  /** Returns the item's row, unencrypted, or undefined if the item is not in the index. */
  rowOf(index: Index, owner: RowOwner, item: IndexedItem): IndexRow | undefined;
  /** Returns the capacity that a change of a row consumes. Absent if it is free. */
  unitsOf?(index: Index, old: IndexRow | undefined, made: IndexRow | undefined): IndexUnits;
}

const GLOBAL: IndexKind<GlobalIndex> = {
  placement: "fed",
  rangesOf: (tableId, id) => [rangeOfDerived(RecordKind.globalIndex, tableId, id)],
  listedIn: ({ globalIndexes }) => globalIndexes,
  activate: (derived, { id }) => changeGlobalIndex(derived, id, { state: "active", backfilling: false }),
  remove: (derived, { id }) => ({
    ...derived,
    globalIndexes: derived.globalIndexes.filter((index) => index.id !== id),
  }),
  rowOf: (index, { table, address }, item) => globalIndexRow(table, index, address, item),
  unitsOf: (index, old, made) =>
    isVectorIndex(index)
      ? { indexId: index.id, units: 0, vectorBytes: vectorWriteBytes(old, made) }
      : { indexId: index.id, units: rowUnits(old, made) },
};

const EXPIRY: IndexKind<Expiry> = {
  placement: "local",
  rangesOf: (tableId, id) => [rangeOfDerived(RecordKind.expiry, tableId, id)],
  listedIn: ({ expiry }) => (expiry === undefined ? [] : [expiry]),
  activate: (derived, expiry) => ({ ...derived, expiry: { ...expiry, state: "active" } }),
  remove: ({ expiry: _removed, ...others }) => others,
  rowOf({ id, attribute }, { itemKey }, { item }) {
    const second = expirySecond(item, attribute);
    return second === undefined ? undefined : { key: expiryKey(id, second, itemKey), value: NO_BYTES };
  },
};

const VERSIONS: IndexKind<GlobalState> = {
  placement: "local",
  rangesOf: rangesOfVersions,
  listedIn: ({ global }) => (global === undefined ? [] : [global]),
  activate: (derived) => ({ ...derived, global: { ...derived.global!, state: "active" } }),
  remove: ({ global: _removed, ...others }) => others,
  // A version cannot be computed from the item, so `versions.ts` builds these rows.
  rowOf: () => undefined,
};

export const INDEX_KINDS: readonly IndexKind[] = [VERSIONS, GLOBAL, EXPIRY];

export interface DerivedIndex {
  readonly kind: IndexKind;
  readonly index: Definition;
}

/** Returns the table's indexes of every kind, in any state. */
export function derivedIndexesOf(derived: DerivedData): readonly DerivedIndex[] {
  return INDEX_KINDS.flatMap((kind) => kind.listedIn(derived).map((index) => ({ kind, index })));
}

/** Returns the effects in the item's partition that change the rows. In the outbox, an empty value means a deletion. */
export function placeRows(
  { placement }: IndexKind,
  position: Position,
  rows: readonly Effect[],
): readonly Effect[] {
  if (placement === "local") return rows;
  return rows.map(({ key, value }) => ({ key: outboxKey(position, key), value: value ?? NO_BYTES }));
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
