/**
 * Re-seals rows as they are at this point in the log (E5). Their content does not change, so indexes, streams and
 * statistics are unaffected, and transaction locks can be ignored.
 */
import { keyIdOf } from "../../access/sealing/value-key.js";
import { CoveyError, isTransient } from "../../core/errors.js";
import type { Effect, Evaluation, WriteCommand, WriteContext } from "../../replication/machine.js";
import { encodeResealResult, type ResealCommand } from "../commands/reseal-command.js";
import { isCollectionKey } from "../records/record-key.js";
import { expandedLengthOf, jsonOfStored } from "../records/stored-item.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { openItem, sealItem } from "./sealed-item.js";

/** Size limit for one log entry. The row that reaches the limit is the last one included. */
const ENTRY_BYTES_MAX = 1024 * 1024;

export function resealWrite(command: ResealCommand, tables: TableLookup): WriteCommand {
  const { tableId, keyId, keys } = command;
  return {
    keys,
    evaluate: (context) => {
      const table = tables.byId(tableId);
      if (table === undefined && tables.hasIssued(tableId))
        return {
          kind: "result",
          result: encodeResealResult({ count: keys.length, resealed: 0, unreadable: 0 }),
        };
      if (table?.keyring === undefined || table.keyring.currentId < keyId) return { kind: "tooEarly" };
      return reseal(command, table, context);
    },
  };
}

function reseal(
  { keyId, keys }: ResealCommand,
  table: TableDefinition,
  { values }: WriteContext,
): Evaluation {
  const effects: Effect[] = [];
  let count = 0;
  let unreadable = 0;
  for (let bytes = 0; count < keys.length && bytes < ENTRY_BYTES_MAX; count++) {
    const key = keys[count]!;
    const stored = values[count];
    if (stored === undefined || isCollectionKey(key) || keyIdOf(jsonOfStored(stored)) === keyId) continue;
    try {
      effects.push({ key, value: sealItem(table, key, openItem(table, key, stored)) });
      bytes += expandedLengthOf(stored);
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      if (isTransient(error)) return { kind: "tooEarly" };
      unreadable++;
    }
  }
  const result = encodeResealResult({ count, resealed: effects.length, unreadable });
  return effects.length === 0 ? { kind: "result", result } : { kind: "write", effects, result };
}
