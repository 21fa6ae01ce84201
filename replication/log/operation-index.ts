/**
 * Maps a 64-bit hash of each recent operation id to its log index. An entry takes about 30 bytes, in typed arrays that
 * the garbage collector does not trace.
 *
 * A busy partition has millions of entries, so the table is never rehashed as a whole. It consists of buckets, each a
 * small open-addressing hash table that is split in two when full. Entries are forgotten by raising a floor. Those at
 * or below it are dropped when their bucket is next rehashed.
 *
 * Source: Fagin, Nievergelt, Pippenger, Strong, "Extendible Hashing: A Fast Access Method for Dynamic Files" (1979),
 * §2.
 */
import type { LogIndex } from "../../core/ids.js";

/**
 * Limits on a bucket's slot count, which is a power of two. Rehashing the largest bucket takes well under a
 * millisecond.
 */
const SLOTS_MIN = 16;
const SLOTS_MAX = 8_192;
/** Load factor at which a bucket is rehashed. Longer probe sequences would cost more than the memory they save. */
const FILL_MAX = 0.75;
/** A bucket shrinks only if it can shrink by at least this factor. */
const SHRINK = 4;
/** Limits the directory to 2^12 entries. Deliberately colliding ids make one bucket grow beyond `SLOTS_MAX` instead. */
const DEPTH_MAX = 12;

/** Slot markers. Real log indexes are positive. */
const FREE = 0;
const REMOVED = -1;

/**
 * The two halves of an id's hash. The object is reused, because an allocation per write would cost more than the
 * hashing.
 */
export class IdHash {
  low = 0;
  high = 0;
  #id: string | undefined;

  of(id: string): this {
    // A new operation is looked up and then added, so the same id is often hashed twice in a row.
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
    // Mix into the low bits, because they select the slot and the bucket.
    this.low = (low ^ (low >>> 15)) >>> 0;
    this.high = (high ^ (high >>> 13)) >>> 0;
    return this;
  }
}

class Bucket {
  /** Number of low bits of `high` that all entries in this bucket share. */
  readonly depth: number;
  readonly slots: number;
  /** Two views of the same memory. A slot has the halves of the hash and then the index, so a lookup reads one cache line. */
  readonly #words: Uint32Array;
  readonly #floats: Float64Array;
  /** Slots that are not free. */
  used = 0;
  /**
   * `tidy` skips this bucket until the floor passes this index, because it holds too many live entries to shrink before
   * then.
   */
  neededTo: LogIndex = -1;

  constructor(depth: number, slots: number) {
    this.depth = depth;
    this.slots = slots;
    this.#floats = new Float64Array(2 * slots);
    this.#words = new Uint32Array(this.#floats.buffer);
  }

  lowAt(slot: number): number {
    return this.#words[4 * slot]!;
  }

  highAt(slot: number): number {
    return this.#words[4 * slot + 1]!;
  }

  indexAt(slot: number): LogIndex {
    return this.#floats[2 * slot + 1]!;
  }

  /** Returns the slot that holds the hash, or the free slot where it belongs. */
  slotOf({ low, high }: IdHash): number {
    const mask = this.slots - 1;
    let slot = low & mask;
    while (this.indexAt(slot) !== FREE && (this.lowAt(slot) !== low || this.highAt(slot) !== high))
      slot = (slot + 1) & mask;
    return slot;
  }

  put(hash: IdHash, index: LogIndex): void {
    const slot = this.slotOf(hash);
    if (this.indexAt(slot) === FREE) this.used++;
    this.#words[4 * slot] = hash.low;
    this.#words[4 * slot + 1] = hash.high;
    this.#floats[2 * slot + 1] = index;
  }

  removeFrom(index: LogIndex): void {
    this.neededTo = -1;
    for (let slot = 0; slot < this.slots; slot++)
      if (this.indexAt(slot) >= index) this.#floats[2 * slot + 1] = REMOVED;
  }

  get isFull(): boolean {
    return this.used >= FILL_MAX * this.slots;
  }

  countAbove(floor: LogIndex): number {
    let count = 0;
    for (let slot = 0; slot < this.slots; slot++) if (this.indexAt(slot) > floor) count++;
    return count;
  }
}

export class OperationIndex {
  /** Has 2^depth entries. A bucket with a smaller depth appears in several of them. */
  #directory: Bucket[] = [new Bucket(0, SLOTS_MIN)];
  #depth = 0;
  /** Entries at or below this index are forgotten. */
  #floor: LogIndex = 0;
  readonly #hash = new IdHash();
  /** The directory position that `tidy` has reached. */
  #tidied = 0;

  /** Returns the operation's log index, or undefined if it is not remembered. */
  find(id: string): LogIndex | undefined {
    const hash = this.#hash.of(id);
    const bucket = this.#bucketOf(hash);
    const index = bucket.indexAt(bucket.slotOf(hash));
    return index > this.#floor ? index : undefined;
  }

  /** Overwrites the index if the id is already present. */
  add(id: string, index: LogIndex): void {
    const hash = this.#hash.of(id);
    let bucket = this.#bucketOf(hash);
    while (bucket.isFull) {
      this.#makeRoom(bucket);
      bucket = this.#bucketOf(hash);
    }
    bucket.put(hash, index);
  }

  /** Forgets the entries at or below `floor`. Lowering the floor may bring forgotten entries back. */
  forgetTo(floor: LogIndex): void {
    this.#floor = floor;
  }

  /** Forgets the entries at or above `index`. This is rare, so a full scan is fine. */
  removeFrom(index: LogIndex): void {
    for (const bucket of new Set(this.#directory)) bucket.removeFrom(index);
  }

  clear(): void {
    this.#directory = [new Bucket(0, SLOTS_MIN)];
    this.#depth = 0;
    this.#floor = 0;
  }

  /** Frees the memory of forgotten entries, a few buckets per call. */
  tidy(): void {
    const count = Math.ceil(this.#directory.length / 64);
    for (let i = 0; i < count; i++) {
      this.#tidied = (this.#tidied + 1) % this.#directory.length;
      const bucket = this.#directory[this.#tidied]!;
      if (this.#floor <= bucket.neededTo) continue;
      const remembered = bucket.countAbove(this.#floor);
      const slots = slotsFor(remembered);
      if (SHRINK * slots <= bucket.slots) this.#replace(bucket, [this.#copy(bucket, bucket.depth, slots)]);
      // Work out the earliest floor at which the bucket could shrink. Raising the floor by one expires at most one
      // entry.
      else bucket.neededTo = this.#floor + Math.max(0, remembered - bucket.slots / SHRINK / 2);
    }
  }

  /** Total size of the typed arrays. */
  get bytes(): number {
    let slots = 0;
    for (const bucket of new Set(this.#directory)) slots += bucket.slots;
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

  /**
   * Copies a bucket's live entries into a new bucket. If `bit` is given, copies only those whose next hash bit after
   * the shared ones equals it.
   */
  #copy(from: Bucket, depth: number, slots: number, bit?: number): Bucket {
    const to = new Bucket(depth, slots);
    const hash = this.#hash;
    const { low, high } = hash;
    for (let slot = 0; slot < from.slots; slot++) {
      const index = from.indexAt(slot);
      if (index <= this.#floor) continue;
      hash.low = from.lowAt(slot);
      hash.high = from.highAt(slot);
      if (bit === undefined || ((hash.high >>> from.depth) & 1) === bit) to.put(hash, index);
    }
    hash.low = low;
    hash.high = high;
    return to;
  }

  /** Replaces every directory reference to `old` with one bucket or with its two halves. */
  #replace(old: Bucket, by: readonly Bucket[]): void {
    for (let place = 0; place < this.#directory.length; place++)
      if (this.#directory[place] === old)
        this.#directory[place] = by.length === 1 ? by[0]! : by[(place >>> old.depth) & 1]!;
  }
}

/** Returns a slot count that holds `count` entries with room to grow. */
function slotsFor(count: number): number {
  let slots = SLOTS_MIN;
  while (slots * FILL_MAX < 1.5 * count + 1) slots *= 2;
  return slots;
}
