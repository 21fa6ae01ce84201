/**
 * Limits the size of the write-ahead log, and therefore recovery time.
 *
 * RocksDB keeps a log file until every column family with data in it has been flushed to a table file. With one family
 * per partition, a partition that is written once a day would pin a whole day of logs. RocksDB's own limit is a
 * multiple of the total write buffer size, which comes to gigabytes. This class therefore tracks the oldest log file
 * that each family pins. When the pinned files exceed the limit, it flushes the families that pin the oldest ones.
 */
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { unlessMissing } from "../directory/missing-file.js";
import type { Family } from "../store.js";
import { walNumber } from "./wal-sync.js";

export interface WalBoundOptions {
  readonly directory: string;
  readonly familyCount: number;
  readonly walBytesMax: number;
  readonly flush: (family: Family) => Promise<void>;
}

export class WalBound {
  readonly #options: WalBoundOptions;
  /** For each family, the number of the oldest log file that may contain its unflushed writes, or 0 if it has none. */
  readonly #pinned: Float64Array;

  constructor(options: WalBoundOptions) {
    this.#options = options;
    this.#pinned = new Float64Array(options.familyCount);
  }

  /** Records that a write to `family` went to log file `walFileNumber` or a later one. */
  written(family: Family, walFileNumber: number): void {
    if (this.#pinned[family] === 0) this.#pinned[family] = walFileNumber;
  }

  /**
   * Flushes families, starting with those that pin the oldest log files, until the pinned files fit within the limit.
   */
  async enforce(): Promise<void> {
    const pinned = this.#pinnedFamilies();
    if (pinned.length === 0) return;
    // List the files only once. The flushes add only small files, which the next call will count.
    const files = await logFiles(this.#options.directory, this.#pinned[pinned[0]!]!);
    let neededBytes = files.reduce((sum, { bytes }) => sum + bytes, 0);
    for (const [i, family] of pinned.entries()) {
      if (neededBytes <= this.#options.walBytesMax) return;
      // Clear the pin before flushing. A write that arrives during the flush goes to a new write buffer, so it must be
      // able to pin a log file again.
      this.#pinned[family] = 0;
      await this.#options.flush(family);
      const oldest = i + 1 < pinned.length ? this.#pinned[pinned[i + 1]!]! : Infinity;
      while (files.length > 0 && files[0]!.number < oldest) neededBytes -= files.shift()!.bytes;
    }
  }

  /** Returns the families that pin a log file, oldest file first. */
  #pinnedFamilies(): Family[] {
    return Array.from(this.#pinned.keys())
      .filter((family) => this.#pinned[family]! > 0)
      .sort((a, b) => this.#pinned[a]! - this.#pinned[b]!);
  }
}

interface LogFile {
  readonly number: number;
  readonly bytes: number;
}

/** Lists the log files numbered `oldest` or higher, in order. RocksDB soon deletes the older ones by itself. */
async function logFiles(directory: string, oldest: number): Promise<LogFile[]> {
  const names = (await readdir(directory)).filter((name) => walNumber(name) >= oldest);
  const files = names.map(async (name) => ({
    number: walNumber(name),
    // RocksDB may have removed the file since it was listed.
    bytes: (await unlessMissing(stat(join(directory, name))))?.size ?? 0,
  }));
  return (await Promise.all(files)).sort((a, b) => a.number - b.number);
}
