/**
 * Reads from the partitions' logs which operations touched each item, in which order, and in which second. What an
 * operation did to the item is taken from the clients' ledger, not from the logs.
 */
import { bytesToMapKey } from "../../../../core/bytes.js";
import { RecordKind } from "../../../../core/record-kind.js";
import {
  CLOCK_KEY,
  decodeClock,
  isChangeKey,
  itemKeyOfChangeKey,
  secondOfChangeKey,
} from "../../../../database/records/change-record.js";
import { isTableLock } from "../../../../database/records/table-lock.js";
import {
  decodeLock,
  decodeRecord,
  recordKey,
  tokenOfRecordKey,
  type Commit,
  type Lock,
} from "../../../../database/records/transaction-record.js";
import { isForeign } from "../../../../database/replica/own-rows.js";
import { decodeEntry, type WriteEntry } from "../../../../replication/consensus/entry.js";
import { isRangeKey } from "../../../../replication/log/range-record.js";
import { decodeLogEntry, logKey } from "../../../../replication/log/records.js";
import type { Effect } from "../../../../replication/machine.js";
import type { EraLogs } from "../../system-watch.js";
import type { Action, Operation } from "./bank.js";

/** One action of an operation that took effect. */
export interface Touch {
  readonly operation: Operation;
  readonly action: Action;
  readonly second: number;
  /** False for a write outside a two-phase transaction to a table without an archive. It has its partition's clock. */
  readonly isStamped: boolean;
}

/** The touches of each item in order, keyed by `table/pk`. */
export type Histories = ReadonlyMap<string, readonly Touch[]>;

/** Returns the histories of each era. `names` gives `table/pk` for the `bytesToMapKey` of an item's key. */
export function historiesOf(
  logs: EraLogs,
  ledger: ReadonlyMap<string, Operation>,
  names: ReadonlyMap<string, string>,
): Histories[] {
  // A recovery can lose a decision that another partition has already applied.
  const everCommitted = new Map<string, Commit>();
  return logs.eras.map((era) => {
    const entries = era.map((log) => writesIn(log.entries));
    const commits = new Map(entries.flat().flatMap(({ effects }) => effects.flatMap(commitIn)));
    for (const [token, commit] of commits) everCommitted.set(token, commit);
    const histories = new Map<string, Touch[]>([...names.values()].map((name) => [name, []]));
    const touch = (
      key: Uint8Array,
      id: string,
      second: number,
      isStamped: boolean,
      isCheck: boolean,
    ): void => {
      const name = names.get(bytesToMapKey(key));
      // The token of a transaction ends with its operation id.
      const operation = ledger.get(id.split(" ").at(-1)!);
      const action = operation?.actions.find(({ table, pk }) => `${table}/${pk}` === name);
      if (action !== undefined && (action.kind === "check") === isCheck)
        histories.get(name!)!.push({ operation: operation!, action, second, isStamped });
    };

    for (const [partition, log] of entries.entries()) {
      const { emptied } = era[partition]!;
      const refilled = emptied === undefined ? new Set() : keysBeforeCutover(log);
      for (const [key, name] of names)
        if (emptied !== undefined && !isForeign(Buffer.from(key, "latin1"), emptied) && !refilled.has(key))
          histories.set(name, []);
      const locks = new Map<string, Lock>();
      let clock = 0;
      for (const { operationId, effects, index } of log) {
        const raised = effects.find(({ key }) => Buffer.compare(key, CLOCK_KEY) === 0);
        if (raised !== undefined) ({ clock } = decodeClock(raised.value));
        if (index <= era[partition]!.inherited) continue;
        const record = effects.find(({ key }) => isRecordKey(key));
        const id = record === undefined ? operationId : tokenOfRecordKey(record.key);
        for (const { key, value } of effects) {
          if (key[0] === RecordKind.item) {
            const second = secondOfChangeIn(effects, key) ?? everCommitted.get(id)?.second;
            touch(key, id, second ?? clock, second !== undefined, false);
          } else if (key[0] === RecordKind.lock && value !== undefined) {
            if (!isTableLock(value)) locks.set(bytesToMapKey(key), decodeLock(value));
          } else if (key[0] === RecordKind.lock) {
            // A condition check shows only in its lock.
            const lock = locks.get(bytesToMapKey(key));
            const commit = commits.get(id);
            if (commit?.places.some((place) => place.partition === partition && place.index === lock?.index))
              touch(Uint8Array.of(RecordKind.item, ...key.subarray(1)), id, commit.second, true, true);
          }
        }
      }
    }
    return histories;
  });
}

function writesIn(log: readonly Uint8Array[]): (WriteEntry & { readonly index: number })[] {
  return log.flatMap((stored, i) => {
    const entry = decodeEntry(decodeLogEntry(logKey(i + 1), stored).bytes);
    return entry.kind === "write" ? { ...entry, index: i + 1 } : [];
  });
}

/** A child that has started empty gets these rows from its parent, and so their histories go on (L22). */
function keysBeforeCutover(log: readonly WriteEntry[]): Set<string> {
  const keys = log.flatMap(({ effects }) => effects.map(({ key }) => key));
  const cutover = keys.findIndex(isRangeKey);
  return new Set((cutover === -1 ? keys : keys.slice(0, cutover)).map(bytesToMapKey));
}

function isRecordKey(key: Uint8Array): boolean {
  return Buffer.compare(key.subarray(0, 2), recordKey("")) === 0;
}

/** Returns the token and the commit if the effect is the decision of a two-phase transaction. */
function commitIn({ key, value }: Effect): [string, Commit][] {
  const record = isRecordKey(key) && value !== undefined ? decodeRecord(value) : undefined;
  return record?.kind === "committed" && record.attempt !== undefined
    ? [[tokenOfRecordKey(key), record]]
    : [];
}

function secondOfChangeIn(effects: readonly Effect[], itemKey: Uint8Array): number | undefined {
  const row = effects.find(
    ({ key }) => isChangeKey(key) && Buffer.compare(itemKeyOfChangeKey(key), itemKey) === 0,
  );
  return row && secondOfChangeKey(row.key);
}
