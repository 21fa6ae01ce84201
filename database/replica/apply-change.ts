/**
 * Decides which rows a change of one item writes: the item, its rows in the indexes, the stream record, the table's
 * statistics, its version, and the archive's change rows. Single writes, transactions, loads, merges and expiry all come
 * through `applyChange`, so whatever must follow every change of an item belongs here.
 */
import { CoveyError } from "../../core/errors.js";
import { sameValue } from "../../core/items/value-comparison.js";
import type { Item } from "../../core/items/attribute-value.js";
import type { TransactionBudget } from "../../core/items/work-budget.js";
import type { Effect, WriteContext } from "../../replication/machine.js";
import type { IndexUnits } from "../commands/write-result.js";
import { decodeClock } from "../records/change-record.js";
import { streamKey } from "../records/derived-key.js";
import { addressOfItemKey, collectionKey, statisticsKey } from "../records/record-key.js";
import { sizeOfStored } from "../records/stored-item.js";
import { encodeStreamRecordHead, type Origin } from "../records/stream-record.js";
import { changedTableRecord, withDerivedList, type StatsChange } from "../records/table-statistics-record.js";
import { decodeVersionRow, type Version, type VersionRow } from "../records/version-record.js";
import { sealItemEffects } from "../sealing/sealed-item.js";
import type { TableStream } from "../tables/derived-data.js";
import type { TableDefinition } from "../tables/table-definition.js";
import type { ChangeRows } from "./change-rows.js";
import type { AdoptedDerivedData } from "./derived-list.js";
import { checkEntrySize } from "./entry-size.js";
import { placeRows, type DerivedIndex } from "./index-kinds.js";
import { rowEffects, type IndexedItem } from "./index-row.js";
import type { DiskBound } from "./disk-bound.js";
import type { ItemRows } from "./item-rows.js";
import { localIndexChanges } from "./local-indexes.js";
import type { OutboxBound } from "./outbox-bound.js";
import { firstVersion, nextVersion, versionEffects } from "./versions.js";

/** Size limit for one partition key's items and local index entries, in a table with local indexes. */
const COLLECTION_BYTES_MAX = 10 * 1024 ** 3;
const COLLECTION_VALUE_BYTES = 6;

/** Whether background work must wait with these effects. It leaves half of the outbox to clients (X8), and fills no disk (S31). */
export type MustPause = (itemKey: Uint8Array, effects: readonly Effect[]) => boolean;

/** The parts of the node that a change consults. */
export interface ChangeServices {
  readonly outboxBound: OutboxBound | undefined;
  readonly diskBound: DiskBound;
  readonly mustPause: MustPause;
  readonly changeRows: ChangeRows;
  /** Sees each item that is about to be stored. */
  readonly onItem?: ((table: TableDefinition, itemKey: Uint8Array, image: ItemImage) => void) | undefined;
}

/** A write's role in its log entry. */
export interface WriteRole {
  /** Index of this item among the items that the log entry changes. */
  readonly number: number;
  /** True if only the condition is evaluated. */
  readonly isCheck: boolean;
  /** True if the write belongs to a committed transaction, a load or a merge, so no limit may refuse it. */
  readonly isDecided: boolean;
  /** The second of its change rows: its transaction's, its `own` (B1), or `none` in a prepare, which changes no item. */
  readonly second: number | "own" | "none";
  /** The time of its version, if a prepare has fixed that (G5). */
  readonly versionMicros?: number | undefined;
  /** Work budget shared with the other writes in the log entry. */
  readonly budget?: TransactionBudget | undefined;
}

export interface ChangeInputs {
  readonly table: TableDefinition;
  readonly itemKey: Uint8Array;
  readonly rows: ItemRows;
  readonly context: Omit<WriteContext, "values">;
  readonly derived: AdoptedDerivedData | undefined;
  readonly role: WriteRole;
  readonly services: ChangeServices;
}

/** An unencrypted item. It is decoded only if the table has an index or a stream. */
export interface ItemImage {
  readonly stored: Uint8Array;
  item(): Item;
}

export interface ItemChange<Image = ItemImage> {
  /** Undefined if the item did not exist. */
  readonly before: Image | undefined;
  readonly after: Image | undefined;
  /** True if the change is a TTL deletion. */
  readonly byService: boolean;
  /** Present if another region sent the change (G4). `source` is that region's id. */
  readonly merged?:
    | { readonly version: Version; readonly source: number; readonly origin: Origin }
    | undefined;
}

export interface AppliedChange {
  /** The item comes first. They are encrypted if the table is. */
  readonly effects: readonly Effect[];
  readonly indexUnits: readonly IndexUnits[];
  /** The new size of the item's collection, if the table has local indexes. */
  readonly collectionBytes: number | undefined;
}

/** Returns the item's version before the write. The table must be global. */
export function oldVersionOf({ rows }: ChangeInputs): VersionRow | undefined {
  return rows.version && decodeVersionRow(rows.version);
}

/** Returns the size of the item's collection before the write, if the table has local indexes. */
export function collectionBytesOf({ table, rows: { collection } }: ChangeInputs): number | undefined {
  if (table.localIndexes.length === 0) return undefined;
  return collection === undefined ? 0 : Buffer.from(collection).readUIntBE(0, COLLECTION_VALUE_BYTES);
}

/**
 * Returns "tooEarly" if this node does not know the time yet. Throws CoveyError if this node cannot encrypt the rows, or if
 * the change is not decided and a disk is almost full, or the collection, the outbox or the log entry would become too large.
 */
export function applyChange(change: ItemChange, inputs: ChangeInputs): AppliedChange | "tooEarly" {
  const { table, itemKey, rows, context, derived, role, services } = inputs;
  const { before, after, byService, merged } = change;
  const { statistics } = rows;
  const effects: Effect[] = [after ? { key: itemKey, value: after.stored } : { key: itemKey }];
  const count = (after ? 1 : 0) - (before ? 1 : 0);
  const stats: StatsChange[] = [{ indexId: 0, count, bytes: sizeOf(after) - sizeOf(before) }];
  const indexUnits: IndexUnits[] = [];
  let collectionBytes = collectionBytesOf(inputs);

  if (collectionBytes !== undefined || derived !== undefined) {
    const decoded = { before: decode(before), after: decode(after), byService, merged };
    if (collectionBytes !== undefined) {
      const local = localIndexChanges(table, addressOfItemKey(itemKey), decoded.before, decoded.after);
      stats.push(...local.stats);
      indexUnits.push(...local.units);
      const growth = stats.reduce((sum, { bytes }) => sum + bytes, 0);
      collectionBytes += growth;
      if (growth > 0 && collectionBytes > COLLECTION_BYTES_MAX && !role.isDecided)
        throw new CoveyError("ItemCollectionSizeLimitExceededException", "Collection size exceeded.");
      effects.push(...local.effects, collectionEffect(itemKey, collectionBytes));
    }
    if (derived !== undefined) {
      const timeMs = context.agreedMs();
      if (timeMs === undefined) return "tooEarly";
      const { indexes, stream } = derived.fed;
      const fedUnits = indexes.length > 0 ? addIndexRows(indexes, decoded, inputs, effects) : [];
      if (stream !== undefined) addStreamRecord(stream, decoded, timeMs, inputs, effects);
      if (fedUnits.length > 0 && !role.isDecided)
        services.outboxBound?.check(table, itemKey, effects, byService);
      indexUnits.push(...fedUnits);
    }
  }

  if (!role.isDecided) {
    if (after !== undefined) services.diskBound.check(table, itemKey, effects);
    else if (derived?.fed.stream !== undefined || table.derived?.archive !== undefined)
      services.diskBound.checkRecordedDelete(itemKey);
  }

  const adopted = derived?.adopts && withDerivedList(statistics, derived.adopts);
  const deletedAt = after === undefined ? context.position.index : undefined;
  const record =
    changedTableRecord(adopted ?? statistics, table.localIndexes.length, stats, deletedAt) ?? adopted;
  if (record !== undefined) effects.push({ key: statisticsKey(table.id), value: record });

  const sealed = sealItemEffects(table, effects, rows.item);
  if (!role.isDecided) checkEntrySize(sealed);
  if (after !== undefined) services.onItem?.(table, itemKey, after);
  const archived = withChangeRows(withVersionRows(sealed, change, inputs), inputs);
  return archived === "tooEarly" ? archived : { effects: archived, indexUnits, collectionBytes };
}

function sizeOf(image: ItemImage | undefined): number {
  return image === undefined ? 0 : sizeOfStored(image.stored);
}

function decode(image: ItemImage | undefined): IndexedItem | undefined {
  return image && { item: image.item(), stored: image.stored };
}

function collectionEffect(itemKey: Uint8Array, bytes: number): Effect {
  const key = collectionKey(addressOfItemKey(itemKey));
  if (bytes === 0) return { key };
  const value = Buffer.alloc(COLLECTION_VALUE_BYTES);
  value.writeUIntBE(bytes, 0, COLLECTION_VALUE_BYTES);
  return { key, value };
}

/** Appends the changes of the indexes to `effects`. Returns the write units of each fed index that changed. */
function addIndexRows(
  indexes: readonly DerivedIndex[],
  { before, after }: ItemChange<IndexedItem>,
  { table, itemKey, context }: ChangeInputs,
  effects: Effect[],
): readonly IndexUnits[] {
  const owner = { table, itemKey, address: addressOfItemKey(itemKey) };
  const units: IndexUnits[] = [];
  for (const { kind, index } of indexes) {
    const old = before && kind.rowOf(index, owner, before);
    const made = after && kind.rowOf(index, owner, after);
    const rows = rowEffects(old, made);
    if (rows.length === 0) continue;
    effects.push(...placeRows(kind, context.position, rows));
    if (kind.unitsOf !== undefined) units.push(kind.unitsOf(index, old, made));
  }
  return units;
}

/** Adds a stream record, unless the item has the same value as before (X13). */
function addStreamRecord(
  { id, view }: TableStream,
  { before, after, byService, merged }: ItemChange<IndexedItem>,
  timeMs: number,
  { table, itemKey, context: { position }, role: { number } }: ChangeInputs,
  effects: Effect[],
): void {
  if (isSameItem(before?.item, after?.item)) return;
  const showsOld = view === "OLD_IMAGE" || view === "NEW_AND_OLD_IMAGES";
  const showsNew = view === "NEW_IMAGE" || view === "NEW_AND_OLD_IMAGES";
  const head = encodeStreamRecordHead({
    itemKey,
    timeMs,
    hadOld: before !== undefined,
    hasNew: after !== undefined,
    byService,
    origin: merged?.origin,
    oldImage: showsOld ? before?.stored : undefined,
  });
  effects.push({ key: streamKey(table.id, id, position, number, 0), value: head });
  if (showsNew && after !== undefined)
    effects.push({ key: streamKey(table.id, id, position, number, 1), value: after.stored });
}

/** Compares two items, which may be missing, without regard to the order of their attributes. */
export function isSameItem(a: Item | undefined, b: Item | undefined): boolean {
  return a === undefined || b === undefined ? a === b : sameValue({ M: a }, { M: b });
}

function withVersionRows(
  effects: readonly Effect[],
  { after, byService, merged }: ItemChange,
  inputs: ChangeInputs,
): readonly Effect[] {
  const { itemKey, context, derived, role, services } = inputs;
  const global = derived?.fed.global;
  if (global === undefined) return effects;
  const { position } = context;
  const old = oldVersionOf(inputs);
  const nowMs = services.changeRows.clusterMs() ?? context.agreedMs()!;
  const version = byService
    ? { ...(old ?? firstVersion(global, position)), isExpired: true }
    : (merged?.version ?? nextVersion(global, old, nowMs, position, role.versionMicros));
  const change = {
    itemKey,
    old,
    version,
    nowMs,
    itemBytes: after?.stored.length ?? 0,
    source: merged?.source,
  };
  return [...effects, ...versionEffects(global, position, change)];
}

function withChangeRows(
  effects: readonly Effect[],
  { table, rows, context, role, services: { changeRows } }: ChangeInputs,
): readonly Effect[] | "tooEarly" {
  const archive = table.derived?.archive;
  if (archive === undefined || role.second === "none") return effects;
  const clock = decodeClock(rows.clock);
  const second = role.second === "own" ? changeRows.secondOf(clock, context) : role.second;
  if (second === undefined) return "tooEarly";
  const { position } = context;
  const { number } = role;
  const all = changeRows.addTo(effects, { archive, clock, second, position, number, oldRow: rows.item });
  // A transaction has a limit of its own on its old items.
  if (archive.hasOldItems && role.second === "own" && !role.isDecided) checkEntrySize(all);
  return all;
}
