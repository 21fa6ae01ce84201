/**
 * An in-memory store for tests and the simulator. It models the one disk property that matters to a protocol, which is
 * that a crash can lose unsynced writes.
 *
 * Writes are applied immediately, and the store keeps undo records until a sync covers them. `crash()` undoes the
 * unsynced writes, newest first, and returns a new store with the remaining data. The store has no notion of time. A
 * simulator can delay or fail operations through `onWrite` and `onRead`.
 */
import { createRequire } from "node:module";
import type sortedBtree from "sorted-btree";
import { compareBytes } from "../../core/bytes.js";
import { StoreClosedError, StoreFailedError } from "../../storage/errors.js";
import {
  mutationBytes,
  type Durability,
  type Family,
  type Mutation,
  type Range,
  type Row,
  type Snapshot,
  type Store,
  type Sync,
  OTHER_FAMILIES,
} from "../../storage/store.js";

export interface MemoryStoreOptions {
  /** The founding count. `addFamilies` makes room for more. */
  readonly partitionCount: number;
  /** Durability of `group` writes. Defaults to `fsync`. */
  readonly durability?: Durability;
  /**
   * Called for every write, in order. The write does not resolve until the returned promise does. If `durable` is set,
   * that write and all earlier ones then survive a crash. A rejection fails the store permanently. By default there is
   * no delay.
   */
  readonly onWrite?: (write: { readonly durable: boolean; readonly bytes: number }) => Promise<void>;
  /** Called for every read. The value is looked up when the returned promise resolves. By default there is no delay. */
  readonly onRead?: () => Promise<void>;
  /** Called once if the store fails. */
  readonly onFailure?: (cause: unknown) => void;
}

// Load this CommonJS package with `require`, because Node.js and vitest disagree about its default export.
const { default: BTree } = createRequire(import.meta.url)("sorted-btree") as typeof sortedBtree;

const LOSABLE_SYNCS_MAX = 4;

/** The rows of one family. `clone()` is copy-on-write, so snapshots are cheap. */
type Rows = sortedBtree.default<Uint8Array, Uint8Array>;

/** The value that a write replaced, kept so that the write can be undone. */
interface Undo {
  readonly family: Family;
  readonly key: Uint8Array;
  readonly previous: Uint8Array | undefined;
}

export class MemoryStore implements Store {
  readonly nodeFamily: Family;
  readonly systemFamily: Family;

  readonly #options: MemoryStoreOptions;
  readonly #families: Rows[];
  /** Undo records for each unsynced write, oldest first. */
  #unsynced: Undo[][] = [];
  /** Undo records for the writes of the last few syncs, grouped by sync. */
  readonly #lastSyncs: Undo[][][] = [];
  /** Number of synced writes. Invariant: `#unsynced[0]` undoes write number `#syncedCount`. */
  #syncedCount = 0;
  /** The latest non-durable write and the latest durable write. Writes of each kind resolve in order. */
  #lastVisible: Promise<void> = Promise.resolve();
  #lastDurable: Promise<void> = Promise.resolve();
  #writeCount = 0;
  #failure: StoreFailedError | undefined;
  #state: "open" | "closed" | "crashed" = "open";

  constructor(options: MemoryStoreOptions, families?: Rows[]) {
    this.#options = options;
    this.nodeFamily = options.partitionCount;
    this.systemFamily = options.partitionCount + 1;
    this.#families = families ?? Array.from({ length: options.partitionCount + OTHER_FAMILIES }, emptyRows);
  }

  get partitionCount(): number {
    return this.#families.length - OTHER_FAMILIES;
  }

  get isClosed(): boolean {
    return this.#state === "closed";
  }

  get writeCount(): number {
    return this.#writeCount;
  }

  /** Number of writes that a crash could still lose. */
  get unsyncedWrites(): number {
    return this.#unsynced.length;
  }

  /** How many of the latest syncs `loseSyncs` can undo. */
  get losableSyncs(): number {
    return this.#lastSyncs.length;
  }

  /** Simulates a disk fault by marking the writes of the last `count` syncs as unsynced, so that a crash loses them. */
  loseSyncs(count: number): void {
    const writes = this.#lastSyncs.splice(this.#lastSyncs.length - count).flat();
    this.#unsynced.unshift(...writes);
    this.#syncedCount -= writes.length;
  }

  async get(family: Family, key: Uint8Array): Promise<Uint8Array | undefined> {
    await this.#beforeRead();
    return copyValue(this.#families[family]!.get(key));
  }

  async getMany(family: Family, keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    await this.#beforeRead();
    return keys.map((key) => copyValue(this.#families[family]!.get(key)));
  }

  async scan(family: Family, range: Range): Promise<Row[]> {
    await this.#beforeRead();
    return copyRows(rowsIn(this.#families[family]!, range));
  }

  write(mutations: readonly Mutation[], { sync }: { readonly sync: Sync }): Promise<void> {
    if (this.#state === "crashed") return never();
    const refusal = this.#refusal();
    if (refusal !== undefined) return Promise.reject(refusal);
    this.#writeCount++;
    const writeNumber = this.#syncedCount + this.#unsynced.push(this.#apply(mutations)) - 1;
    const bytes = mutationBytes(mutations);
    const durable =
      sync === "always" || (sync === "group" && (this.#options.durability ?? "fsync") === "fsync");
    const hook = this.#options.onWrite?.({ durable, bytes });
    const earlier = durable ? [this.#lastVisible, this.#lastDurable] : [this.#lastVisible];
    const settled = this.#settle(hook, earlier, durable ? writeNumber : undefined);
    const handled = settled.catch(() => undefined); // only used for ordering; the caller gets the rejection
    if (durable) this.#lastDurable = handled;
    else this.#lastVisible = handled;
    return settled;
  }

  /** Returns a range's current rows synchronously, bypassing `onRead`. Meant for checkers. */
  rowsNow(family: Family, range: Range): Row[] {
    return copyRows(this.storedRows(family, range));
  }

  /** Like `rowsNow`, but returns the store's own arrays, which the caller must not change. */
  storedRows(family: Family, range: Range): Row[] {
    return rowsIn(this.#families[family] ?? emptyRows(), range);
  }

  /** Returns the value that the row would have after a power cut. Meant for checkers. */
  syncedValue(family: Family, key: Uint8Array): Uint8Array | undefined {
    const undo = this.#unsynced
      .flat()
      .find((one) => one.family === family && compareBytes(one.key, key) === 0);
    return undo === undefined ? this.#families[family]!.get(key) : undo.previous;
  }

  /** Simulates disk corruption by overwriting a row directly. */
  replaceStored(family: Family, { key, value }: Row): void {
    this.#families[family]!.set(copyOf(key), copyOf(value));
  }

  /** Replaces all rows of a family directly, bypassing the write path. */
  replaceFamily(family: Family, rows: readonly Row[]): void {
    this.#families[family] = emptyRows();
    for (const row of rows) this.replaceStored(family, row);
  }

  snapshot(): Snapshot {
    return new MemorySnapshot(this.#families.map((family) => family.clone()));
  }

  async approximateBytes(
    family: Family,
    { gte, lt }: { readonly gte: Uint8Array; readonly lt: Uint8Array },
  ): Promise<number> {
    await this.#beforeRead();
    const rows = rowsIn(this.#families[family]!, { gte, lt, limit: Infinity });
    return rows.reduce((bytes, { key, value }) => bytes + key.length + value.length, 0);
  }

  async compact(): Promise<void> {}

  /** Adds families until there are enough for so many partitions. Like RocksDB, it refuses to have fewer. */
  addFamilies(partitionCount: number): void {
    if (partitionCount < this.partitionCount) throw new Error("column families not opened");
    while (this.partitionCount < partitionCount) this.#families.push(emptyRows());
  }

  async close(): Promise<void> {
    if (this.#state === "open") this.#state = "closed";
    await Promise.all([this.#lastVisible, this.#lastDurable]);
    if (this.#failure === undefined) this.#forgetUndo(this.#syncedCount + this.#unsynced.length);
  }

  /** Returns a new store with the same data, as after a restart. This store must be closed. */
  reopen(options: MemoryStoreOptions = this.#options): MemoryStore {
    if (this.#state !== "closed") throw new Error("only a closed store can be reopened");
    return new MemoryStore(options, this.#families);
  }

  /** Returns an independent copy of the store. */
  copy(options: MemoryStoreOptions = this.#options): MemoryStore {
    return new MemoryStore(
      options,
      this.#families.map((family) => family.clone()),
    );
  }

  /**
   * Simulates a power cut. Returns a new store with the synced writes plus the first `survivors` unsynced ones, since a
   * disk may persist some writes but never out of order. The old store acts like a dead process, so its pending and
   * future calls never settle.
   */
  crash(survivors = 0, options: MemoryStoreOptions = this.#options): MemoryStore {
    this.#state = "crashed";
    for (let write = this.#unsynced.length - 1; write >= survivors; write--) {
      for (const { family, key, previous } of this.#unsynced[write]!.reverse()) {
        if (previous === undefined) this.#families[family]!.delete(key);
        else this.#families[family]!.set(key, previous);
      }
    }
    this.#unsynced = [];
    return new MemoryStore(options, this.#families);
  }

  #apply(mutations: readonly Mutation[]): Undo[] {
    const undo: Undo[] = [];
    for (const { family, key, value, end } of mutations) {
      const map = this.#families[family]!;
      if (value !== undefined) {
        const ownKey = copyOf(key);
        undo.push({ family, key: ownKey, previous: map.get(key) });
        map.set(ownKey, copyOf(value));
      } else if (end === undefined) {
        const previous = map.get(key);
        if (map.delete(key)) undo.push({ family, key: copyOf(key), previous });
      } else {
        for (const row of rowsIn(map, { gte: key, lt: end, limit: Infinity })) {
          undo.push({ family, key: row.key, previous: row.value });
          map.delete(row.key);
        }
      }
    }
    return undo;
  }

  /**
   * Waits for the write's hook and for earlier writes, and then marks the write as synced if it is durable.
   * `durableNumber` is the write's sequence number, or undefined if the write need not be durable.
   */
  async #settle(
    hook: Promise<void> | undefined,
    earlier: readonly Promise<void>[],
    durableNumber: number | undefined,
  ): Promise<void> {
    try {
      await hook;
      await Promise.all(earlier);
    } catch (cause) {
      this.#fail(cause);
    }
    if (this.#state === "crashed") return never();
    if (this.#failure !== undefined) throw this.#failure;
    if (durableNumber !== undefined) this.#forgetUndo(durableNumber + 1);
  }

  #forgetUndo(syncedCount: number): void {
    if (syncedCount <= this.#syncedCount) return;
    this.#lastSyncs.push(this.#unsynced.splice(0, syncedCount - this.#syncedCount));
    if (this.#lastSyncs.length > LOSABLE_SYNCS_MAX) this.#lastSyncs.shift();
    this.#syncedCount = syncedCount;
  }

  async #beforeRead(): Promise<void> {
    await this.#options.onRead?.();
    if (this.#state === "crashed") return never();
    const refusal = this.#refusal();
    if (refusal !== undefined) throw refusal;
  }

  #refusal(): Error | undefined {
    return this.#failure ?? (this.#state === "closed" ? new StoreClosedError() : undefined);
  }

  #fail(cause: unknown): void {
    if (this.#failure !== undefined || this.#state === "crashed") return;
    this.#failure = new StoreFailedError(cause);
    this.#options.onFailure?.(cause);
  }
}

class MemorySnapshot implements Snapshot {
  readonly #families: readonly Rows[];

  constructor(families: readonly Rows[]) {
    this.#families = families;
  }

  async get(family: Family, key: Uint8Array): Promise<Uint8Array | undefined> {
    return copyValue(this.#families[family]!.get(key));
  }

  async getMany(family: Family, keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    return keys.map((key) => copyValue(this.#families[family]!.get(key)));
  }

  async scan(family: Family, range: Range): Promise<Row[]> {
    return copyRows(rowsIn(this.#families[family]!, range));
  }

  async close(): Promise<void> {}
}

/**
 * Returns a promise that never settles. Each call creates a new one, because a shared promise would keep all its
 * waiters in memory.
 */
function never(): Promise<never> {
  return new Promise(() => undefined);
}

function emptyRows(): Rows {
  return new BTree<Uint8Array, Uint8Array>(undefined, compareBytes);
}

/** Returns the rows in a range. The keys and values are the tree's own arrays, not copies. */
function rowsIn(tree: Rows, { gte, lt, limit, reverse }: Range): Row[] {
  const rows: Row[] = [];
  if (reverse === true) {
    for (const [key, value] of tree.entriesReversed(lt, undefined, true)) {
      if (rows.length >= limit || compareBytes(key, gte) < 0 || compareBytes(key, lt) >= 0) break;
      rows.push({ key, value });
    }
  } else if (limit > 0) {
    // This is much faster than the tree's iterator.
    tree.forRange(gte, lt, false, (key, value) =>
      rows.push({ key, value }) >= limit ? { break: true } : undefined,
    );
  }
  return rows;
}

function copyRows(rows: readonly Row[]): Row[] {
  return rows.map(({ key, value }) => ({ key: copyOf(key), value: copyOf(value) }));
}

function copyValue(value: Uint8Array | undefined): Uint8Array | undefined {
  return value === undefined ? undefined : copyOf(value);
}

/** Copies the bytes. Avoids `slice`, which shares memory when called on a Buffer. */
function copyOf(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}
