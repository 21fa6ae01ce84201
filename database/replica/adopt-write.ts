/**
 * Makes a partition adopt the list of a table's indexes and streams from its leader's catalog, if that list is newer
 * (X1).
 */
import type { Effect, Evaluation, WriteCommand } from "../../replication/machine.js";
import { derivedListOf } from "./derived-list.js";
import type { AdoptCommand } from "../commands/derived-commands.js";
import { statisticsKey } from "../records/record-key.js";
import { isClosedTable, readDerivedList, withDerivedList } from "../records/table-statistics-record.js";
import type { TableLookup } from "../tables/table-catalog.js";

const DONE = new Uint8Array(0);

export function adoptWrite({ tableId, revision }: AdoptCommand, tables: TableLookup): WriteCommand {
  const key = statisticsKey(tableId);
  return {
    keys: [key],
    evaluate: ({ values: [record] }) => {
      const table = tables.byId(tableId);
      if (isClosedTable(record) || (table === undefined && tables.hasIssued(tableId))) return adopted([]);
      if (table === undefined) return { kind: "tooEarly" };
      const list = derivedListOf(table);
      if (list.revision < revision) return { kind: "tooEarly" };
      const known = readDerivedList(record)?.revision ?? -1;
      return adopted(list.revision > known ? [{ key, value: withDerivedList(record, list) }] : []);
    },
  };
}

function adopted(effects: readonly Effect[]): Evaluation {
  return effects.length === 0 ? { kind: "result", result: DONE } : { kind: "write", effects, result: DONE };
}
