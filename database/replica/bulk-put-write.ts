/**
 * Evaluates the puts of a bulk load, each at most once (B24). The partition stores how far it has got in the current batch, and
 * which puts it has rejected. A repeated put gets the same outcome, and cannot replace what a client has written since.
 */
import { asBuffer } from "../../core/bytes.js";
import { REQUEST_WORK_EXCEEDED } from "../../core/items/work-budget.js";
import { reached } from "../../core/reached.js";
import {
  TOO_EARLY,
  type Evaluation,
  type WriteCommand,
  type WriteContext,
} from "../../replication/machine.js";
import {
  encodeBulkPutResult,
  type BatchOrder,
  type BulkPutCommand,
  type Rejections,
} from "../commands/bulk-put-command.js";
import { decodeItemCommand, type ItemWriteCommand } from "../commands/item-command.js";
import { decodeWriteResult, type WriteResult } from "../commands/write-result.js";
import { bulkLoadKey, statisticsKey } from "../records/record-key.js";
import { expandedLengthOf } from "../records/stored-item.js";
import { isClosedTable } from "../records/table-statistics-record.js";
import { totalUnits } from "../responses/capacity.js";
import { writtenUnits } from "../responses/item-write.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import type { ChangeServices } from "./apply-change.js";
import { distinctKeys, Draft } from "./draft.js";
import { bytesOfEffects } from "./entry-size.js";
import { keysOfItemWrite, rowsInDraft } from "./item-rows.js";
import { evaluateItemWrite } from "./item-write.js";

/** Limit for the old items and the new rows of one log entry. The put that reaches it is the last one included. */
const ENTRY_BYTES_MAX = 1024 * 1024;
/** A batch keeps only so many different reasons, to bound its row. */
const REASONS_MAX = 32;
const OTHER_REASON = "The table refused the item";
/** A put's share of the work budget is fixed, so splitting the input would not help. */
const WORK_REASON =
  "The condition needs too much work for a bulk load; compare fewer large values, or write this item with PutItem";

const REFUSED: Evaluation = {
  kind: "result",
  result: encodeBulkPutResult({ kind: "refused" }),
  isTransient: true,
};

interface Progress extends Rejections {
  readonly order: BatchOrder;
  /** The number of the last put that was evaluated. */
  last: number;
}

export function bulkPutWrite(
  command: BulkPutCommand,
  tables: TableLookup,
  services: ChangeServices,
): WriteCommand {
  const { tableId, order } = command;
  const table = tables.byId(tableId);
  if (table === undefined || table.deletedAtMs !== undefined) {
    const evaluation = tables.hasIssued(tableId) ? REFUSED : TOO_EARLY;
    return { keys: [], evaluate: () => evaluation };
  }
  const puts = command.puts.map(({ number, command }) => ({ number, put: decodeItemCommand(command) }));
  const rows = puts.flatMap(({ put }) => keysOfItemWrite(put.key, table));
  const keys = distinctKeys([statisticsKey(tableId), bulkLoadKey(tableId), ...rows]);
  return {
    keys,
    evaluate: (context) => {
      const draft = new Draft(keys, context.values);
      const progress = progressAt(order, draft.get(bulkLoadKey(tableId)));
      if (progress === undefined || isClosedTable(draft.get(statisticsKey(tableId)))) return REFUSED;
      const entry = new Entry(table, draft, context, services);
      const lastBefore = progress.last;
      for (const { number, put } of puts) {
        reached("a bulk load repeats a put", number <= lastBefore);
        if (number <= progress.last) continue;
        const outcome = entry.add(put);
        if (outcome === undefined) break;
        note(progress, number, outcome);
      }
      const numbers = new Set(puts.flatMap(({ number }) => (number <= progress.last ? number : [])));
      const result = encodeBulkPutResult({
        kind: "evaluated",
        count: numbers.size,
        units: entry.units,
        position: context.position,
        ...rejectionsAmong(numbers, progress),
      });
      if (progress.last === lastBefore && puts.length > 0)
        return { kind: "result", result, isTransient: true };
      const stored = { key: bulkLoadKey(tableId), value: Buffer.from(JSON.stringify(progress)) };
      return { kind: "write", effects: [...draft.effects, stored], result };
    },
  };
}

/** The log entry that a command builds. */
class Entry {
  units = 0;
  readonly #table: TableDefinition;
  readonly #draft: Draft;
  readonly #context: WriteContext;
  readonly #services: ChangeServices;
  #count = 0;
  #bytes = 0;

  constructor(table: TableDefinition, draft: Draft, context: WriteContext, services: ChangeServices) {
    this.#table = table;
    this.#draft = draft;
    this.#context = context;
    this.#services = services;
  }

  /** Evaluates a put as PutItem would. Returns undefined if it must wait for a later entry. */
  add(put: ItemWriteCommand): WriteResult | undefined {
    const isLocked = this.#context.lockOf(put.key) !== undefined;
    if (isLocked || this.#bytes >= ENTRY_BYTES_MAX) return undefined;
    const rows = rowsInDraft(this.#draft, put.key, this.#table);
    const role = { number: this.#count++, isCheck: false, isDecided: false, second: "own" } as const;
    const evaluation = evaluateItemWrite(put, this.#table, rows, this.#context, this.#services, role);
    if (evaluation.kind === "tooEarly" || (evaluation.kind === "result" && evaluation.isTransient === true))
      return undefined;
    const effects = evaluation.kind === "write" ? evaluation.effects : [];
    if (this.#services.mustPause(put.key, effects)) return undefined;
    this.#draft.add(effects);
    this.#bytes += bytesOfEffects(effects) + expandedLengthOf(rows.item);
    const result = decodeWriteResult(evaluation.result);
    const indexUnits = result.kind === "written" ? result.indexUnits : undefined;
    this.units += totalUnits({ table: this.#table, tableUnits: writtenUnits(result), indexUnits });
    return result;
  }
}

/** Returns the progress of a batch, or undefined if a later one has begun. */
function progressAt(order: BatchOrder, row: Uint8Array | undefined): Progress | undefined {
  const stored = row && (JSON.parse(asBuffer(row).toString()) as Progress);
  const ahead =
    stored === undefined ? 1 : (order.map((part, i) => part - stored.order[i]!).find(Boolean) ?? 0);
  if (ahead < 0) return undefined;
  // If a file was replaced by one of the same size, a record can come again in the next batch.
  const isSameLoad = stored?.order[0] === order[0] && stored.order[1] === order[1];
  return ahead === 0 ? stored : { order, last: isSameLoad ? stored.last : 0, conditions: [], errors: [] };
}

function note(progress: Progress, number: number, outcome: WriteResult): void {
  progress.last = number;
  if (outcome.kind === "conditionFailed") progress.conditions.push([number, outcome.oldSize ?? 0]);
  if (outcome.kind !== "refused") return;
  const errors = new Map(progress.errors);
  const message = outcome.message === REQUEST_WORK_EXCEEDED ? WORK_REASON : outcome.message;
  const reason = errors.has(message) || errors.size < REASONS_MAX ? message : OTHER_REASON;
  if (errors.has(reason)) errors.get(reason)!.push(number);
  else progress.errors.push([reason, [number]]);
}

function rejectionsAmong(numbers: ReadonlySet<number>, { conditions, errors }: Rejections): Rejections {
  return {
    conditions: conditions.filter(([number]) => numbers.has(number)),
    errors: errors.flatMap(([reason, all]): Rejections["errors"] => {
      const some = all.filter((number) => numbers.has(number));
      return some.length === 0 ? [] : [[reason, some]];
    }),
  };
}
