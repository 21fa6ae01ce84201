/** Carries out what a transaction has prepared, once it is decided. */
import { RecordKind } from "../../core/record-kind.js";
import type { Effect, Evaluation, WriteContext } from "../../replication/machine.js";
import { NO_CLAUSES } from "../commands/clauses.js";
import type { ItemWriteCommand } from "../commands/item-command.js";
import { indexOfGlobalIndexKey, rowKeyOfOutboxKey } from "../records/attachment-key.js";
import { statisticsKey, tableIdOfItemKey } from "../records/record-key.js";
import { jsonOfStored, sizeOfStored } from "../records/stored-item.js";
import type { PreparedItem } from "../records/transaction-record.js";
import { openItem, unlessUnreadable } from "../sealing/sealed-item.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { Draft } from "./draft.js";
import { bytesOfEffects } from "./entry-size.js";
import { fillWrite } from "./fill-write.js";

export interface PreparedEntry {
  readonly draft: Draft;
  readonly context: WriteContext;
  readonly tables: TableLookup;
  /** Of the keys and values that the entry applies. Its first step may exceed this. */
  readonly bytesMax: number;
  /** Evaluates a write that must not fail; `number` is its item's place in the transaction. */
  readonly evaluate: (write: ItemWriteCommand, number: number) => Evaluation;
}

/**
 * Adds as much of the items' changes to the entry as fits (T17). That is everything, unless an index or a stream was added
 * after the prepare. An item changes in one entry with its local index rows and its stream record; its new rows in global
 * indexes can follow in later entries, as in a backfill (X9).
 *
 * Returns the items with what is left to do, "done", or "tooEarly" if this node does not know enough yet.
 */
export function applyPrepared(
  items: readonly PreparedItem[],
  entry: PreparedEntry,
): readonly PreparedItem[] | "done" | "tooEarly" {
  let bytes = 0;
  const addIfFits = (effects: readonly Effect[]): boolean => {
    const added = bytesOfEffects(effects);
    if (bytes > 0 && bytes + added > entry.bytesMax) return false;
    bytes += added;
    entry.draft.add(effects);
    return true;
  };
  const left = [...items];
  for (const [number, item] of items.entries()) {
    const effects = effectsOf(item, number, entry);
    if (effects === undefined) return "tooEarly";
    if (!addIfFits(effects.filter((effect) => !isNewIndexRow(effect)))) return left;
    const pendingIndexIds: number[] = [];
    for (const row of effects.filter(isNewIndexRow))
      if (!addIfFits([row])) pendingIndexIds.push(indexOfGlobalIndexKey(rowKeyOfOutboxKey(row.key)));
    left[number] = { key: item.key, change: undefined, pendingIndexIds };
    if (pendingIndexIds.length > 0) return left;
  }
  return "done";
}

/** All that is left to write for one item. Undefined: this node does not know enough yet. */
function effectsOf(
  { key, change, pendingIndexIds = [] }: PreparedItem,
  number: number,
  entry: PreparedEntry,
): readonly Effect[] | undefined {
  const evaluations = pendingIndexIds.map((indexId) => indexRowWrite(key, indexId, entry));
  if (change !== undefined) {
    const write = preparedWrite(key, change.stored, entry.tables);
    if (write === undefined) return undefined;
    evaluations.push(entry.evaluate(write, number));
  }
  if (evaluations.some(({ kind }) => kind === "tooEarly")) return undefined;
  // Skip a table or an index that was deleted meanwhile.
  return evaluations.flatMap((evaluation) => (evaluation.kind === "write" ? evaluation.effects : []));
}

/** Puts the item's current row of a global index in the outbox. */
function indexRowWrite(
  key: Uint8Array,
  indexId: number,
  { draft, context, tables }: PreparedEntry,
): Evaluation {
  const tableId = tableIdOfItemKey(key);
  // The table was not known when the rows were loaded.
  if (tables.byId(tableId) !== undefined && !draft.isLoaded(statisticsKey(tableId)))
    return { kind: "tooEarly" };
  const command = {
    kind: "fill",
    purpose: "repair",
    tableId,
    attachmentId: indexId,
    items: [{ key }],
  } as const;
  const fill = fillWrite(command, tables, undefined);
  return fill.evaluate({ ...context, values: fill.keys.map((row) => draft.get(row)) });
}

/** An empty value in the outbox deletes a row. */
function isNewIndexRow({ key, value }: Effect): boolean {
  return key[0] === RecordKind.outbox && value !== undefined && value.length > 0;
}

/** Without `row`, the item is deleted. Undefined: this node cannot open the row (E8). */
function preparedWrite(
  key: Uint8Array,
  row: Uint8Array | undefined,
  tables: TableLookup,
): ItemWriteCommand | undefined {
  const common = { key, returns: "NONE", failsWithItem: false, clauses: NO_CLAUSES } as const;
  if (row === undefined) return { kind: "delete", ...common };
  const table = tables.byId(tableIdOfItemKey(key));
  // A table that is unknown or dropped takes no write, so its keys are not needed.
  const isUsable = table !== undefined && table.deletedAtMs === undefined;
  const stored = isUsable ? unlessUnreadable(() => openItem(table, key, row)) : row;
  return stored && { kind: "put", ...common, size: sizeOfStored(stored), json: jsonOfStored(stored) };
}
