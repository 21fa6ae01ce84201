/**
 * A simulated disk that survives restarts and loses unsynced writes in a power cut. It can be slow, full or broken, and
 * its bits can flip. `open` returns a store for one run of the node's process.
 */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { MemoryStore } from "../../support/memory-store.js";
import {
  type Family,
  type Mutation,
  type Range,
  type Row,
  type Snapshot,
  type Store,
  type Sync,
  familyOf,
  type Families,
} from "../../../storage/store.js";
import type { Replay } from "../../../storage/journal/journal.js";
import type { SimulatedClock } from "./clock.js";
import { replayAfter, type JournalDamage } from "./journal-damage.js";
import { FlippedBits, type FlipKind } from "./flipped-bits.js";

export interface DiskOptions {
  /** Id of the node that owns the disk. */
  readonly owner: string;
  /** Record of bit flips, shared by all disks. Defaults to an empty one. */
  readonly flips?: FlippedBits;
  readonly partitionCount: number;
  /** Minimum and maximum sync latency, in milliseconds. */
  readonly syncMs: readonly [number, number];
  /** If true, writes may become visible late, and reads may return late with the data from when they were issued. */
  readonly lateness: boolean;
}

/** Called after every write, in order. The write is already visible to `rowsNow`. */
export type OnWritten = (disk: SimulatedDisk, mutations: readonly Mutation[]) => void;

export class SimulatedDisk {
  readonly #options: DiskOptions;
  readonly #random: Random;
  readonly #onWritten: OnWritten;
  readonly #flips: FlippedBits;
  #memory: MemoryStore;
  #clock: SimulatedClock | undefined;
  #onFailure: ((cause: unknown) => void) | undefined;
  /** Called once, at the next write. */
  onNextWrite: (() => void) | undefined;
  /** Multiplier for sync latency. */
  slowness = 1;
  /** Extra read latency. `readMs` applies before the data is read, and `lateMs` after. */
  readMs = 0;
  lateMs = 0;
  /** Extra latency for all writes, synced or not. */
  writeMs = 0;
  /** If true, every write fails. */
  full = false;
  /** Makes only the next sync fail. */
  syncFails = false;
  /** The families that have been compacted. */
  readonly compacted = new Set<Family>();

  constructor(options: DiskOptions, random: Random, onWritten: OnWritten = () => undefined) {
    this.#options = options;
    this.#random = random;
    this.#onWritten = onWritten;
    this.#flips = options.flips ?? new FlippedBits();
    this.#memory = new MemoryStore(this.#memoryOptions());
  }

  get nodeFamily(): Family {
    return this.#memory.nodeFamily;
  }

  /** Returns the current rows synchronously, for checkers. */
  rowsNow(family: Family, range: Range): Row[] {
    return this.#memory.rowsNow(family, range);
  }

  /** Like `rowsNow`, but without copies. The caller must not change the rows. */
  storedRows(family: Family, range: Range): Row[] {
    return this.#memory.storedRows(family, range);
  }

  /** Returns the value that the row would have after a power cut, for checkers. */
  syncedValue(partition: number, key: Uint8Array): Uint8Array | undefined {
    return this.#memory.syncedValue(familyOf(this, partition), key);
  }

  rowsOfKind(partition: number, kind: number, limit = Infinity): Row[] {
    return this.rowsNow(familyOf(this, partition), {
      gte: Uint8Array.of(kind),
      lt: Uint8Array.of(kind + 1),
      limit,
    });
  }

  /** Like `rowsNow`, but with bit flips undone. The caller must not change the rows. */
  rowsWritten(family: Family, range: Range): Row[] {
    const rows = this.#memory.storedRows(family, range);
    return rows.map((row) => ({ key: row.key, value: this.#flips.originalOf(family, row) }));
  }

  /** Returns the rows in the range that have a flipped bit. */
  flippedRows(family: Family, range: Range): Row[] {
    return this.#memory.rowsNow(family, range).filter((row) => this.#flips.isFlipped(family, row));
  }

  /** Flips a bit in one of this disk's rows. `position`, in [0, 1), selects the bit. */
  flip(family: Family, row: Row, options: { kind: FlipKind; position: number }): void {
    const value = this.#flips.flip(this.#options.owner, family, row, options);
    this.#memory.replaceStored(family, { key: row.key, value });
  }

  /** Restores the original value of every corrupted row in the family. */
  unflip(family: Family): void {
    const all = { gte: Uint8Array.of(0), lt: Uint8Array.of(0xff), limit: Infinity };
    for (const row of this.flippedRows(family, all))
      this.#memory.replaceStored(family, { key: row.key, value: this.#flips.originalOf(family, row) });
  }

  /** `onFailure` is called if a write fails. */
  open(
    clock: SimulatedClock,
    onFailure?: (cause: unknown) => void,
    families: Families = this.#options,
  ): Store {
    if (this.#memory.isClosed) this.#memory = this.#memory.reopen();
    this.#memory.addFamilies(families.partitionCount);
    this.#clock = clock;
    this.#onFailure = onFailure;
    return new SimulatedStore(this.#memory, {
      late: () => this.#lateReply(clock),
      gather: this.#options.lateness ? () => this.#gather(clock) : undefined,
      written: (mutations) => {
        if (clock.stopped) return;
        this.onNextWrite?.();
        this.onNextWrite = undefined;
        this.#onWritten(this, mutations);
      },
      compacted: (family) => this.compacted.add(family),
      verify: (family, rows) => this.#verify(family, rows),
    });
  }

  /**
   * Simulates a process crash. With `powerCut`, unsynced writes are lost, though the oldest ones often survive. Without
   * it, they all survive. A real `kill -9` can have either effect, because the store buffers unsynced writes in memory
   * for up to a second.
   */
  crash({ powerCut }: { readonly powerCut: boolean }): void {
    const unsynced = this.#memory.unsyncedWrites;
    const some = this.#random.next() < 0.5 ? nextInteger(this.#random, unsynced + 1) : 0;
    const survivors = powerCut ? some : unsynced;
    this.#clock = undefined;
    this.#memory = this.#memory.crash(survivors, this.#memoryOptions());
  }

  /**
   * Damages the journal and returns what the next open would report. The caller must call `crash` immediately
   * afterward.
   */
  damageJournal(damage: JournalDamage): Omit<Replay, "writes"> {
    const syncs = this.#memory.losableSyncs;
    const { writes, ...report } = replayAfter(syncs === 0 ? "tornWrite" : damage, syncs, this.#random);
    this.#memory.loseSyncs(syncs - writes.length);
    this.#memory = this.#memory.crash(0, this.#memoryOptions());
    return report;
  }

  /** Returns a copy of the disk's contents. The disk must not be open. */
  copy(): MemoryStore {
    return this.#memory.copy();
  }

  /** Restores the contents from a copy. */
  restore(copy: MemoryStore): void {
    this.#memory = copy.copy(this.#memoryOptions());
  }

  /** Replaces all rows of a family. The disk must not be open. */
  replaceFamily(family: Family, rows: readonly Row[]): void {
    this.#memory.replaceFamily(family, rows);
  }

  clear(): void {
    this.#memory = new MemoryStore(this.#memoryOptions());
  }

  /** Simulates the database's checksum verification on reads. */
  #verify(family: Family, rows: readonly Row[]): void {
    if (rows.some((row) => this.#flips.isNoticed(this.#options.owner, family, row)))
      throw new Error("block checksum mismatch");
  }

  #memoryOptions(): ConstructorParameters<typeof MemoryStore>[0] {
    return {
      partitionCount: this.#options.partitionCount,
      onWrite: ({ durable }) => this.#onWrite(durable),
      onFailure: (cause) => this.#onFailure?.(cause),
      onRead: () => this.#sleep(this.readMs + nextBetween(this.#random, 0.01, 0.3)),
    };
  }

  async #onWrite(durable: boolean): Promise<void> {
    const { full } = this;
    const fails = durable && this.syncFails;
    if (fails) this.syncFails = false;
    const [low, high] = this.#options.syncMs;
    const delayMs = durable
      ? nextBetween(this.#random, low, high) * this.slowness
      : nextBetween(this.#random, 0.01, 0.2);
    // By default, do not delay unsynced writes. The real store resolves them in a microtask, unless RocksDB is falling
    // behind (ADR 0011).
    if (durable || this.#options.lateness || this.writeMs > 0) await this.#sleep(delayMs + this.writeMs);
    if (full) throw new Error("no space left on device");
    if (fails) throw new Error("fdatasync: input/output error");
  }

  async #lateReply(clock: SimulatedClock): Promise<void> {
    const late = this.#options.lateness && this.#random.next() < 0.05 ? nextBetween(this.#random, 0, 30) : 0;
    if (this.lateMs + late > 0) await clock.sleep(this.lateMs + late);
  }

  /** Simulates the real store's write batching. A write is not visible until its batch is applied. */
  #gather(clock: SimulatedClock): Promise<void> {
    return clock.sleep(nextBetween(this.#random, 0, this.#random.next() < 0.05 ? 20 : 0.5));
  }

  #sleep(delayMs: number): Promise<void> {
    if (this.#clock === undefined) throw new Error("the disk is used by nobody");
    return this.#clock.sleep(delayMs);
  }
}

interface StoreHooks {
  readonly late: () => Promise<void>;
  /** Delay before a write is applied. If undefined, writes are applied immediately. */
  readonly gather: (() => Promise<void>) | undefined;
  readonly written: (mutations: readonly Mutation[]) => void;
  readonly compacted: (family: Family) => void;
  /** Throws RocksDB's checksum error if a row is detectably corrupt. */
  readonly verify: (family: Family, rows: readonly Row[]) => void;
}

/** The store used by one run of a node's process. */
class SimulatedStore implements Store {
  readonly #memory: MemoryStore;
  readonly #hooks: StoreHooks;
  #lastTurn: Promise<void> = Promise.resolve();

  constructor(memory: MemoryStore, hooks: StoreHooks) {
    this.#memory = memory;
    this.#hooks = hooks;
  }

  get partitionCount(): number {
    return this.#memory.partitionCount;
  }

  get nodeFamily(): Family {
    return this.#memory.nodeFamily;
  }

  get systemFamily(): Family {
    return this.#memory.systemFamily;
  }

  get writeCount(): number {
    return this.#memory.writeCount;
  }

  get(family: Family, key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#one(family, key, this.#memory.get(family, key));
  }

  getMany(family: Family, keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    return this.#many(family, keys, this.#memory.getMany(family, keys));
  }

  scan(family: Family, range: Range): Promise<Row[]> {
    return this.#rows(family, this.#memory.scan(family, range));
  }

  async write(mutations: readonly Mutation[], options: { readonly sync: Sync }): Promise<void> {
    const { gather } = this.#hooks;
    if (gather === undefined) return this.#apply(mutations, options);
    // Apply writes in call order, regardless of their batching delays.
    const gathered = gather();
    const turn = this.#lastTurn.then(() => gathered);
    this.#lastTurn = turn;
    await turn;
    return this.#apply(mutations, options);
  }

  #apply(mutations: readonly Mutation[], options: { readonly sync: Sync }): Promise<void> {
    const written = this.#memory.write(mutations, options);
    this.#hooks.written(mutations);
    return written;
  }

  snapshot(): Snapshot {
    const snapshot = this.#memory.snapshot();
    return {
      get: (family, key) => this.#one(family, key, snapshot.get(family, key)),
      getMany: (family, keys) => this.#many(family, keys, snapshot.getMany(family, keys)),
      scan: (family, range) => this.#rows(family, snapshot.scan(family, range)),
      close: () => snapshot.close(),
    };
  }

  approximateBytes(family: Family, range: { gte: Uint8Array; lt: Uint8Array }): Promise<number> {
    return this.#memory.approximateBytes(family, range);
  }

  compact(family: Family): Promise<void> {
    this.#hooks.compacted(family);
    return this.#hooks.late();
  }

  /** Like the real store, it finishes pending writes first. */
  async close(): Promise<void> {
    await this.#lastTurn;
    await this.#memory.close();
  }

  async #one(
    family: Family,
    key: Uint8Array,
    found: Promise<Uint8Array | undefined>,
  ): Promise<Uint8Array | undefined> {
    const [value] = await this.#many(
      family,
      [key],
      found.then((one) => [one]),
    );
    return value;
  }

  async #many(
    family: Family,
    keys: readonly Uint8Array[],
    found: Promise<(Uint8Array | undefined)[]>,
  ): Promise<(Uint8Array | undefined)[]> {
    const values = await found;
    const rows: Row[] = [];
    for (const [i, value] of values.entries()) if (value !== undefined) rows.push({ key: keys[i]!, value });
    await this.#rows(family, Promise.resolve(rows));
    return values;
  }

  async #rows(family: Family, found: Promise<Row[]>): Promise<Row[]> {
    const rows = await found;
    await this.#hooks.late();
    this.#hooks.verify(family, rows);
    return rows;
  }
}
