/**
 * Detects when recovery has lost writes that were already synced (R15).
 *
 * After a crash, RocksDB replays its log up to the first unreadable record and stops there. That is correct for a torn
 * write, but silently loses a write that was synced and acknowledged. To detect this, every batch carries the sequence
 * number of its latest write, and a small file next to the database records the last synced number. A database that
 * recovers to a lower number may have lost promises, so its node must not vote.
 *
 * The file is written about once a second and when the store closes. The journal detects the loss of more recent writes
 * (J8).
 */
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { StoreCorruptError } from "../errors.js";
import { replaceFile, type FileSync } from "../directory/file-sync.js";
import { unlessMissing } from "../directory/missing-file.js";

const FILE_NAME = "synced";

export class SyncWatermark {
  readonly #path: string;
  readonly #sync: FileSync;
  #recorded: number;

  private constructor(path: string, recorded: number, sync: FileSync) {
    this.#path = path;
    this.#recorded = recorded;
    this.#sync = sync;
  }

  /** Reads the watermark file in `directory`. A missing file counts as 0. */
  static async open(directory: string, sync: FileSync): Promise<SyncWatermark> {
    const path = join(directory, FILE_NAME);
    const recorded = Number((await unlessMissing(readFile(path, "utf8"))) ?? 0);
    if (!Number.isSafeInteger(recorded)) throw new StoreCorruptError(path, "not a number");
    return new SyncWatermark(path, recorded, sync);
  }

  /** The highest sequence number known to have been synced. */
  get recorded(): number {
    return this.#recorded;
  }

  /** Records that all writes up to `sequence` are on stable storage. Calls must not overlap. */
  async record(sequence: number): Promise<void> {
    if (sequence <= this.#recorded) return;
    await replaceFile(this.#path, String(sequence), this.#sync);
    this.#recorded = sequence;
  }
}

/**
 * Deletes the watermark, so that the next open treats the store as complete. Used when an operator accepts data loss.
 */
export async function forgetWatermark(directory: string): Promise<void> {
  await rm(join(directory, FILE_NAME), { force: true });
}
