/** The record that every batch carries: how far RocksDB is, and which journal records may follow (ADR 0011). */
import type { JournalFile } from "../journal/journal-file.js";
import { replayOf } from "../journal/journal.js";
import type { Family, Mutation, Reader } from "../store.js";

/** Its value is the sequence number, a big-endian 64-bit integer, and then the salt. */
const POSITION_KEY = Buffer.from("group");
const SEQUENCE_BYTES = 8;
/** Its value is a salt. It is not part of the position, which builds without opening records must still read. */
const OPENING_KEY = Buffer.from("opening");

export interface StorePosition {
  /** Of the newest write. */
  readonly sequence: number;
  /** Undefined: the store is new, was closed or is beginning a run, and needs nothing from its journal. */
  readonly salt: Uint8Array | undefined;
}

export interface JournalRecovery {
  /** What RocksDB lacks, and its position once it has them. */
  readonly mutations: readonly Mutation[];
  readonly position: StorePosition;
  /** Durable writes may be lost. */
  readonly hasGap: boolean;
}

export function positionRecord(family: Family, { sequence, salt }: StorePosition): Mutation {
  const value = Buffer.alloc(SEQUENCE_BYTES + (salt?.length ?? 0));
  value.writeBigUInt64BE(BigInt(sequence));
  value.set(salt ?? [], SEQUENCE_BYTES);
  return { family, key: POSITION_KEY, value };
}

/** Says that the run with this salt writes an opening record to the journal (J6). Runs of older builds did not. */
export function openingNote(family: Family, salt: Uint8Array): Mutation {
  return { family, key: OPENING_KEY, value: salt };
}

/** Compares a database that has just been opened with its journal. Writes nothing. */
export async function recover(
  database: Reader,
  family: Family,
  journal: JournalFile,
): Promise<JournalRecovery> {
  const stored = Buffer.from((await database.get(family, POSITION_KEY)) ?? new Uint8Array(SEQUENCE_BYTES));
  const sequence = Number(stored.readBigUInt64BE());
  const salt = stored.subarray(SEQUENCE_BYTES);
  if (salt.length === 0) return { mutations: [], position: { sequence, salt: undefined }, hasGap: false };
  const noted = await database.get(family, OPENING_KEY);
  const run = { wroteOpeningRecord: noted !== undefined && salt.equals(noted) };
  const file = await journal.read();
  const { writes, hasGap } =
    file === undefined ? { writes: [], hasGap: true } : replayOf(file, salt, sequence, run);
  return { mutations: writes.flat(), position: { sequence: sequence + writes.length, salt }, hasGap };
}
