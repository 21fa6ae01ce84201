/**
 * Frees the disk space of deleted rows in column families that get few writes.
 *
 * A deletion is only a marker, and the rows stay in their table files until a compaction. RocksDB starts one after a family
 * has received about 16 MiB. That may never happen, as in a partition that has moved away. So this class compacts a quiet
 * family once a quarter of it is garbage. It watches the store itself, so that no code that deletes rows has to remember it,
 * and it finds the garbage again after a restart.
 *
 * RocksDB's counts only suggest garbage, so the live rows are read first. That also keeps a compaction away from a corrupt
 * block among them, which would fail the whole store.
 */
import { statfs } from "node:fs/promises";
import { compareBytes, keyAfter } from "../../core/bytes.js";
import type { Clock } from "../../core/clock.js";
import { isCorruption } from "../errors.js";
import type { Family, Mutation, Range, Store } from "../store.js";
import { Upkeep } from "./upkeep.js";

const ROUND_MS = 5_000;
/** A family that gets more in one round is left to RocksDB, which then compacts it within the hour. */
const QUIET_BYTES_MAX = 32 * 1024;
const GARBAGE_BYTES_MIN = 1024 * 1024;
const GARBAGE_SHARE_MIN = 0.25;
/** Deleted ranges that are remembered for each family. The oldest are forgotten. */
const RANGES_MAX = 32;
/** A family rests so many times as long as it was worked on. The rest doubles while that work frees nothing. */
const REST_FACTOR = 10;
const REST_MS_MAX = 3_600_000;
const PAGE_ROWS = 64;
/** RocksDB adds a sequence number to each key. */
const KEY_SUFFIX_BYTES = 8;
const KEYS_END = Uint8Array.of(0xff);

type Keys = Pick<Range, "gte" | "lt">;

export interface ReclaimerOptions {
  readonly store: Pick<Store, "scan" | "approximateBytes" | "compact">;
  readonly familyCount: number;
  /** The database directory. */
  readonly directory: string;
  readonly clock: Clock;
  /** Reads a RocksDB property of the family. */
  readonly property: (family: Family, name: string) => Promise<string | null>;
  readonly onFailure: (cause: unknown) => void;
}

interface Watched {
  /** Bytes written since the last round. */
  writtenBytes: number;
  mayHaveNewGarbage: boolean;
  /** False while deleted ranges may be missing from `ranges`, such as those from before the store was opened. */
  isSearched: boolean;
  /** Deleted ranges that do not touch each other, oldest first. They may have got new rows. */
  ranges: Keys[];
  restUntilMs: number;
  /** The last rest, or 0 after a compaction. */
  restMs: number;
}

export class Reclaimer {
  readonly #options: ReclaimerOptions;
  readonly #families: readonly Watched[];
  readonly #upkeep: Upkeep;
  #isStopped = false;

  constructor(options: ReclaimerOptions) {
    const { clock, familyCount, onFailure } = options;
    this.#options = options;
    this.#families = Array.from({ length: familyCount }, () => ({
      writtenBytes: 0,
      mayHaveNewGarbage: true,
      isSearched: false,
      ranges: [],
      restUntilMs: 0,
      restMs: 0,
    }));
    this.#upkeep = new Upkeep({ clock, intervalMs: ROUND_MS, work: () => this.#round(), onFailure });
  }

  start(): void {
    this.#upkeep.start();
  }

  /** Waits for the compaction in progress, which may take minutes. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#upkeep.stop();
  }

  /** Call it for every mutation that RocksDB has applied. */
  written({ family, key, value, end }: Mutation): void {
    const watched = this.#families[family]!;
    watched.writtenBytes += key.length + (value?.length ?? 0);
    if (value !== undefined) return;
    watched.mayHaveNewGarbage = true;
    // The keys are copied, because they may be views of a large message.
    if (end !== undefined && compareBytes(key, end) < 0)
      addRange(watched, { gte: Uint8Array.from(key), lt: Uint8Array.from(end) });
  }

  async #round(): Promise<void> {
    const nowMs = this.#options.clock.monotonicMs();
    const due = [...this.#families.entries()].filter(
      ([, { mayHaveNewGarbage, writtenBytes, restUntilMs }]) =>
        mayHaveNewGarbage && writtenBytes <= QUIET_BYTES_MAX && nowMs >= restUntilMs,
    );
    for (const watched of this.#families) watched.writtenBytes = 0;
    for (const [family, watched] of due) {
      try {
        if (!this.#isStopped) await this.#reclaim(family, watched);
      } catch (error) {
        // A corrupt block is the business of its replica, and the store reports a failed compaction by itself (R15).
        if (!isCorruption(error)) throw error;
      }
    }
  }

  async #reclaim(family: Family, watched: Watched): Promise<void> {
    const { store, clock, directory, property } = this.#options;
    watched.mayHaveNewGarbage = false;
    const bytes = Number(await property(family, "rocksdb.live-sst-files-size"));
    if (bytes < GARBAGE_BYTES_MIN) return;
    if (!watched.isSearched) await this.#findGaps(family, watched);
    const rangeBytes = Math.min(bytes, await this.#deletedRangeBytes(family, watched));
    const garbageBytes = rangeBytes + (bytes - rangeBytes) * (await this.#deletedRowShare(family));
    if (garbageBytes < Math.max(GARBAGE_BYTES_MIN, bytes * GARBAGE_SHARE_MIN)) return;
    // The old files go only after the new ones are written, and a full disk would stop the node.
    const { bavail, bsize } = await statfs(directory);
    if (bavail * bsize < 2 * (bytes - rangeBytes) || this.#isStopped) {
      watched.mayHaveNewGarbage = true;
      return;
    }
    const startMs = clock.monotonicMs();
    try {
      if (!(await this.#hasMuchGarbage(family))) return;
      [watched.ranges, watched.restMs] = [[], 0];
      await store.compact(family);
    } finally {
      const endMs = clock.monotonicMs();
      watched.restMs = Math.max(REST_FACTOR * (endMs - startMs), Math.min(2 * watched.restMs, REST_MS_MAX));
      watched.restUntilMs = endMs + watched.restMs;
    }
  }

  /** Compares the live rows with those in the files. Resolves to false once stopped. Rejects if a live row is corrupt. */
  async #hasMuchGarbage(family: Family): Promise<boolean> {
    const inFiles = await this.#fileTotals(family);
    let bytesLeft = (inFiles("raw key size") + inFiles("raw value size")) * (1 - GARBAGE_SHARE_MIN);
    for (let gte: Uint8Array = Uint8Array.of(0); bytesLeft >= 0 && !this.#isStopped;) {
      const rows = await this.#options.store.scan(family, { gte, lt: KEYS_END, limit: PAGE_ROWS });
      for (const { key, value } of rows) bytesLeft -= key.length + KEY_SUFFIX_BYTES + value.length;
      if (rows.length < PAGE_ROWS) return bytesLeft >= 0;
      gte = keyAfter(rows.at(-1)!.key);
    }
    return false;
  }

  /** Takes the keys before the first row of each record kind, and after the last kind, for deleted ranges. */
  async #findGaps(family: Family, watched: Watched): Promise<void> {
    watched.isSearched = true;
    for (let gte = Uint8Array.of(0); ;) {
      const [row] = await this.#options.store.scan(family, { gte, lt: KEYS_END, limit: 1 });
      addRange(watched, { gte, lt: row?.key ?? KEYS_END });
      if (row === undefined) return;
      gte = Uint8Array.of(row.key[0]! + 1);
    }
  }

  /** Returns the size of the deleted ranges that are still empty, and forgets the others. */
  async #deletedRangeBytes(family: Family, watched: Watched): Promise<number> {
    const { store } = this.#options;
    let bytes = 0;
    for (const range of watched.ranges) {
      const [row] = await store.scan(family, { ...range, limit: 1 });
      if (row === undefined) bytes += await store.approximateBytes(family, range);
      else {
        watched.ranges = watched.ranges.filter((other) => other !== range);
        // It may be a gap that has got rows, joined with a range that is still garbage. The next round finds that again.
        watched.isSearched = false;
        watched.mayHaveNewGarbage = true;
      }
    }
    return bytes;
  }

  /** Estimates the share of rows that were deleted one by one, from RocksDB's counts. It takes all rows to be equally large. */
  async #deletedRowShare(family: Family): Promise<number> {
    const inFiles = await this.#fileTotals(family);
    const inMemory = Number(await this.#options.property(family, "rocksdb.num-deletes-active-mem-table"));
    // In a file, a range deletion counts as a deletion, and a deletion as an entry.
    const deleted = inFiles("# deletions") - inFiles("# range deletions") + inMemory;
    const rows = inFiles("# entries") - inFiles("# deletions");
    return Math.min(1, deleted / Math.max(1, rows));
  }

  /** Resolves to a lookup of the sums that RocksDB keeps over the family's table files. */
  async #fileTotals(family: Family): Promise<(name: string) => number> {
    const text = (await this.#options.property(family, "rocksdb.aggregated-table-properties")) ?? "";
    return (name) => Number(new RegExp(`${name}=(\\d+)`).exec(text)?.[1] ?? 0);
  }
}

/** Joins the range with those that it touches. */
function addRange(watched: Watched, { gte, lt }: Keys): void {
  const apart: Keys[] = [];
  for (const other of watched.ranges) {
    if (compareBytes(other.lt, gte) < 0 || compareBytes(lt, other.gte) < 0) {
      apart.push(other);
      continue;
    }
    if (compareBytes(other.gte, gte) < 0) gte = other.gte;
    if (compareBytes(other.lt, lt) > 0) lt = other.lt;
  }
  watched.ranges = [...apart, { gte, lt }].slice(-RANGES_MAX);
}
