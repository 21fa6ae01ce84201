/**
 * Evaluates a load: many ordinary puts in one log entry (B17). The partition stores the term and sequence of the last
 * load, and refuses earlier ones. So a delayed load can replace neither a later duplicate from an import file nor,
 * after the final load, a client's write.
 */
import { ByteWriter } from "../../core/byte-writer.js";
import { compareBytes } from "../../core/bytes.js";
import {
  TOO_EARLY,
  type Effect,
  type Evaluation,
  type WriteCommand,
  type WriteContext,
} from "../../replication/machine.js";
import type { PutCommand } from "../commands/item-command.js";
import {
  encodeLoadResult,
  FINAL_TERM,
  needsBackfill,
  type LoadCommand,
  type LoadResult,
} from "../commands/load-command.js";
import { lastLoadKey, statisticsKey } from "../records/record-key.js";
import { isClosedTable } from "../records/table-statistics-record.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { indexCountOf, type TableDefinition } from "../tables/table-definition.js";
import type { ChangeServices } from "./apply-change.js";
import { distinctKeys, Draft } from "./draft.js";
import { bytesOfEffects } from "./entry-size.js";
import { keysOfItemWrite, rowsInDraft } from "./item-rows.js";
import { evaluateItemWrite } from "./item-write.js";
import { isNewIndexRow } from "./prepared-write.js";

/** Limit for one log entry, with index rows. The put that reaches the limit is the last one included. */
const ENTRY_BYTES_MAX = 1024 * 1024;

export function loadWrite(command: LoadCommand, tables: TableLookup, services: ChangeServices): WriteCommand {
  const { tableId, term, sequence, puts } = command;
  const table = tables.byId(tableId);
  if (table === undefined) {
    const evaluation = tables.hasIssued(tableId) ? resultOnly({ kind: "refused" }) : TOO_EARLY;
    return { keys: [], evaluate: () => evaluation };
  }
  const order = {
    key: lastLoadKey(tableId),
    value: new ByteWriter(12).uint48(term).uint48(sequence).finish(),
  };
  const rows = puts.flatMap(({ key }) => keysOfItemWrite(key, table));
  const keys = distinctKeys([statisticsKey(tableId), order.key, ...rows]);
  return {
    keys,
    evaluate: (context) => {
      const draft = new Draft(keys, context.values);
      const statistics = draft.get(statisticsKey(tableId));
      const last = draft.get(order.key);
      const isLate = last !== undefined && compareBytes(order.value, last) < 0;
      // The catalog is checked too, because an unsafe recovery can lose the final load.
      const isComplete = table.isLoading !== true && term !== FINAL_TERM;
      if (isLate || isComplete || isClosedTable(statistics)) return resultOnly({ kind: "refused" });
      let bytes = 0;
      let count = 0;
      for (; count < puts.length && bytes < ENTRY_BYTES_MAX; count++) {
        const effects = effectsOf(puts[count]!, count, table, draft, context, services);
        if (effects === undefined) return TOO_EARLY;
        if (services.mustPause(puts[count]!.key, effects)) break;
        draft.add(effects);
        bytes += bytesOfEffects(effects);
      }
      if (count === 0 && puts.length > 0) return resultOnly({ kind: "paused" });
      const result = encodeLoadResult({ kind: "loaded", count, position: context.position });
      return { kind: "write", effects: [...draft.effects, order], result };
    },
  };
}

/**
 * Returns the effects of one put, or undefined if this node is not ready to evaluate it. The put cannot be refused: as in
 * a backfill, an item whose index key has the wrong type gets no row in that index.
 */
function effectsOf(
  put: PutCommand,
  number: number,
  table: TableDefinition,
  draft: Draft,
  context: WriteContext,
  services: ChangeServices,
): readonly Effect[] | undefined {
  const role = { number, isCheck: false, isDecided: true, second: "own" } as const;
  const evaluation = evaluateItemWrite(
    put,
    table,
    rowsInDraft(draft, put.key, table),
    context,
    services,
    role,
  );
  if (evaluation.kind === "tooEarly") return undefined;
  if (evaluation.kind === "result") return [];
  const { effects } = evaluation;
  return needsBackfill(put.json.length, indexCountOf(table))
    ? effects.filter((effect) => !isNewIndexRow(effect))
    : effects;
}

function resultOnly(result: LoadResult): Evaluation {
  return { kind: "result", result: encodeLoadResult(result), isTransient: true };
}
