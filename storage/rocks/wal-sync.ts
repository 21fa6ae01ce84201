/**
 * Syncs RocksDB's write-ahead log from outside RocksDB, because rocksdb-native has no sync option (R14).
 *
 * RocksDB starts a new log file whenever it flushes a column family, which can happen at any time and without notice.
 * Each sync therefore does two things concurrently: it calls fdatasync on every log file known to be in use, and it
 * asks RocksDB for the current file. If that file is new, the sync also opens and syncs all files up to it, and then
 * syncs the directory to persist their names.
 *
 * Once RocksDB is seen to have switched to a newer file, the old file is synced one more time before we close it. An
 * earlier sync is not enough, because writes may land in the file during that fdatasync, just before the switch.
 */
import { open, readdir, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { syncDirectory, type FileSync } from "../directory/file-sync.js";
import { unlessMissing } from "../directory/missing-file.js";

export interface CurrentWal {
  currentWalFile(): Promise<{ readonly number: number }>;
}

interface LogFile {
  readonly number: number;
  readonly handle: FileHandle;
}

export class WalSync {
  readonly #db: CurrentWal;
  readonly #directory: string;
  readonly #sync: Omit<FileSync, "writeDurably">;
  /** Files that may contain unsynced writes, in ascending order. The last one was current at the most recent check. */
  #files: LogFile[] = [];

  constructor(db: CurrentWal, directory: string, sync: Omit<FileSync, "writeDurably">) {
    this.#db = db;
    this.#directory = directory;
    this.#sync = sync;
  }

  /** Number of the current log file at the last check. All future writes go to this file or a later one. */
  get currentNumber(): number {
    return this.#files.at(-1)?.number ?? 0;
  }

  /** Syncs the log files left by recovery, and the current file's directory entry. Call it before the first write. */
  async start(): Promise<void> {
    await this.#openUpTo((await this.#db.currentWalFile()).number);
  }

  /**
   * Resolves when all writes applied before the call are on stable storage. Calls must not overlap. If it rejects, the
   * state of all writes since the last successful sync is unknown, and the sync must not be retried (R15).
   */
  async sync(): Promise<void> {
    const files = this.#files;
    const asked = this.#db.currentWalFile();
    if (files.length === 1) await this.#sync.fdatasync(files[0]!.handle.fd);
    else await Promise.all(files.map((file) => this.#sync.fdatasync(file.handle.fd)));
    const { number } = await asked;
    if (number !== this.currentNumber) await this.#openUpTo(number);
    const retired = files.slice(0, -1);
    if (retired.length > 0) {
      this.#files = this.#files.filter((file) => !retired.includes(file));
      await Promise.all(retired.map((file) => file.handle.close()));
    }
  }

  async close(): Promise<void> {
    const files = this.#files;
    this.#files = [];
    await Promise.all(files.map((file) => file.handle.close()));
  }

  /** Opens and syncs any new log files, up to `number`. */
  async #openUpTo(number: number): Promise<void> {
    const newer = (await readdir(this.#directory))
      .map(walNumber)
      .filter((found) => found > this.currentNumber && found <= number)
      .sort((a, b) => a - b);
    const opened: LogFile[] = [];
    for (const found of newer) {
      // RocksDB deletes a log file only after its contents are in synced table files, so a missing file needs no sync.
      const handle = await unlessMissing(open(join(this.#directory, walName(found)), "r"));
      if (handle !== undefined) opened.push({ number: found, handle });
    }
    this.#files = [...this.#files, ...opened];
    await Promise.all(opened.map((file) => this.#sync.fdatasync(file.handle.fd)));
    await syncDirectory(this.#directory, this.#sync);
  }
}

/** Returns the number in a log file's name, or NaN for any other file. */
export function walNumber(name: string): number {
  return /^\d+\.log$/.test(name) ? Number.parseInt(name, 10) : NaN;
}

export function walName(number: number): string {
  return `${String(number).padStart(6, "0")}.log`;
}
