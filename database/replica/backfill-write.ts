/**
 * Builds the index rows for existing items. Global index rows go through the outbox, so they are ordered with all other
 * changes to the items (X9). Otherwise a row built from an earlier read could overwrite a later change.
 */
import { compareBytes } from "../../core/bytes.js";
import { decodeItem } from "../../core/items/item-codec.js";
import type { Position } from "../../core/position.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect, Evaluation, WriteCommand, WriteContext } from "../../replication/machine.js";
import { adoptedDerivedData } from "./derived-list.js";
import {
  encodeBackfillResult,
  type BackfillCommand,
  type BackfillResult,
} from "../commands/derived-commands.js";
import { expiryKey, backfillKey } from "../records/derived-key.js";
import { decodeBackfillProgress, encodeBackfillProgress } from "../records/backfill-record.js";
import { addressOfItemKey, statisticsKey } from "../records/record-key.js";
import { jsonOfStored } from "../records/stored-item.js";
import { isClosedTable } from "../records/table-statistics-record.js";
import { openItem, sealItem, unlessUnreadable } from "../sealing/sealed-item.js";
import type { LiveDerivedData } from "../tables/derived-data.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { expirySecond } from "./derived-changes.js";
import { globalIndexRow, outboxRows } from "./global-indexes.js";
import type { IndexedItem, IndexRow } from "./index-row.js";
import type { OutboxBound } from "./outbox-bound.js";

/**
 * Per-entry limit on the combined size of the items read and the rows built. The item that reaches the limit is the
 * last one included.
 */
const ENTRY_BYTES_MAX = 256 * 1024;
const NO_BYTES = new Uint8Array(0);

/** Returns an item's row in the index being built, if it has one. */
type RowOf = (itemKey: Uint8Array, stored: Uint8Array) => IndexRow | undefined;

export function backfillWrite(
  command: BackfillCommand,
  tables: TableLookup,
  outboxBound: OutboxBound | undefined,
): WriteCommand {
  const { tableId, derivedId, items } = command;
  const keys = [statisticsKey(tableId), backfillKey(tableId, derivedId), ...items.map(({ key }) => key)];
  return {
    keys,
    evaluate: (context) => {
      const [record] = context.values;
      const table = tables.byId(tableId);
      if (isClosedTable(record) || (table === undefined && tables.hasIssued(tableId)))
        return resultOnly({ kind: "notAdopted" });
      const derived = table && adoptedDerivedData(record, table);
      if (table === undefined || derived === "outdated") return { kind: "tooEarly" };
      const rowOf = derived?.adopts === undefined && rowMaker(table, derivedId, derived?.fed);
      if (!rowOf) return resultOnly({ kind: "notAdopted" });
      return (
        unlessUnreadable(() => evaluateBackfill(command, context, rowOf, outboxBound)) ?? { kind: "tooEarly" }
      );
    },
  };
}

function evaluateBackfill(
  { tableId, derivedId, purpose, items }: BackfillCommand,
  { values, position }: WriteContext,
  rowOf: RowOf,
  outboxBound: OutboxBound | undefined,
): Evaluation {
  const { lastKey, completeAt } = decodeBackfillProgress(values[1]);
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
    const stored = values[2 + count];
    const row = stored && rowOf(key, stored);
    const rows: Effect[] = row === undefined ? [] : [row];
    if (seen !== undefined && (row === undefined || compareBytes(row.key, seen) !== 0))
      rows.push({ key: seen });
    const made = madeIn(rows, position);
    if (outboxBound?.isHalfFull(key, made) === true) break;
    effects.push(...made);
    bytes += stored?.length ?? 0;
    for (const effect of made) bytes += effect.key.length + (effect.value?.length ?? 0);
  }
  if (count === 0 && items.length > 0) return resultOnly({ kind: "paused" });
  if (!isRepair) {
    const isComplete = purpose === "lastPage" && count === items.length;
    const last = items[count - 1]?.key;
    const progress = isComplete ? { completeAt: position } : { lastKey: laterKey(lastKey, last!) };
    effects.push({ key: backfillKey(tableId, derivedId), value: encodeBackfillProgress(progress) });
  }
  return { kind: "write", effects, result: encodeBackfillResult({ kind: "backfilled", count, position }) };
}

function laterKey(a: Uint8Array | undefined, b: Uint8Array): Uint8Array {
  return a !== undefined && compareBytes(a, b) > 0 ? a : b;
}

function rowMaker(
  table: TableDefinition,
  derivedId: number,
  fed: LiveDerivedData | undefined,
): RowOf | undefined {
  const index = fed?.globalIndexes.find(({ id }) => id === derivedId);
  if (index !== undefined)
    return (itemKey, stored) => {
      const row = globalIndexRow(table, index, addressOfItemKey(itemKey), opened(table, itemKey, stored));
      return row && { key: row.key, value: sealItem(table, row.key, row.value) };
    };
  const expiry = fed?.expiry;
  if (expiry?.id !== derivedId) return undefined;
  return (itemKey, stored) => {
    const { item } = opened(table, itemKey, stored);
    const second = expirySecond(item, expiry.attribute);
    return second === undefined ? undefined : { key: expiryKey(expiry.id, second, itemKey), value: NO_BYTES };
  };
}

function opened(table: TableDefinition, itemKey: Uint8Array, row: Uint8Array): IndexedItem {
  const stored = openItem(table, itemKey, row);
  return { item: decodeItem(jsonOfStored(stored)), stored };
}

/**
 * Routes global index rows through the outbox. Expiry rows are written directly, because they belong in the item's own
 * partition.
 */
function madeIn(rows: readonly Effect[], position: Position): readonly Effect[] {
  return rows[0]?.key[0] === RecordKind.globalIndex ? outboxRows(position, rows) : rows;
}

function resultOnly(result: BackfillResult): Evaluation {
  return { kind: "result", result: encodeBackfillResult(result), isTransient: true };
}
