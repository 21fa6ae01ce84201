/**
 * The journal file. It is filled completely when it is created, so that later writes change no metadata that the file
 * system would have to sync.
 */
import { constants } from "node:fs";
import { open, readFile, stat, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { JOURNAL_NAME } from "../directory/corrupt-store.js";
import { DURABLE_WRITES, replaceFile, type FileSync } from "../directory/file-sync.js";
import { unlessMissing } from "../directory/missing-file.js";
import type { JournalMedium } from "./journal.js";
import { blankSectors, hasDamagedSector } from "./sectors.js";

/**
 * Size of the journal. At full load, each half takes a quarter of a second to fill, which is enough time for a
 * checkpoint.
 */
const FILE_BYTES = 8 * 1024 * 1024;
/**
 * Maximum size of a journal record. A larger group of writes is made durable by a checkpoint instead, which is cheaper
 * than writing it twice.
 */
const RECORD_BYTES_MAX = 512 * 1024;

export class JournalFile implements JournalMedium {
  readonly bytes = FILE_BYTES;
  readonly memory = Buffer.alloc(RECORD_BYTES_MAX);
  readonly #path: string;
  readonly #sync: FileSync;
  #handle: FileHandle | undefined;

  constructor(directory: string, sync: FileSync) {
    this.#path = join(directory, JOURNAL_NAME);
    this.#sync = sync;
  }

  get isOpen(): boolean {
    return this.#handle !== undefined;
  }

  /** Reads the whole file. Returns undefined if it is missing or has the wrong size. */
  async read(): Promise<Buffer | undefined> {
    const size = (await unlessMissing(stat(this.#path)))?.size;
    return size === FILE_BYTES ? readFile(this.#path) : undefined;
  }

  /**
   * Opens the file for writing. A missing or damaged file is replaced first, so that old damage does not cause a false
   * alarm later.
   */
  async open(): Promise<void> {
    const file = await this.read();
    if (file === undefined || hasDamagedSector(file)) await replaceFile(this.#path, blankFile(), this.#sync);
    this.#handle = await open(this.#path, constants.O_WRONLY | DURABLE_WRITES);
  }

  write(blocks: Buffer, position: number): Promise<void> {
    return this.#sync.writeDurably(this.#handle!.fd, blocks, position);
  }

  async close(): Promise<void> {
    await this.#handle?.close();
  }
}

/** Repeats one buffer, because allocating the whole file would slow the first start. */
function blankFile(): Buffer[] {
  const parts = 16;
  return new Array<Buffer>(parts).fill(blankSectors(FILE_BYTES / parts));
}
