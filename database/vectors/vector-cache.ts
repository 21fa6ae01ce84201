/** The groups that a node has in memory. It passes the store's writes to them (V4), and keeps them within `vectorMemory` (V10). */
import { BoundedMap } from "../../core/bounded-map.js";
import { bytesToMapKey, compareBytes, prefixEnd } from "../../core/bytes.js";
import type { Clock } from "../../core/clock.js";
import { shortHasher } from "../../core/crypto/short-hash.js";
import type { RandomBytes } from "../../core/random.js";
import { reached } from "../../core/reached.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import { groupOfVectorKey } from "../records/derived-key.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { CodeMemory, PAGE_BYTES } from "./code-memory.js";
import { GroupRows, type GroupSource } from "./group-rows.js";
import { Group, type GroupContext } from "./group.js";
import { MemoryShares } from "./memory-shares.js";

/** Any search can evict a group this long after its last search. One that did not fit is retried after the same delay. */
const IDLE_MS = 60_000;
/** How many groups that did not fit are remembered. */
const REMEMBERED_GROUPS_MAX = 4_096;
/** No group is loaded ahead of a search once this part of the memory is used. */
const PRELOAD_PART = 0.9;
/** Loads stop at this fraction of the limit, which leaves room for loaded groups to grow. */
const LOAD_PART = 0.97;

export interface VectorCacheOptions {
  /** The setting `vectorMemory`. */
  readonly budgetBytes: number;
  readonly tables: TableLookup;
  readonly clock: Clock;
  readonly randomBytes: RandomBytes;
  /** Returns the partition's column family. */
  readonly familyOf: (partition: number) => number;
  /** Called once if this machine cannot hold or scan codes. All searches then read rows. */
  readonly onUnusable: (error: unknown) => void;
}

export class VectorCache {
  /** Counts since the node started. */
  readonly counters = { loads: 0, rowScans: 0, exactSearches: 0 };
  readonly rows: GroupRows;
  /** The groups that the loader must look at: those that are new, or were written to since its last look. */
  readonly due = new Set<Group>();
  /** How many groups of indexes without a `HASH` attribute were dropped. The loader may have to add them again. */
  wholeIndexDrops = 0;
  usedBytes = 0;
  readonly #options: VectorCacheOptions;
  readonly #groups = new Map<string, Group>();
  /** The groups that were never searched, and the others in the order of their last search. */
  readonly #unsearched = new Set<Group>();
  readonly #searched = new Set<Group>();
  readonly #shares = new MemoryShares();
  /** The names of groups that did not fit or were evicted, with the time from which a search may load them again. */
  readonly #loadableAtMs = new BoundedMap<string, number>(REMEMBERED_GROUPS_MAX);
  #limitBytes: number;
  #context: GroupContext | undefined;
  #rowScanMs = -Infinity;

  constructor(options: VectorCacheOptions) {
    this.#options = options;
    // One page holds the query.
    this.#limitBytes = options.budgetBytes - PAGE_BYTES;
    this.rows = new GroupRows(options.tables);
  }

  groups(): Group[] {
    return [...this.#groups.values()];
  }

  /** Whether a search recently had to read rows, because their group did not fit. */
  get isTooSmall(): boolean {
    return this.#options.clock.monotonicMs() < this.#rowScanMs + 10 * IDLE_MS;
  }

  /** Whether groups may be added ahead of searches. */
  get hasSpareMemory(): boolean {
    return this.usedBytes < PRELOAD_PART * this.#limitBytes;
  }

  /** Returns the group for a search, which may still have to load it. Returns undefined if it does not fit. */
  forSearch(source: GroupSource): Group | undefined {
    const nowMs = this.#options.clock.monotonicMs();
    const name = this.#nameOf(source);
    const group =
      this.#existing(name, source) ??
      ((this.#loadableAtMs.get(name) ?? nowMs) <= nowMs ? this.#add(name, source) : undefined);
    if (group !== undefined && this.#markSearched(group, source.slice.principal, nowMs)) return group;
    this.#rowScanMs = nowMs;
    this.counters.rowScans++;
    return undefined;
  }

  /** Adds a group ahead of any search, if there is spare memory (V11). */
  preload(source: GroupSource): void {
    if (!this.hasSpareMemory) return;
    const name = this.#nameOf(source);
    if (this.#existing(name, source) !== undefined || this.#loadableAtMs.has(name)) return;
    const group = this.#add(name, source);
    if (group !== undefined) this.#reserve(group, 0);
  }

  /** Replaces the group if it needs a new center (V3). */
  checkCenter(group: Group, source: GroupSource): void {
    const sample = group.sampleIfOffCenter();
    if (sample === undefined) return;
    this.drop(group);
    const next = this.#add(group.name, source)!;
    next.centerOn(sample);
    if (group.principal !== undefined)
      this.#markSearched(next, group.principal, this.#options.clock.monotonicMs());
    else this.#reserve(next, 0);
  }

  /** Call this with every write of the store, once it is readable and before the writer resumes. */
  written(mutations: readonly (Effect & { readonly family: number })[]): void {
    if (this.#groups.size === 0) return;
    for (const { family, key, value, end } of mutations) {
      if (value === undefined && end !== undefined) this.#dropRange(family, key, end);
      else if (key[0] === RecordKind.globalIndex) this.#noteChange(family, key);
    }
  }

  drop(group: Group): void {
    if (group.isDropped) return;
    this.#groups.delete(group.name);
    this.#searched.delete(group);
    this.#unsearched.delete(group);
    this.#shares.remove(group);
    this.due.delete(group);
    if (group.index.partition.length === 0) this.wholeIndexDrops++;
    this.usedBytes -= group.countedBytes;
    group.drop();
  }

  #noteChange(family: number, rowKey: Uint8Array): void {
    const group = this.#groups.get(nameOf(family, groupOfVectorKey(rowKey)));
    if (group === undefined) return;
    this.due.add(group);
    group.noteChange(rowKey);
  }

  /** Returns false if the group does not fit. */
  #markSearched(group: Group, principal: string, nowMs: number): boolean {
    group.searchedMs = nowMs;
    this.#unsearched.delete(group);
    this.#searched.delete(group);
    this.#searched.add(group);
    this.#shares.assign(group, principal);
    return this.#reserve(group, 0);
  }

  #dropRange(family: number, gte: Uint8Array, lt: Uint8Array): void {
    if (gte[0]! > RecordKind.globalIndex || lt[0]! < RecordKind.globalIndex) return;
    for (const group of this.#groups.values()) {
      if (this.#options.familyOf(group.range.partition) !== family) continue;
      if (compareBytes(group.prefix, lt) < 0 && compareBytes(gte, prefixEnd(group.prefix)!) < 0)
        this.drop(group);
    }
  }

  #nameOf({ view, prefix }: GroupSource): string {
    return nameOf(this.#options.familyOf(view.range.partition), prefix);
  }

  #existing(name: string, { view }: GroupSource): Group | undefined {
    const group = this.#groups.get(name);
    if (group === undefined || group.range.depth === view.range.depth) return group;
    reached("a split drops a group of vectors");
    this.drop(group);
    return undefined;
  }

  #add(name: string, source: GroupSource): Group | undefined {
    if (this.#limitBytes <= 0) return undefined;
    this.#context ??= this.#createContext();
    if (this.#context === undefined) return undefined;
    const group = new Group(name, source, this.#context);
    this.#groups.set(name, group);
    this.#unsearched.add(group);
    this.due.add(group);
    this.#loadableAtMs.delete(name);
    this.counters.loads++;
    return group;
  }

  /** A node without vector indexes never calls this, and so reserves no memory. */
  #createContext(): GroupContext | undefined {
    const { budgetBytes, randomBytes, onUnusable } = this.#options;
    let memory: CodeMemory;
    try {
      memory = new CodeMemory(budgetBytes);
    } catch (error) {
      this.#limitBytes = 0;
      onUnusable(error);
      return undefined;
    }
    return {
      memory,
      rows: this.rows,
      hashOf: shortHasher(randomBytes),
      reserve: (group, bytes) => this.#reserve(group, bytes),
    };
  }

  #reserve(group: Group, moreBytes: number): boolean {
    if (group.isDropped) return false;
    const grownBytes = group.bytes - group.countedBytes;
    this.usedBytes += grownBytes;
    group.countedBytes += grownBytes;
    this.#shares.resize(group, grownBytes);
    const limitBytes = this.#limitBytes * (group.isLoading ? LOAD_PART : 1);
    while (this.usedBytes + moreBytes > limitBytes) {
      const nowMs = this.#options.clock.monotonicMs();
      const isIdle = ({ searchedMs }: Group): boolean => searchedMs + IDLE_MS <= nowMs;
      const [oldest] = this.#unsearched.size > 0 ? this.#unsearched : this.#searched;
      let evicted = group;
      if (!isIdle(group))
        evicted = isIdle(oldest!) ? oldest! : (this.#shares.toEvictFor(group, moreBytes) ?? group);
      this.#loadableAtMs.set(evicted.name, isIdle(evicted) ? nowMs : nowMs + IDLE_MS);
      this.drop(evicted);
      if (evicted === group) return false;
    }
    return true;
  }
}

function nameOf(family: number, prefix: Uint8Array): string {
  return `${family} ${bytesToMapKey(prefix)}`;
}
