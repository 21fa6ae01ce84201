/** Renders a partition's state as text for comparison, either by replaying the agreed log or by reading a disk. */
import { RecordKind } from "../../core/record-kind.js";
import type { Replayed, State } from "../checkers/replica-states.js";
import { decodeEntry } from "../../replication/consensus/entry.js";
import { decodeLogEntry, logKey, SCRUBBED_RANGES, withVersion } from "../../replication/log/records.js";
import { type Row, familyOf } from "../../storage/store.js";
import type { SimulatedDisk } from "./world/disk.js";

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
/** Latin-1 preserves the byte order of keys. */
const nameOf = (key: Uint8Array): string => Buffer.from(key).toString("latin1");

/**
 * Returns the state that results from applying `log`, which holds the stored entries starting at index 1. A child
 * has `inherited` its first entries, without their stream records and outbox rows (L1).
 */
export function replay(log: readonly Uint8Array[], inherited = 0): Replayed {
  const state = new Map<string, string>();
  const deleted = new Set<string>();
  for (const [i, stored] of log.entries()) {
    const index = i + 1;
    const entry = decodeEntry(decodeLogEntry(logKey(index), stored).bytes);
    if (entry.kind !== "write") continue;
    for (const { key, value, end } of entry.effects) {
      if (index <= inherited && (key[0] === RecordKind.stream || key[0] === RecordKind.outbox)) continue;
      const name = nameOf(key);
      if (end !== undefined) {
        for (const one of [...state.keys()].filter((each) => each >= name && each < nameOf(end))) {
          state.delete(one);
          deleted.add(one);
        }
      } else if (value === undefined) {
        state.delete(name);
        deleted.add(name);
      } else {
        state.set(name, textOf(withVersion(index, value)));
        deleted.delete(name);
      }
    }
  }
  return { state, deleted };
}

const RANGES = SCRUBBED_RANGES.map((range) => ({ ...range, limit: Infinity }));

export function stateOn(disk: SimulatedDisk, partition: number): State {
  return asText(RANGES.flatMap((range) => disk.rowsNow(familyOf(disk, partition), range)));
}

/** Like `stateOn`, but ignores bit flips. */
export function stateWrittenOn(disk: SimulatedDisk, partition: number): State {
  return asText(RANGES.flatMap((range) => disk.rowsWritten(familyOf(disk, partition), range)));
}

/** Counts the rows of the partition's state that have a flipped bit. */
export function flippedOn(disk: SimulatedDisk, partition: number): number {
  return RANGES.flatMap((range) => disk.flippedRows(familyOf(disk, partition), range)).length;
}

function asText(rows: readonly Row[]): State {
  return new Map(rows.map(({ key, value }) => [nameOf(key), textOf(value)]));
}
