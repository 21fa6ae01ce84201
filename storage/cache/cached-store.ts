/**
 * A store that caches recently used rows in memory. All writes to the underlying store must go through it. Snapshots
 * bypass the cache, so scrubs and transfers read the data on disk.
 */
import type { Family, Mutation, Range, Row, Snapshot, Store, Sync } from "../store.js";
import { MISS, RowCache, type RowCacheOptions } from "./row-cache.js";

export class CachedStore implements Store {
  readonly nodeFamily: Family;
  readonly systemFamily: Family;
  /**
   * Exposed for synchronous reads. If the store fails for any reason other than a failed write, the owner must call
   * `cache.stop()`.
   */
  readonly cache: RowCache;
  /** Lets other caches track writes. Called when a write is readable, before the writer resumes. */
  onWritten: ((mutations: readonly Mutation[]) => void) | undefined;
  /** The mutations of all writes so far. */
  mutationCount = 0;
  readonly #store: Store;

  constructor(store: Store, options: RowCacheOptions) {
    this.nodeFamily = store.nodeFamily;
    this.systemFamily = store.systemFamily;
    this.cache = new RowCache(store.nodeFamily, options);
    this.#store = store;
  }

  get partitionCount(): number {
    return this.#store.partitionCount;
  }

  get writeCount(): number {
    return this.#store.writeCount;
  }

  get(family: Family, key: Uint8Array): Promise<Uint8Array | undefined> {
    const cached = this.cache.get(family, key);
    if (cached !== MISS) return Promise.resolve(cached);
    const asOf = this.cache.visible;
    return this.#store.get(family, key).then((value) => {
      this.cache.keep(family, key, value, asOf);
      return value;
    });
  }

  async getMany(family: Family, keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    const cached = this.cache.getMany(family, keys);
    if (cached !== MISS) return cached;
    const asOf = this.cache.visible;
    const values = await this.#store.getMany(family, keys);
    keys.forEach((key, i) => this.cache.keep(family, key, values[i], asOf));
    return values;
  }

  async scan(family: Family, range: Range): Promise<Row[]> {
    if (range.bypassesCache === true) return this.#store.scan(family, range);
    const cached = this.cache.scan(family, range);
    if (cached !== MISS) return cached;
    const asOf = this.cache.visible;
    const rows = await this.#store.scan(family, range);
    this.cache.keepRange(family, range, rows, asOf);
    return rows;
  }

  write(mutations: readonly Mutation[], options: { readonly sync: Sync }): Promise<void> {
    return this.#followed(this.cache.writing(mutations), mutations, this.#store.write(mutations, options));
  }

  /**
   * Writes rows like `write` with `sync: "none"`, but leaves them out of the cache, where they would displace rows that
   * clients use. The cache forgets all rows of the family (M3), so this is for filling a family that serves no reads.
   */
  fill(family: Family, rows: readonly Row[]): Promise<void> {
    const number = this.cache.writing([{ family, key: Uint8Array.of(0), end: Uint8Array.of(0xff) }]);
    const mutations = rows.map(({ key, value }) => ({ family, key, value }));
    return this.#followed(number, mutations, this.#store.write(mutations, { sync: "none" }));
  }

  #followed(number: number, mutations: readonly Mutation[], written: Promise<void>): Promise<void> {
    this.mutationCount += mutations.length;
    // Attach these handlers first, so that the cache sees the outcome before the caller does.
    written.then(
      () => {
        this.cache.written(number);
        this.onWritten?.(mutations);
      },
      () => this.cache.stop(),
    );
    return written;
  }

  snapshot(): Snapshot {
    return this.#store.snapshot();
  }

  approximateBytes(family: Family, range: Pick<Range, "gte" | "lt">): Promise<number> {
    return this.#store.approximateBytes(family, range);
  }

  compact(family: Family): Promise<void> {
    return this.#store.compact(family);
  }

  close(): Promise<void> {
    this.cache.stop();
    return this.#store.close();
  }
}
