/**
 * The position record, which is written with every batch. It holds the sequence number of the latest write in RocksDB,
 * and the salt of the journal records that may need replaying (ADR 0011).
 */
import type { JournalFile } from "../journal/journal-file.js";
import { replayOf, type Replay } from "../journal/journal.js";
import type { Family, Mutation, Reader } from "../store.js";

/** The value under this key is the sequence number as a big-endian 64-bit integer, followed by the salt. */
const POSITION_KEY = Buffer.from("group");
const SEQUENCE_BYTES = 8;

export interface StorePosition {
  /** Sequence number of the latest write. */
  readonly sequence: number;
  /**
   * Undefined if there is nothing to replay from the journal, because the store is new, was closed cleanly or is
   * starting a run.
   */
  readonly salt: Uint8Array | undefined;
}

export interface JournalRecovery extends Omit<Replay, "writes"> {
  /** The mutations missing from RocksDB, and its position after they are applied. */
  readonly mutations: readonly Mutation[];
  readonly position: StorePosition;
}

export function positionRecord(family: Family, { sequence, salt }: StorePosition): Mutation {
  const value = Buffer.alloc(SEQUENCE_BYTES + (salt?.length ?? 0));
  value.writeBigUInt64BE(BigInt(sequence));
  value.set(salt ?? [], SEQUENCE_BYTES);
  return { family, key: POSITION_KEY, value };
}

/** Compares a newly opened database with its journal and returns the writes to replay. Writes nothing. */
export async function recover(
  database: Reader,
  family: Family,
  journal: JournalFile,
): Promise<JournalRecovery> {
  const stored = Buffer.from((await database.get(family, POSITION_KEY)) ?? new Uint8Array(SEQUENCE_BYTES));
  const sequence = Number(stored.readBigUInt64BE());
  const salt = stored.subarray(SEQUENCE_BYTES);
  const nothing = { mutations: [], hasGap: false, hasDamagedTail: false };
  if (salt.length === 0) return { ...nothing, position: { sequence, salt: undefined } };
  const file = await journal.read();
  if (file === undefined) return { ...nothing, position: { sequence, salt }, hasGap: true };
  const { writes, ...damage } = replayOf(file, salt, sequence);
  return { mutations: writes.flat(), position: { sequence: sequence + writes.length, salt }, ...damage };
}
