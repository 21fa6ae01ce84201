/** Applies a transaction's prepared changes after it has been committed. */
import { RecordKind } from "../../core/record-kind.js";
import type { Effect, Evaluation, WriteContext } from "../../replication/machine.js";
import { NO_CLAUSES } from "../commands/clauses.js";
import type { ItemWriteCommand } from "../commands/item-command.js";
import { indexOfGlobalIndexKey, rowKeyOfOutboxKey } from "../records/derived-key.js";
import { statisticsKey, tableIdOfItemKey } from "../records/record-key.js";
import { jsonOfStored, sizeOfStored } from "../records/stored-item.js";
import type { PreparedItem } from "../records/transaction-record.js";
import { openItem, unlessUnreadable } from "../sealing/sealed-item.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { needsItems } from "../tables/table-definition.js";
import type { WriteRole } from "./apply-change.js";
import type { Draft } from "./draft.js";
import { bytesOfEffects } from "./entry-size.js";
import { backfillWrite } from "./backfill-write.js";

export interface PreparedEntry {
  readonly draft: Draft;
  readonly context: WriteContext;
  readonly tables: TableLookup;
  /**
   * Limit on the total size of the keys and values that the entry writes. The first change is applied even if it
   * exceeds the limit.
   */
  readonly bytesMax: number;
  /** Evaluates a write that must not fail. `number` is the item's position in the transaction. */
  readonly evaluate: (
    write: ItemWriteCommand,
    role: Pick<WriteRole, "number" | "versionMicros">,
  ) => Evaluation;
}

/**
 * Adds as many of the items' changes as fit in the entry (T17). They all fit, unless an index or stream was added after
 * the prepare. An item, its local index rows and its stream record always go in one entry; its new global index rows
 * can follow in later entries, as in a backfill (X9).
 *
 * Returns the items with their remaining work, "done", or "tooEarly" if this node is not ready to evaluate them.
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

/** Returns the remaining effects for one item, or undefined if this node is not ready to evaluate them. */
function effectsOf(
  { key, change, pendingIndexIds = [] }: PreparedItem,
  number: number,
  entry: PreparedEntry,
): readonly Effect[] | undefined {
  const evaluations = pendingIndexIds.map((indexId) => indexRowWrite(key, indexId, entry));
  if (change !== undefined) {
    const write = preparedWrite(key, change.stored, entry.tables);
    if (write === undefined) return undefined;
    evaluations.push(entry.evaluate(write, { number, versionMicros: change.versionMicros }));
  }
  if (evaluations.some(({ kind }) => kind === "tooEarly")) return undefined;
  // Skip any table or index that has since been deleted.
  return evaluations.flatMap((evaluation) => (evaluation.kind === "write" ? evaluation.effects : []));
}

/** Puts the item's current global index row in the outbox. */
function indexRowWrite(
  key: Uint8Array,
  indexId: number,
  { draft, context, tables }: PreparedEntry,
): Evaluation {
  const tableId = tableIdOfItemKey(key);
  // Retry later if this node did not know the table when the rows were loaded.
  if (tables.byId(tableId) !== undefined && !draft.isLoaded(statisticsKey(tableId)))
    return { kind: "tooEarly" };
  const command = {
    kind: "backfill",
    purpose: "repair",
    tableId,
    derivedId: indexId,
    items: [{ key }],
  } as const;
  // The transaction has committed, so no limit may hold this up.
  const backfill = backfillWrite(command, tables, () => false);
  return backfill.evaluate({ ...context, values: backfill.keys.map((row) => draft.get(row)) });
}

/**
 * Whether the effect is an outbox row that writes an index row. An outbox row with an empty value deletes the index row
 * instead.
 */
export function isNewIndexRow({ key, value }: Effect): boolean {
  return key[0] === RecordKind.outbox && value !== undefined && value.length > 0;
}

/**
 * Returns a put of `row`, or a delete if there is no row. Returns undefined if this node cannot decrypt the row (E8).
 */
function preparedWrite(
  key: Uint8Array,
  row: Uint8Array | undefined,
  tables: TableLookup,
): ItemWriteCommand | undefined {
  const common = { key, returns: "NONE", failsWithItem: false, clauses: NO_CLAUSES } as const;
  if (row === undefined) return { kind: "delete", ...common };
  const table = tables.byId(tableIdOfItemKey(key));
  // An unknown or dropped table accepts no writes, so there is no need to decrypt the row.
  const isUsable = table !== undefined && needsItems(table);
  const stored = isUsable ? unlessUnreadable(() => openItem(table, key, row)) : row;
  return stored && { kind: "put", ...common, size: sizeOfStored(stored), json: jsonOfStored(stored) };
}
