/**
 * The journal makes a group of writes durable with one write to a file of fixed size (ADR 0011). It needs to hold a
 * write only until a checkpoint has made it durable in the database.
 *
 * The two halves of the file are filled in turn. Invariant: a half is overwritten only when all its writes are
 * checkpointed (J2), and no write is recorded before a checkpoint has stored this run's salt (J3). After `begin`, the
 * file always holds an intact record with that salt, because no record overwrites the one before it (J6).
 */
import type { Mutation } from "../store.js";
import {
  findRecords,
  JournalRecordWriter,
  mayBeDamagedRecord,
  type JournalRecord,
} from "./journal-record.js";

/** Where records go. */
export interface JournalMedium {
  /** Its size: an even number of blocks. */
  readonly bytes: number;
  /** To encode records in; at most half of `bytes`. */
  readonly memory: Buffer;
  /** Called once, before the first write. Afterwards every sector is valid, and earlier records may be gone. */
  open(): Promise<void>;
  /** Resolves when the blocks are on stable storage. */
  write(blocks: Buffer, position: number): Promise<void>;
}

export class Journal {
  readonly #medium: JournalMedium;
  readonly #writer: JournalRecordWriter;
  /** Where the half in use begins, and how much of it is used. Bytes. */
  #start = 0;
  #used = 0;
  /** The sequence number of the newest write in the half in use, and in the other half. */
  #newest = 0;
  #newestInOther = 0;
  /** Undefined before the first checkpoint of this run. */
  #checkpointed: number | undefined;

  constructor(medium: JournalMedium, salt: Uint8Array) {
    this.#medium = medium;
    this.#writer = new JournalRecordWriter(salt, medium.memory);
  }

  /** True while the other half may not be overwritten. */
  get needsCheckpoint(): boolean {
    return this.#newestInOther > (this.#checkpointed ?? 0);
  }

  /** Writes the opening record, which holds no writes (J6). Call it first, once no earlier run's records are needed. */
  async begin(): Promise<void> {
    await this.#medium.open();
    const blocks = this.#writer.encode({ first: 0, writes: [] })!;
    this.#used = blocks.length;
    await this.#medium.write(blocks, 0);
  }

  /** The salt and all writes up to `sequence` are durable in the database. */
  checkpointed(sequence: number): void {
    this.#checkpointed = sequence;
  }

  /** Resolves when the record is durable; one call at a time. Undefined: the journal cannot take it. */
  append(record: JournalRecord): Promise<void> | undefined {
    if (this.#checkpointed === undefined) return undefined;
    const blocks = this.#writer.encode(record);
    if (blocks === undefined) return undefined;
    const halfBytes = this.#medium.bytes / 2;
    if (this.#used + blocks.length > halfBytes) {
      if (this.needsCheckpoint) return undefined;
      this.#start = halfBytes - this.#start;
      this.#used = 0;
      this.#newestInOther = this.#newest;
    }
    const position = this.#start + this.#used;
    this.#used += blocks.length;
    this.#newest = record.first + record.writes.length - 1;
    return this.#medium.write(blocks, position);
  }
}

export interface Replay {
  /** The writes that the database lacks, in order. */
  readonly writes: readonly (readonly Mutation[])[];
  /** Writes that had been durable are lost. */
  readonly hasGap: boolean;
  /** The record after the last intact one is damaged. It may have been torn, or durable and acknowledged (J7). */
  readonly hasDamagedTail: boolean;
}

/**
 * What a journal adds to a database that has all writes up to `sequence` (J4). A record is written only when every
 * write before it is durable, so a crash cannot leave a gap: only damage can. The same goes for a file without any
 * record of the run (J6).
 */
export function replayOf(file: Buffer, salt: Uint8Array, sequence: number): Replay {
  const records = findRecords(file, salt);
  const last = records.at(-1);
  if (last === undefined) return { writes: [], hasGap: true, hasDamagedTail: false };
  const writes: (readonly Mutation[])[] = [];
  for (const record of records) {
    const next = sequence + writes.length + 1;
    if (record.first > next) return { writes, hasGap: true, hasDamagedTail: false };
    for (const mutations of record.writes.slice(next - record.first)) writes.push(mutations);
  }
  // The next record follows the last one, or begins the other half.
  const halfBytes = file.length / 2;
  // Empty records can share a number, and then any of them may be the last.
  const places = records
    .filter((record) => record.first === last.first && record.writes.length === last.writes.length)
    .flatMap(({ end }) => [end, end <= halfBytes ? halfBytes : 0]);
  return { writes, hasGap: false, hasDamagedTail: places.some((at) => mayBeDamagedRecord(file, at, salt)) };
}
