/**
 * Log indexes of the operations of the last minutes, by a 64-bit hash of their ids: about 30 bytes each, in typed arrays
 * that the garbage collector does not trace.
 *
 * A busy partition remembers millions, so the table never moves as a whole: it consists of buckets, each a small hash table
 * by open addressing, and a bucket that is full is split in two. Forgetting raises a floor; entries at or below it are
 * dropped when their bucket is laid out anew.
 *
 * Source: Fagin, Nievergelt, Pippenger, Strong, "Extendible Hashing: A Fast Access Method for Dynamic Files" (1979), §2.
 */
import type { LogIndex } from "../../core/ids.js";

/** Slots of a bucket: powers of two. Laying out the largest one takes well below a millisecond. */
const SLOTS_MIN = 16;
const SLOTS_MAX = 8_192;
/** Above it a bucket is laid out anew: longer probe sequences cost more than memory. */
const FILL_MAX = 0.75;
/** A bucket shrinks when that makes it so many times smaller. */
const SHRINK = 4;
/** The directory has at most 2^12 places; ids that collide on purpose make one bucket grow beyond `SLOTS_MAX` instead. */
const DEPTH_MAX = 12;

/** Slot markers; log indexes are greater. */
const FREE = 0;
const REMOVED = -1;

/** Both halves of an id's hash. One object is used again and again: an allocation per write would cost more than the hash. */
export class IdHash {
  low = 0;
  high = 0;
  #id: string | undefined;

  of(id: string): this {
    // A new operation is looked for and then added.
    if (id === this.#id) return this;
    this.#id = id;
    let low = 0x811c9dc5;
    let high = 0x2f0b4c47;
    for (let i = 0; i < id.length; i++) {
      const unit = id.charCodeAt(i);
      low = Math.imul(low ^ unit, 0x01000193);
      high = Math.imul(high ^ unit, 0x5bd1e995);
      high ^= high >>> 15;
    }
    // The low bits choose the slot and the bucket.
    this.low = (low ^ (low >>> 15)) >>> 0;
    this.high = (high ^ (high >>> 13)) >>> 0;
    return this;
  }
}

class Bucket {
  /** How many low bits of `high` its entries share. */
  readonly depth: number;
  readonly low: Uint32Array;
  readonly high: Uint32Array;
  readonly indexes: Float64Array;
  /** Slots that are not free. */
  used = 0;
  /** Up to this floor, too much of it is remembered for it to shrink. */
  neededTo: LogIndex = -1;

  constructor(depth: number, slots: number) {
    this.depth = depth;
    this.low = new Uint32Array(slots);
    this.high = new Uint32Array(slots);
    this.indexes = new Float64Array(slots);
  }

  /** The slot that holds the hash, or the free one where it belongs. */
  slotOf({ low, high }: IdHash): number {
    const mask = this.indexes.length - 1;
    let slot = low & mask;
    while (this.indexes[slot] !== FREE && (this.low[slot] !== low || this.high[slot] !== high))
      slot = (slot + 1) & mask;
    return slot;
  }

  put(hash: IdHash, index: LogIndex): void {
    const slot = this.slotOf(hash);
    if (this.indexes[slot] === FREE) this.used++;
    this.low[slot] = hash.low;
    this.high[slot] = hash.high;
    this.indexes[slot] = index;
  }

  get isFull(): boolean {
    return this.used >= FILL_MAX * this.indexes.length;
  }

  countAbove(floor: LogIndex): number {
    let count = 0;
    for (const index of this.indexes) if (index > floor) count++;
    return count;
  }
}

export class OperationIndex {
  /** 2^depth places; buckets of a lesser depth stand at several. */
  #directory: Bucket[] = [new Bucket(0, SLOTS_MIN)];
  #depth = 0;
  /** Everything at or below it is forgotten. */
  #floor: LogIndex = 0;
  readonly #hash = new IdHash();
  /** The next place of the directory whose bucket is looked at by `tidy`. */
  #tidied = 0;

  /** `undefined`: not remembered. */
  find(id: string): LogIndex | undefined {
    const hash = this.#hash.of(id);
    const bucket = this.#bucketOf(hash);
    const index = bucket.indexes[bucket.slotOf(hash)]!;
    return index > this.#floor ? index : undefined;
  }

  /** An id that is there already gets the new index. */
  add(id: string, index: LogIndex): void {
    const hash = this.#hash.of(id);
    let bucket = this.#bucketOf(hash);
    while (bucket.isFull) {
      this.#makeRoom(bucket);
      bucket = this.#bucketOf(hash);
    }
    bucket.put(hash, index);
  }

  /** Forgets what is at or below `floor`. With a lower floor than before, some of what was forgotten may be known again. */
  forgetTo(floor: LogIndex): void {
    this.#floor = floor;
  }

  /** Forgets what is at or above `index`: rare, so a walk through everything will do. */
  removeFrom(index: LogIndex): void {
    for (const bucket of new Set(this.#directory)) {
      const { indexes } = bucket;
      bucket.neededTo = -1;
      for (let slot = 0; slot < indexes.length; slot++) if (indexes[slot]! >= index) indexes[slot] = REMOVED;
    }
  }

  clear(): void {
    this.#directory = [new Bucket(0, SLOTS_MIN)];
    this.#depth = 0;
    this.#floor = 0;
  }

  /** Gives back the memory of what was forgotten, a few buckets at each call. */
  tidy(): void {
    const count = Math.ceil(this.#directory.length / 64);
    for (let i = 0; i < count; i++) {
      this.#tidied = (this.#tidied + 1) % this.#directory.length;
      const bucket = this.#directory[this.#tidied]!;
      if (this.#floor <= bucket.neededTo) continue;
      const remembered = bucket.countAbove(this.#floor);
      const slots = slotsFor(remembered);
      const { length } = bucket.indexes;
      if (SHRINK * slots <= length) this.#replace(bucket, [this.#copy(bucket, bucket.depth, slots)]);
      // Each step of the floor forgets one entry at most.
      else bucket.neededTo = this.#floor + Math.max(0, remembered - length / SHRINK / 2);
    }
  }

  /** Bytes of its arrays. */
  get bytes(): number {
    let slots = 0;
    for (const bucket of new Set(this.#directory)) slots += bucket.indexes.length;
    return 16 * slots;
  }

  #bucketOf({ high }: IdHash): Bucket {
    return this.#directory[high & (this.#directory.length - 1)]!;
  }

  #makeRoom(bucket: Bucket): void {
    const slots = slotsFor(bucket.countAbove(this.#floor));
    const { depth } = bucket;
    if (slots <= SLOTS_MAX || depth === DEPTH_MAX)
      return this.#replace(bucket, [this.#copy(bucket, depth, slots)]);
    if (depth === this.#depth) {
      this.#directory = [...this.#directory, ...this.#directory];
      this.#depth++;
    }
    const halves = [0, 1].map((bit) => this.#copy(bucket, depth + 1, SLOTS_MAX, bit));
    this.#replace(bucket, halves);
  }

  /** What is remembered of a bucket; with `bit`, only the entries that have it next after the shared ones. */
  #copy(from: Bucket, depth: number, slots: number, bit?: number): Bucket {
    const to = new Bucket(depth, slots);
    const hash = this.#hash;
    const { low, high } = hash;
    for (let slot = 0; slot < from.indexes.length; slot++) {
      const index = from.indexes[slot]!;
      if (index <= this.#floor) continue;
      hash.low = from.low[slot]!;
      hash.high = from.high[slot]!;
      if (bit === undefined || ((hash.high >>> from.depth) & 1) === bit) to.put(hash, index);
    }
    hash.low = low;
    hash.high = high;
    return to;
  }

  /** Puts one bucket, or two halves, wherever `old` stands. */
  #replace(old: Bucket, by: readonly Bucket[]): void {
    for (let place = 0; place < this.#directory.length; place++)
      if (this.#directory[place] === old)
        this.#directory[place] = by.length === 1 ? by[0]! : by[(place >>> old.depth) & 1]!;
  }
}

/** Slots for so many entries, with room for as many again. */
function slotsFor(count: number): number {
  let slots = SLOTS_MIN;
  while (slots * FILL_MAX < 1.5 * count + 1) slots *= 2;
  return slots;
}
