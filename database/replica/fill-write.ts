/**
 * Builds the index rows for existing items. Global index rows go through the outbox, so they are ordered with all other
 * changes to the items (X9). Otherwise a row built from an earlier read could overwrite a later change.
 */
import { compareBytes } from "../../core/bytes.js";
import { decodeItem } from "../../core/items/item-codec.js";
import type { Position } from "../../core/position.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect, Evaluation, WriteCommand, WriteContext } from "../../replication/machine.js";
import { adoptedAttachments } from "./attachment-list.js";
import { encodeFillResult, type FillCommand, type FillResult } from "../commands/attachment-commands.js";
import { expiryKey, fillKey } from "../records/attachment-key.js";
import { decodeFillProgress, encodeFillProgress } from "../records/fill-record.js";
import { addressOfItemKey, statisticsKey } from "../records/record-key.js";
import { jsonOfStored } from "../records/stored-item.js";
import { isClosedTable } from "../records/table-statistics-record.js";
import { openItem, sealItem, unlessUnreadable } from "../sealing/sealed-item.js";
import type { FedAttachments } from "../tables/attachments.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { expirySecond } from "./attached-changes.js";
import { globalIndexRow, outboxRows } from "./global-indexes.js";
import type { IndexedItem, IndexRow } from "./index-row.js";
import type { OutboxBound } from "./outbox-bound.js";

/** Limit on the items read plus the rows built. The entry ends with the item that reaches it. */
const ENTRY_BYTES_MAX = 256 * 1024;
const NO_BYTES = new Uint8Array(0);

/** Returns an item's row in the index being built, if it has one. */
type RowOf = (itemKey: Uint8Array, stored: Uint8Array) => IndexRow | undefined;

export function fillWrite(
  command: FillCommand,
  tables: TableLookup,
  outboxBound: OutboxBound | undefined,
): WriteCommand {
  const { tableId, attachmentId, items } = command;
  const keys = [statisticsKey(tableId), fillKey(tableId, attachmentId), ...items.map(({ key }) => key)];
  return {
    keys,
    evaluate: (context) => {
      const [record] = context.values;
      const table = tables.byId(tableId);
      if (isClosedTable(record) || (table === undefined && tables.hasIssued(tableId)))
        return answer({ kind: "notAdopted" });
      const attachments = table && adoptedAttachments(record, table);
      if (table === undefined || attachments === "outdated") return { kind: "tooEarly" };
      const rowOf = attachments?.adopts === undefined && rowMaker(table, attachmentId, attachments?.fed);
      if (!rowOf) return answer({ kind: "notAdopted" });
      return unlessUnreadable(() => fill(command, context, rowOf, outboxBound)) ?? { kind: "tooEarly" };
    },
  };
}

function fill(
  { tableId, attachmentId, purpose, items }: FillCommand,
  { values, position }: WriteContext,
  rowOf: RowOf,
  outboxBound: OutboxBound | undefined,
): Evaluation {
  const { lastKey, completeAt } = decodeFillProgress(values[1]);
  const isRepair = purpose === "repair";
  // Another node has already finished the backfill.
  if (!isRepair && completeAt !== undefined)
    return answer({ kind: "filled", count: items.length, position: completeAt });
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
  if (count === 0 && items.length > 0) return answer({ kind: "paused" });
  if (!isRepair) {
    const isComplete = purpose === "lastPage" && count === items.length;
    const last = items[count - 1]?.key;
    const progress = isComplete ? { completeAt: position } : { lastKey: laterKey(lastKey, last!) };
    effects.push({ key: fillKey(tableId, attachmentId), value: encodeFillProgress(progress) });
  }
  return { kind: "write", effects, result: encodeFillResult({ kind: "filled", count, position }) };
}

function laterKey(a: Uint8Array | undefined, b: Uint8Array): Uint8Array {
  return a !== undefined && compareBytes(a, b) > 0 ? a : b;
}

function rowMaker(
  table: TableDefinition,
  attachmentId: number,
  fed: FedAttachments | undefined,
): RowOf | undefined {
  const index = fed?.globalIndexes.find(({ id }) => id === attachmentId);
  if (index !== undefined)
    return (itemKey, stored) => {
      const row = globalIndexRow(table, index, addressOfItemKey(itemKey), opened(table, itemKey, stored));
      return row && { key: row.key, value: sealItem(table, row.key, row.value) };
    };
  const expiry = fed?.expiry;
  if (expiry?.id !== attachmentId) return undefined;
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

function answer(result: FillResult): Evaluation {
  return { kind: "answer", result: encodeFillResult(result), isFleeting: true };
}
