/**
 * Keeps the codes of one group in sync with its rows (V4). A write only marks its key as changed. One batch at a time, the group
 * first loads all rows, and then reads the changed ones again, so an older row never replaces a newer one.
 */
import { bytesToMapKey } from "../../core/bytes.js";
import { reached } from "../../core/reached.js";
import type { PartitionRange } from "../../replication/machine.js";
import { isForeign } from "../replica/own-rows.js";
import { filtersOf, type VectorIndex } from "../tables/derived-data.js";
import { CodeTable, type CodeTableOptions, type Entry } from "./code-table.js";
import { encodeFilterValues } from "./filter.js";
import { BATCH_ROWS, type GroupRow, type GroupRows, type GroupSource } from "./group-rows.js";
import { isOffCenter, Quantizer } from "./quantizer.js";

/** Estimates of the heap that a group and a changed key take, apart from the bytes of keys and of the center. */
const GROUP_BYTES = 2_048;
const CHANGE_BYTES = 64;

/** What the groups of a node share. */
export interface GroupContext extends Pick<CodeTableOptions, "memory" | "hashOf"> {
  readonly rows: GroupRows;
  /** Counts the group's current size, and makes room for `moreBytes`. If there is none, drops the group and returns false. */
  reserve(group: Group, moreBytes: number): boolean;
}

export class Group {
  readonly name: string;
  readonly index: VectorIndex;
  readonly prefix: Uint8Array;
  readonly range: PartitionRange;
  /** Undefined until the group has had a row. */
  codes: CodeTable | undefined;
  /** The bytes included in the cache's `usedBytes`. */
  countedBytes = 0;
  /** The monotonic time of the last search. */
  searchedMs = -Infinity;
  /** Who made the last search. */
  principal: string | undefined;
  isDropped = false;
  /** Changes are numbered from 1. */
  lastChange = 0;
  readonly #context: GroupContext;
  /** The key at which loading resumes. Undefined once it is complete. */
  #loadFrom: Uint8Array | undefined;
  /** The keys of changed rows, each with the number of its oldest change that the codes may lack. The lowest comes first. */
  readonly #changed = new Map<string, number>();
  /** The oldest changes, which were taken from `#changed` to be read. A further write adds its key there again. */
  #batch: (readonly [name: string, change: number])[] = [];
  #changedBytes = 0;
  /** The first rows may be unlike the others, so the center is also checked right after the load. */
  #centerCheckedAt = -Infinity;
  #advancing: Promise<number> | undefined;

  constructor(name: string, { view, index, prefix }: GroupSource, context: GroupContext) {
    this.name = name;
    this.#loadFrom = this.prefix = new Uint8Array(prefix);
    this.range = view.range;
    this.index = index;
    this.#context = context;
  }

  get bytes(): number {
    const fixed = GROUP_BYTES + 2 * this.prefix.length + 4 * this.index.vector.dimensions;
    return fixed + this.#changedBytes + (this.codes?.bytes ?? 0);
  }

  get isLoading(): boolean {
    return this.#loadFrom !== undefined && !this.isDropped;
  }

  /** Whether `advance` must run before the codes reflect all changes up to this number. */
  isBehind(change: number): boolean {
    const oldest = this.#batch[0]?.[1] ?? this.#changed.values().next().value ?? Infinity;
    return !this.isDropped && (this.isLoading || oldest <= change);
  }

  /** Call this when a write of the row has become readable. */
  noteChange(rowKey: Uint8Array): void {
    if (isForeign(rowKey, this.range)) return;
    if (this.isLoading) reached("a vector changes while its group is loaded");
    const name = bytesToMapKey(rowKey);
    this.lastChange++;
    if (this.#changed.has(name)) return;
    this.#changed.set(name, this.lastChange);
    this.#changedBytes += CHANGE_BYTES + name.length;
    this.#context.reserve(this, 0);
  }

  /**
   * Processes one batch, or joins the one under way, and resolves to the bytes of its rows. Rejects like `GroupRows`, and the next
   * call then repeats the batch.
   */
  advance(source: GroupSource): Promise<number> {
    return (this.#advancing ??= this.#advance(source).finally(() => (this.#advancing = undefined)));
  }

  /** Checks whether the vectors have drifted from the center. If so, returns sample keys to compute a new one from (V3). */
  sampleIfOffCenter(): readonly string[] | undefined {
    const { codes, lastChange } = this;
    if (codes === undefined || codes.count < BATCH_ROWS || this.isDropped) return undefined;
    if (lastChange - this.#centerCheckedAt < codes.count / 4) return undefined;
    this.#centerCheckedAt = lastChange;
    const sample = codes.sample(BATCH_ROWS);
    if (!isOffCenter(sample.map(({ floats }) => floats))) return undefined;
    return sample.map(({ key }) => bytesToMapKey(this.prefix) + bytesToMapKey(key));
  }

  /** Makes a new group read these rows first, so that they determine its center. */
  centerOn(sample: readonly string[]): void {
    this.#batch = sample.map((name) => [name, 0]);
    this.#centerCheckedAt = 0;
  }

  drop(): void {
    this.isDropped = true;
    this.codes?.free();
    this.#changed.clear();
  }

  async #advance(source: GroupSource): Promise<number> {
    const { rows } = this.#context;
    const { slice } = source;
    const filters = filtersOf(this.index);
    const entries: Entry[] = [];
    const add = ({ key, floats, item, rowBytes }: GroupRow): void =>
      void entries.push({ key, floats, rowBytes, filterValues: encodeFilterValues(filters, item) });
    if (this.#loadFrom !== undefined && this.#batch.length === 0) {
      const next = await rows.scan(source, this.#loadFrom, add);
      await slice.run(() => this.#apply(entries, []));
      this.#loadFrom = next;
    } else {
      const gone = await rows.get(source, this.#fillBatch(), add);
      await slice.run(() => this.#apply(entries, gone));
      this.#batch = [];
    }
    return entries.reduce((sum, { rowBytes }) => sum + rowBytes, 0);
  }

  /** Returns the keys of the batch. */
  #fillBatch(): Uint8Array[] {
    for (const [name, change] of this.#changed) {
      if (this.#batch.length === BATCH_ROWS) break;
      this.#batch.push([name, change]);
      this.#changed.delete(name);
      this.#changedBytes -= CHANGE_BYTES + name.length;
    }
    return this.#batch.map(([name]) => Buffer.from(name, "latin1"));
  }

  #apply(entries: readonly Entry[], gone: readonly Uint8Array[]): void {
    if (this.isDropped) return;
    if (this.codes === undefined && entries.length > 0) {
      const { distance, dimensions } = this.index.vector;
      const quantizer = new Quantizer(
        distance,
        entries.map(({ floats }) => floats),
      );
      this.codes = new CodeTable({ ...this.#context, dimensions, quantizer });
    }
    const { codes } = this;
    const hasRoom = (): boolean => this.#context.reserve(this, codes?.growthBytesMax ?? 0);
    for (const key of gone) if (hasRoom()) codes?.delete(key.subarray(this.prefix.length));
    for (const entry of entries) if (hasRoom()) codes!.set(entry);
    this.#context.reserve(this, 0);
  }
}
