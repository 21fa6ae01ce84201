/**
 * A fixed-size map of byte strings that evicts entries to make room. Everything is stored in a few typed arrays, so the
 * garbage collector has nothing to trace, nothing is ever rehashed, and the memory budget is exact.
 *
 * Eviction uses S3-FIFO (Yang et al., "FIFO Queues Are All You Need for Cache Eviction", 2023). New entries go into a
 * small queue. They are promoted to the main queue only if they are used while there, or are inserted again soon after
 * eviction. Keys that are accessed only once therefore evict only each other.
 *
 * The index has fixed-size buckets, and a full bucket evicts an entry, so deliberately colliding keys cannot slow it
 * down.
 */
import { Ring } from "./ring.js";

/** The address of an entry, in 32-bit words. Valid until the next `set`. */
export type EntryAddress = number;
export const NO_ENTRY: EntryAddress = 0;

// Word offsets within an entry's header. The key and value follow the header.
const SIZE = 0;
const SLOT = 1;
const SPACE = 2;
const KEY_BYTES = 3;
const VALUE_BYTES = 4;
const USES = 5;
/** The stamp is a 64-bit float. To keep it aligned, all sizes and addresses are an even number of words. */
const STAMP = 6;
const HEADER = 8;
/** In `SLOT`, marks a removed entry. In `VALUE_BYTES`, marks an entry without a value. */
const NONE = -1;

/** A bucket has eight slots, each holding a hash and an entry address, and fills one CPU cache line. */
const BUCKET_WORDS = 16;
const BUDGET_BYTES_PER_BUCKET = 1_024;
const GHOSTS_PER_BUCKET = 2;
const SMALL_SHARE = 0.1;
const USES_MAX = 3;
/**
 * Maximum number of words that a single `set` may move to the back of the main queue. This bounds the running time of
 * `set`.
 */
const REQUEUED_WORDS_MAX = 128 * 1_024;
/** Headroom given to an entry when it is resized, so that it can keep growing. */
const GROWTH = 1.125;

/** Returns a 30-bit FNV-1a hash of the key space and the first `length` bytes of the key. */
function hashOf(space: number, key: Uint8Array, length: number): number {
  let hash = Math.imul(space + 1, 0x9e3779b1);
  for (let i = 0; i < length; i++) hash = Math.imul(hash ^ key[i]!, 0x01000193);
  return (hash ^ (hash >>> 15)) & 0x3fffffff;
}

/** The key of an entry, consisting of a key space and the first `length` bytes of `bytes`. */
export class EntryKey {
  readonly space: number;
  readonly bytes: Uint8Array;
  readonly length: number;
  readonly hash: number;

  constructor(space: number, bytes: Uint8Array, length = bytes.length) {
    this.space = space;
    this.bytes = bytes;
    this.length = length;
    this.hash = hashOf(space, bytes, length);
  }
}

export class Arena {
  /** Number of entries evicted so far. */
  evictions = 0;
  /** Total size of the entries, including their headers. */
  usedBytes = 0;
  readonly #memory: ArrayBuffer;
  readonly #bytes: Uint8Array;
  readonly #words: Int32Array;
  readonly #floats: Float64Array;
  readonly #bucketCount: number;
  readonly #index: Int32Array;
  /** Hashes of entries that were evicted from the small queue without being used. */
  readonly #ghosts: Int32Array;
  readonly #small: Ring;
  readonly #main: Ring;
  readonly #sizeMax: number;
  #requeuedWords = 0;

  /** `budgetBytes` is at most 4 GiB. The operating system allocates the pages on first use. */
  constructor(budgetBytes: number) {
    this.#bucketCount = Math.max(1, Math.floor(budgetBytes / BUDGET_BYTES_PER_BUCKET));
    this.#index = new Int32Array(this.#bucketCount * BUCKET_WORDS);
    this.#ghosts = new Int32Array(this.#bucketCount * GHOSTS_PER_BUCKET);
    const left = Math.max(0, budgetBytes - this.#index.byteLength - this.#ghosts.byteLength);
    this.#memory = new ArrayBuffer(left - (left % 8));
    this.#bytes = new Uint8Array(this.#memory);
    this.#words = new Int32Array(this.#memory);
    this.#floats = new Float64Array(this.#memory);
    this.#sizeMax = wordsFor(left * SMALL_SHARE);
    const first = NO_ENTRY + 2;
    this.#small = new Ring(first, first + this.#sizeMax);
    this.#main = new Ring(first + this.#sizeMax, this.#words.length);
  }

  /** Returns the entry's address, or `NO_ENTRY` if it is absent. Does not count as a use. */
  find(name: EntryKey): EntryAddress {
    const index = this.#index;
    const bucket = this.#bucketOf(name);
    for (let slot = bucket; slot < bucket + BUCKET_WORDS; slot += 2) {
      if (index[slot] !== name.hash) continue;
      const entry = index[slot + 1]!;
      if (entry !== NO_ENTRY && this.#isNamed(entry, name)) return entry;
    }
    return NO_ENTRY;
  }

  /** Records a use, which delays the entry's eviction. */
  use(entry: EntryAddress): void {
    if (this.#words[entry + USES]! < USES_MAX) this.#words[entry + USES]!++;
  }

  stampOf(entry: EntryAddress): number {
    return this.#floats[(entry + STAMP) >> 1]!;
  }

  /** Returns a view of the key that is valid until the next `set`. */
  keyOf(entry: EntryAddress): Uint8Array {
    return new Uint8Array(this.#memory, (entry + HEADER) * 4, this.#words[entry + KEY_BYTES]);
  }

  /** Returns a view of the value that is valid until the next `set`. */
  valueOf(entry: EntryAddress): Uint8Array | undefined {
    const length = this.#words[entry + VALUE_BYTES]!;
    if (length === NONE) return undefined;
    return new Uint8Array(this.#memory, (entry + HEADER) * 4 + this.#words[entry + KEY_BYTES]!, length);
  }

  /**
   * Copies the key `name` and its value into the arena. Neither may be a view of the arena's own memory. `stamp` can be
   * any number. An entry larger than the small queue is not stored, but any existing entry for that key is still
   * removed.
   */
  set(name: EntryKey, value: Uint8Array | undefined, stamp: number): void {
    const size = HEADER + wordsFor(name.length + (value?.length ?? 0));
    let entry = this.find(name);
    if (size > this.#sizeMax) return this.remove(entry);
    if (entry === NO_ENTRY) {
      const hasReturned = this.#ghosts[name.hash % this.#ghosts.length] === name.hash;
      entry = this.#add(name, size, hasReturned || this.#main.fits(size) ? this.#main : this.#small);
    } else if (size > this.#words[entry + SIZE]! || 2 * size < this.#words[entry + SIZE]!) {
      entry = this.#resize(entry, name, Math.min(this.#sizeMax, wordsFor(4 * size * GROWTH)));
    }
    this.#floats[(entry + STAMP) >> 1] = stamp;
    this.#words[entry + VALUE_BYTES] = value?.length ?? NONE;
    if (value !== undefined) this.#bytes.set(value, (entry + HEADER) * 4 + name.length);
  }

  /**
   * Removes an entry, or does nothing for `NO_ENTRY`. The memory is reclaimed when the entry reaches the head of its
   * queue.
   */
  remove(entry: EntryAddress): void {
    if (entry === NO_ENTRY) return;
    this.#index[this.#words[entry + SLOT]! + 1] = NO_ENTRY;
    this.#words[entry + SLOT] = NONE;
    this.usedBytes -= 4 * this.#words[entry + SIZE]!;
  }

  #bucketOf({ hash }: EntryKey): number {
    return (hash % this.#bucketCount) * BUCKET_WORDS;
  }

  #isNamed(entry: EntryAddress, { space, bytes, length }: EntryKey): boolean {
    if (this.#words[entry + SPACE] !== space || this.#words[entry + KEY_BYTES] !== length) return false;
    const memory = this.#bytes;
    const at = (entry + HEADER) * 4;
    for (let i = 0; i < length; i++) if (memory[at + i] !== bytes[i]) return false;
    return true;
  }

  #resize(old: EntryAddress, name: EntryKey, size: number): EntryAddress {
    const uses = this.#words[old + USES]!;
    this.remove(old);
    const entry = this.#add(name, size, this.#main.contains(old) ? this.#main : this.#small);
    this.#words[entry + USES] = uses;
    return entry;
  }

  #add(name: EntryKey, size: number, queue: Ring): EntryAddress {
    this.#requeuedWords = 0;
    this.#makeRoom(queue, size);
    const entry = queue.push(size);
    const slot = this.#freeSlot(this.#bucketOf(name));
    this.#index[slot] = name.hash;
    this.#index[slot + 1] = entry;
    const words = this.#words;
    words[entry + SIZE] = size;
    words[entry + SLOT] = slot;
    words[entry + SPACE] = name.space;
    words[entry + KEY_BYTES] = name.length;
    words[entry + USES] = 0;
    const at = (entry + HEADER) * 4;
    for (let i = 0; i < name.length; i++) this.#bytes[at + i] = name.bytes[i]!;
    this.usedBytes += 4 * size;
    return entry;
  }

  /** Returns a free slot, evicting one of the least used entries if the bucket is full. */
  #freeSlot(bucket: number): number {
    const index = this.#index;
    for (let slot = bucket; slot < bucket + BUCKET_WORDS; slot += 2)
      if (index[slot + 1] === NO_ENTRY) return slot;
    let victim = NO_ENTRY;
    for (let i = 0; i < BUCKET_WORDS; i += 2) {
      // Start at a different slot each time, or two new keys would keep evicting each other.
      const entry = index[bucket + ((2 * this.evictions + i) % BUCKET_WORDS) + 1]!;
      if (victim === NO_ENTRY || this.#words[entry + USES]! < this.#words[victim + USES]!) victim = entry;
    }
    const slot = this.#words[victim + SLOT]!;
    this.#evict(victim);
    return slot;
  }

  #makeRoom(queue: Ring, size: number): void {
    while (!queue.fits(size)) {
      const entry = queue.oldest;
      queue.shift(this.#words[entry + SIZE]!);
      if (this.#words[entry + SLOT] === NONE) continue;
      if (queue === this.#small) this.#leaveSmall(entry);
      else this.#leaveMain(entry);
    }
  }

  #leaveSmall(entry: EntryAddress): void {
    if (this.#words[entry + USES] === 0) {
      const hash = this.#index[this.#words[entry + SLOT]!]!;
      this.#ghosts[hash % this.#ghosts.length] = hash;
      return this.#evict(entry);
    }
    this.#makeRoom(this.#main, this.#words[entry + SIZE]!);
    this.#moveToMain(entry);
  }

  #leaveMain(entry: EntryAddress): void {
    if (this.#words[entry + USES] === 0 || this.#requeuedWords > REQUEUED_WORDS_MAX)
      return this.#evict(entry);
    this.#requeuedWords += this.#words[entry + SIZE]!;
    this.#moveToMain(entry);
  }

  #moveToMain(entry: EntryAddress): void {
    const words = this.#words;
    const size = words[entry + SIZE]!;
    const moved = this.#main.push(size);
    words.copyWithin(moved, entry, entry + size);
    words[moved + USES]!--;
    this.#index[words[moved + SLOT]! + 1] = moved;
  }

  #evict(entry: EntryAddress): void {
    this.evictions++;
    this.remove(entry);
  }
}

/** Converts bytes to words, rounded up to an even number. */
function wordsFor(bytes: number): number {
  return 2 * Math.ceil(bytes / 8);
}
