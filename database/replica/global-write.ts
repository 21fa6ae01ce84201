/** Evaluates the commands of global tables on a partition's leader (G4 to G7, G9, G11). */
import { compareBytes, laterKey } from "../../core/bytes.js";
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { decodeItem } from "../../core/items/item-codec.js";
import { compareStrings } from "../../core/items/value-comparison.js";
import { comparePositions } from "../../core/position.js";
import { reached } from "../../core/reached.js";
import {
  TOO_EARLY,
  type Effect,
  type Evaluation,
  type WriteCommand,
  type WriteContext,
} from "../../replication/machine.js";
import {
  encodeGlobalResult,
  STALE_REVISION,
  type AdvanceCommand,
  type AtRevision,
  type CollectCommand,
  type GlobalCommand,
  type GlobalResult,
  type MergeCommand,
  type MergedRow,
} from "../commands/global-commands.js";
import { needsBackfill } from "../commands/load-command.js";
import { WRITE_BYTES_MAX } from "../commands/size-limits.js";
import { addressOfQueueKey, cursorKey, versionKey } from "../records/derived-key.js";
import { statisticsKey } from "../records/record-key.js";
import { expandedLengthOf, jsonOfStored } from "../records/stored-item.js";
import { readDerivedList } from "../records/table-statistics-record.js";
import { compareVersions, decodeCursor, decodeVersionRow, encodeCursor } from "../records/version-record.js";
import { openItem, unlessUnreadable } from "../sealing/sealed-item.js";
import { derivedDataOf, globalOf, type GlobalState } from "../tables/derived-data.js";
import { regionWithId } from "../tables/shared-record.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { indexCountOf, type TableDefinition } from "../tables/table-definition.js";
import {
  applyChange,
  isSameItem,
  oldVersionOf,
  type ChangeInputs,
  type ChangeServices,
  type ItemImage,
} from "./apply-change.js";
import { liveOf } from "./derived-list.js";
import { distinctKeys, Draft } from "./draft.js";
import { bytesOfEffects } from "./entry-size.js";
import { keysOfItemWrite, rowsInDraft } from "./item-rows.js";
import { isNewIndexRow } from "./prepared-write.js";
import { isConcurrent } from "./versions.js";

/** Limit for the entry of a merge, with index rows. The item that reaches the limit is the last one included. */
const ENTRY_BYTES_MAX = 1024 * 1024;

const STALE: Evaluation = { kind: "result", result: STALE_REVISION, isTransient: true };
const DONE: GlobalResult = { conflicts: 0, skipped: [] };

/** The log entry that a command builds. */
interface Entry {
  readonly table: TableDefinition;
  readonly global: GlobalState;
  readonly draft: Draft;
  readonly context: WriteContext;
  readonly services: ChangeServices;
}

/** The command has no effect unless the leader's catalog and the partition are both at its revision. */
export function globalWrite(
  command: GlobalCommand,
  tables: TableLookup,
  services: ChangeServices,
): WriteCommand {
  const found = globalAt(command, tables);
  if (typeof found === "string") return { keys: [], evaluate: () => (found === "stale" ? STALE : TOO_EARLY) };
  const keys = distinctKeys([statisticsKey(command.tableId), ...keysOf(command, found)]);
  return {
    keys,
    evaluate: (context) => {
      const draft = new Draft(keys, context.values);
      const statistics = draft.get(statisticsKey(command.tableId));
      if (readDerivedList(statistics)?.revision !== command.revision) return STALE;
      const outcome = evaluate(command, { ...found, draft, context, services });
      if (outcome === undefined) return TOO_EARLY;
      const [{ effects }, result] = [draft, encodeGlobalResult(outcome)];
      return effects.length === 0
        ? { kind: "result", result, isTransient: true }
        : { kind: "write", effects, result };
    },
  };
}

/** Returns "tooEarly" if this node's catalog has not reached the revision, and "stale" if it is past it. */
export function globalAt(
  { tableId, revision }: AtRevision,
  tables: TableLookup,
): Pick<Entry, "table" | "global"> | "stale" | "tooEarly" {
  const table = tables.byId(tableId);
  if (table === undefined) return tables.hasIssued(tableId) ? "stale" : "tooEarly";
  const [known, global] = [derivedDataOf(table).revision, globalOf(table)];
  if (known < revision) return "tooEarly";
  return known > revision || global === undefined ? "stale" : { table, global };
}

function keysOf(
  command: GlobalCommand,
  { table, global }: Pick<Entry, "table" | "global">,
): readonly Uint8Array[] {
  switch (command.kind) {
    case "merge":
      return command.rows.flatMap(({ key }) => keysOfItemWrite(key, table));
    case "advance":
      return [cursorKey(table.id, global.id, command.region)];
    case "collect":
      return command.keys.map((key) => versionKey(global.id, addressOfQueueKey(key).itemKey));
  }
}

/** Returns undefined if this node is not ready. */
function evaluate(command: GlobalCommand, entry: Entry): GlobalResult | undefined {
  switch (command.kind) {
    case "merge":
      return unlessUnreadable(() => merge(command, entry));
    case "advance":
      return advance(command, entry);
    case "collect":
      return collect(command, entry);
  }
}

function merge({ rows, source }: MergeCommand, entry: Entry): GlobalResult | undefined {
  const { global, draft, context, services } = entry;
  const skipped: number[] = [];
  let [bytes, conflicts] = [0, 0];
  for (const [number, row] of rows.entries()) {
    const inputs = inputsOf(row.key, number, entry);
    const old = oldVersionOf(inputs);
    if (old !== undefined && (compareVersions(row.version, old) || compareValues(row, inputs)) <= 0) continue;
    const isLocked = context.lockOf(row.key) !== undefined;
    reached("a merge finds its item locked", isLocked);
    if (isLocked || bytes >= ENTRY_BYTES_MAX) {
      skipped.push(number);
      continue;
    }
    const stored = inputs.rows.item;
    const [before, after] = [imageOf(stored && openItem(inputs.table, row.key, stored)), imageOf(row.stored)];
    const conflict =
      old !== undefined &&
      isConcurrent(global, old, row.version) &&
      !isSameItem(before?.item(), after?.item());
    const origin = { region: regionWithId(global.shared, row.version.region)?.name ?? "unknown", conflict };
    const applied = applyChange(
      { before, after, byService: false, merged: { version: row.version, source, origin } },
      inputs,
    );
    if (applied === "tooEarly") return undefined;
    const effects = needsIndexBackfill(row, inputs.table)
      ? withoutLargeIndexRows(applied.effects, inputs.table)
      : applied.effects;
    bytes += bytesOfEffects(effects);
    if (services.mustPause(row.key, effects)) skipped.push(number);
    else {
      draft.add(effects);
      conflicts += Number(conflict);
    }
  }
  return { conflicts, skipped };
}

/** Breaks a tie between equal versions, which a region that has gone back can give to two writes. Any item beats a tombstone (G24). */
function compareValues({ key, stored }: MergedRow, { table, rows }: ChangeInputs): number {
  const own = rows.item && openItem(table, key, rows.item);
  if (stored === undefined || own === undefined)
    return Number(stored !== undefined) - Number(own !== undefined);
  if (compareBytes(stored, own) === 0) return 0;
  const textOf = (item: Uint8Array): string => sortedText({ M: decodeItem(jsonOfStored(item)) });
  return compareStrings(textOf(stored), textOf(own));
}

/** Equal values get the same text, in whatever order a region has stored their attributes and members. */
function sortedText(value: AttributeValue): string {
  if (value.L !== undefined) return `[${value.L.map(sortedText).join()}]`;
  if (value.M === undefined)
    return JSON.stringify(value, (_, part: unknown) => (Array.isArray(part) ? part.toSorted() : part));
  const members = Object.entries(value.M).map(([name, member]) => JSON.stringify(name) + sortedText(member));
  return `{${members.sort().join()}}`;
}

/** Whether a merge may leave out some of the item's new global index rows. The coordinator then backfills them. */
export function needsIndexBackfill({ stored }: MergedRow, table: TableDefinition): boolean {
  return stored !== undefined && needsBackfill(jsonOfStored(stored).length, indexCountOf(table));
}

/**
 * Leaves large index rows to the backfill, and keeps the small ones if they fit. If the backfill fails and the item shrinks before
 * the retry, there is no second backfill. A small row would then look unchanged and never be written (G4).
 */
function withoutLargeIndexRows(effects: readonly Effect[], table: TableDefinition): readonly Effect[] {
  const isLarge = ({ value }: Effect): boolean => needsBackfill(expandedLengthOf(value), indexCountOf(table));
  const kept = effects.filter((effect) => !(isNewIndexRow(effect) && isLarge(effect)));
  return bytesOfEffects(kept) <= WRITE_BYTES_MAX ? kept : kept.filter((effect) => !isNewIndexRow(effect));
}

function inputsOf(
  itemKey: Uint8Array,
  number: number,
  { table, draft, context, services }: Entry,
): ChangeInputs {
  return {
    table,
    itemKey,
    rows: rowsInDraft(draft, itemKey, table),
    context,
    derived: { fed: liveOf(derivedDataOf(table)), adopts: undefined },
    role: { number, isCheck: false, isDecided: true, second: "own" },
    services,
  };
}

function imageOf(stored: Uint8Array | undefined): ItemImage | undefined {
  return stored && { stored, item: () => decodeItem(jsonOfStored(stored)) };
}

function advance(
  { region, sent, complete }: AdvanceCommand,
  { table, global: { id, pass }, draft }: Entry,
): GlobalResult {
  const key = cursorKey(table.id, id, region);
  const old = decodeCursor(draft.get(key), pass);
  const cursor = { sent: laterKey(old.sent, sent), complete: laterKey(old.complete, complete) };
  draft.add([{ key, value: encodeCursor(cursor, pass) }]);
  return DONE;
}

function collect({ keys }: CollectCommand, { global, draft }: Entry): GlobalResult {
  for (const queued of keys) {
    const { itemKey, position } = addressOfQueueKey(queued);
    const key = versionKey(global.id, itemKey);
    const row = draft.get(key);
    const isUnchanged = row !== undefined && comparePositions(decodeVersionRow(row).position, position) === 0;
    if (isUnchanged) draft.add([{ key }, { key: queued }]);
  }
  return DONE;
}
