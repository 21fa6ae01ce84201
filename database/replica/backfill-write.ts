/**
 * Builds the index rows for existing items. Global index rows go through the outbox, so they are ordered with all other
 * changes to the items (X9). Otherwise a row built from an earlier read could overwrite a later change.
 */
import { compareBytes, laterKey } from "../../core/bytes.js";
import { decodeItem } from "../../core/items/item-codec.js";
import type { Position } from "../../core/position.js";
import type { Effect, Evaluation, WriteCommand } from "../../replication/machine.js";
import { scanGuard } from "../records/scan-guards.js";
import type { GlobalState } from "../tables/derived-data.js";
import { adoptedDerivedData } from "./derived-list.js";
import {
  encodeBackfillResult,
  type BackfillCommand,
  type BackfillResult,
} from "../commands/derived-commands.js";
import { backfillKey, queueGuards, versionKey } from "../records/derived-key.js";
import { decodeBackfillProgress, encodeBackfillProgress } from "../records/backfill-record.js";
import { addressOfItemKey, statisticsKey } from "../records/record-key.js";
import { expandedLengthOf, jsonOfStored } from "../records/stored-item.js";
import { isClosedTable } from "../records/table-statistics-record.js";
import { openItem, sealEffect, unlessUnreadable } from "../sealing/sealed-item.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { Draft } from "./draft.js";
import { placeRows, type DerivedIndex } from "./index-kinds.js";
import type { IndexedItem } from "./index-row.js";
import type { MustPause } from "./apply-change.js";
import { firstVersion, versionEffects } from "./versions.js";

/**
 * Per-entry limit on the combined size of the items read and the rows built. The item that reaches the limit is the
 * last one included.
 */
const ENTRY_BYTES_MAX = 256 * 1024;

export function backfillWrite(
  command: BackfillCommand,
  tables: TableLookup,
  mustPause: MustPause,
): WriteCommand {
  const { tableId, derivedId, items } = command;
  const keys = [statisticsKey(tableId), backfillKey(tableId, derivedId), ...items.map(({ key }) => key)];
  const table = tables.byId(tableId);
  const isDropped = table === undefined && tables.hasIssued(tableId);
  if (versionsWithId(derivedId, table) !== undefined)
    keys.push(...items.map(({ key }) => versionKey(derivedId, key)));
  return {
    keys,
    evaluate: ({ values, position }) => {
      const loaded = new Draft(keys, values);
      const record = loaded.get(statisticsKey(tableId));
      if (isClosedTable(record) || isDropped) return resultOnly({ kind: "notAdopted" });
      const derived = table && adoptedDerivedData(record, table);
      if (table === undefined || derived === "outdated") return { kind: "tooEarly" };
      const target = derived?.fed.indexes.find(({ index }) => index.id === derivedId);
      if (target === undefined || derived?.adopts !== undefined) return resultOnly({ kind: "notAdopted" });
      return (
        unlessUnreadable(() => evaluateBackfill(command, loaded, position, table, target, mustPause)) ?? {
          kind: "tooEarly",
        }
      );
    },
  };
}

function evaluateBackfill(
  { tableId, derivedId, purpose, items }: BackfillCommand,
  loaded: Draft,
  position: Position,
  table: TableDefinition,
  { kind, index }: DerivedIndex,
  mustPause: MustPause,
): Evaluation {
  const global = versionsWithId(derivedId, table);
  const { lastKey, completeAt } = decodeBackfillProgress(loaded.get(backfillKey(tableId, derivedId)));
  const isRepair = purpose === "repair";
  // Another node has already finished the backfill.
  if (!isRepair && completeAt !== undefined)
    return resultOnly({ kind: "backfilled", count: items.length, position: completeAt });
  const effects: Effect[] = [];
  let bytes = 0;
  let count = 0;
  for (; count < items.length && bytes < ENTRY_BYTES_MAX; count++) {
    const { key, seen } = items[count]!;
    if (!isRepair && lastKey !== undefined && compareBytes(key, lastKey) <= 0) continue;
    const stored = loaded.get(key);
    const owner = { table, itemKey: key, address: addressOfItemKey(key) };
    const row = stored && !global ? kind.rowOf(index, owner, opened(table, key, stored)) : undefined;
    const rows: Effect[] = row === undefined ? [] : [sealEffect(table, row)];
    if (seen !== undefined && (row === undefined || compareBytes(row.key, seen) !== 0))
      rows.push({ key: seen });
    const made = global ? firstVersionRows(global, key, loaded, position) : placeRows(kind, position, rows);
    if (mustPause(key, made)) break;
    effects.push(...made);
    bytes += expandedLengthOf(stored);
    for (const effect of made) bytes += effect.key.length + (effect.value?.length ?? 0);
  }
  if (count === 0 && items.length > 0) return resultOnly({ kind: "paused" });
  if (!isRepair) {
    const isComplete = purpose === "lastPage" && count === items.length;
    const last = items[count - 1]?.key;
    const progress = isComplete ? { completeAt: position } : { lastKey: laterKey(lastKey, last!) };
    effects.push({ key: backfillKey(tableId, derivedId), value: encodeBackfillProgress(progress) });
    if (isComplete && global) effects.push(...queueGuards(tableId, derivedId).map(scanGuard));
  }
  return { kind: "write", effects, result: encodeBackfillResult({ kind: "backfilled", count, position }) };
}

/** Gives an item a version, unless it is missing or has one (G14). */
function firstVersionRows(
  global: GlobalState,
  itemKey: Uint8Array,
  loaded: Draft,
  position: Position,
): readonly Effect[] {
  const stored = loaded.get(itemKey);
  if (stored === undefined || loaded.get(versionKey(global.id, itemKey)) !== undefined) return [];
  const version = firstVersion(global, position);
  return versionEffects(global, position, {
    itemKey,
    old: undefined,
    version,
    itemBytes: expandedLengthOf(stored),
  });
}

function versionsWithId(derivedId: number, table: TableDefinition | undefined): GlobalState | undefined {
  return table?.derived?.global?.id === derivedId ? table.derived.global : undefined;
}

function opened(table: TableDefinition, itemKey: Uint8Array, row: Uint8Array): IndexedItem {
  const stored = openItem(table, itemKey, row);
  return { item: decodeItem(jsonOfStored(stored)), stored };
}

function resultOnly(result: BackfillResult): Evaluation {
  return { kind: "result", result: encodeBackfillResult(result), isTransient: true };
}
