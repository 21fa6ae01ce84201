/**
 * The journal makes a group of writes durable with a single write to a fixed-size file (ADR 0011). It has to keep a
 * write only until a checkpoint has made that write durable in the database.
 *
 * The two halves of the file are filled alternately. Invariants:
 * - A half is overwritten only after all its writes have been checkpointed (J2).
 * - No write is recorded until a checkpoint has stored this run's salt, the random tag on each of its records (J3).
 * - After `begin`, the file always holds an intact record with that salt, because a record never overwrites its
 *   predecessor (J6).
 */
import type { Mutation } from "../store.js";
import {
  findRecords,
  JournalRecordWriter,
  mayBeDamagedRecord,
  type JournalRecord,
} from "./journal-record.js";

/** The storage that records are written to. */
export interface JournalMedium {
  /** Total size, which must be an even number of blocks. */
  readonly bytes: number;
  /** Buffer for encoding records, at most half the size of `bytes`. */
  readonly memory: Buffer;
  /**
   * Prepares the medium. Called once, before the first write. Afterwards every sector is valid, but earlier records may
   * have been erased.
   */
  open(): Promise<void>;
  /** Resolves when the blocks are on stable storage. */
  write(blocks: Buffer, position: number): Promise<void>;
}

export class Journal {
  readonly #medium: JournalMedium;
  readonly #writer: JournalRecordWriter;
  /** Start offset of the active half, and the number of bytes used in it. */
  #start = 0;
  #used = 0;
  /** Sequence numbers of the latest write in the active half and in the other half. */
  #newest = 0;
  #newestInOther = 0;
  /** Sequence number of the latest checkpointed write. Undefined before the first checkpoint of this run. */
  #checkpointed: number | undefined;

  constructor(medium: JournalMedium, salt: Uint8Array) {
    this.#medium = medium;
    this.#writer = new JournalRecordWriter(salt, medium.memory);
  }

  /** True while the inactive half holds writes that have not been checkpointed. */
  get needsCheckpoint(): boolean {
    return this.#newestInOther > (this.#checkpointed ?? 0);
  }

  /**
   * Writes an empty opening record (J6). Call it before any other method, once the records of earlier runs are no
   * longer needed.
   */
  async begin(): Promise<void> {
    await this.#medium.open();
    const blocks = this.#writer.encode({ first: 0, writes: [] })!;
    this.#used = blocks.length;
    await this.#medium.write(blocks, 0);
  }

  /** Records that the salt and all writes up to `sequence` are durable in the database. */
  checkpointed(sequence: number): void {
    this.#checkpointed = sequence;
  }

  /**
   * Appends a record and resolves when it is durable. Returns undefined if the caller must checkpoint instead. Calls
   * must not overlap.
   */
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
  /** The writes missing from the database, in order. */
  readonly writes: readonly (readonly Mutation[])[];
  /** True if durable writes have been lost. */
  readonly hasGap: boolean;
  /**
   * True if the record after the last intact one is damaged. It may be a torn write, or it may have been durable and
   * acknowledged (J7).
   */
  readonly hasDamagedTail: boolean;
}

/**
 * Returns the writes to replay on a database that already has all writes up to `sequence` (J4). A record is written
 * only after all earlier writes are durable, so a gap always indicates damage rather than a crash. So does a file that
 * has no records with this salt (J6).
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
  // Look for a damaged record wherever the next record would have been written: right after the last one, or at the
  // start of the other half.
  const halfBytes = file.length / 2;
  // Empty records can share a sequence number, so check after each one that could be the last.
  const places = records
    .filter((record) => record.first === last.first && record.writes.length === last.writes.length)
    .flatMap(({ end }) => [end, end <= halfBytes ? halfBytes : 0]);
  return { writes, hasGap: false, hasDamagedTail: places.some((at) => mayBeDamagedRecord(file, at, salt)) };
}
