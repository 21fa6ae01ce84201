/**
 * Makes a partition adopt the list of a table's indexes and streams from its leader's catalog, if that list is newer
 * (X1).
 */
import type { Effect, Evaluation, WriteCommand } from "../../replication/machine.js";
import { attachmentListOf } from "./attachment-list.js";
import type { AdoptCommand } from "../commands/attachment-commands.js";
import { statisticsKey } from "../records/record-key.js";
import { isClosedTable, readAttachmentList, withAttachmentList } from "../records/table-statistics-record.js";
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
      const list = attachmentListOf(table);
      if (list.revision < revision) return { kind: "tooEarly" };
      const known = readAttachmentList(record)?.revision ?? -1;
      return adopted(list.revision > known ? [{ key, value: withAttachmentList(record, list) }] : []);
    },
  };
}

function adopted(effects: readonly Effect[]): Evaluation {
  return effects.length === 0 ? { kind: "answer", result: DONE } : { kind: "write", effects, result: DONE };
}
