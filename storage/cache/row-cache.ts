/**
 * Rows of a store in memory. A hit is exactly what the store would return at that moment (M1 to M5 in docs/protocol.md).
 *
 * Mutations are numbered in the order in which they are given to the store, and every entry is stamped with the number as
 * of which it is true. An entry counts only if the store is known to show that mutation, and no range deletion came later.
 */
import { compareBytes } from "../../core/bytes.js";
import type { Family, Mutation, Range, Row } from "../store.js";
import { Arena, Name, NO_ENTRY, type EntryAddress } from "./arena.js";
import { isInOneCollection, sharedLength, type KeyLayout } from "../../core/items/key-layout.js";
import { KeyList, type Span } from "./key-list.js";

/** Memory does not know; the store must be asked. */
export const MISS = Symbol("miss");

export interface RowCacheOptions {
  /** 0 turns the cache off; at most 4 GiB. */
  readonly budgetBytes: number;
  readonly layout: KeyLayout;
}

export interface CacheFigures {
  /** Of keys and ranges that may be cached. */
  readonly hits: number;
  readonly misses: number;
  readonly evictions: number;
  readonly bytes: number;
}

/** Bounds what a write to a cached collection has to copy. */
const LIST_BYTES_MAX = 32 * 1_024;
/** Keys share these slots by their hash; a collision only keeps a read from being cached. */
const WRITTEN_SLOTS = 8_192;
const NOTES_SPACE = 0;
const rowSpace = (family: Family): number => 2 * family + 1;
const listSpace = (family: Family): number => 2 * family + 2;

/** Holds the keys of a range, one after another: a prefix, and a key of a list. Neither is longer than a list. */
const rowKey = new Uint8Array(2 * LIST_BYTES_MAX);

export class RowCache {
  /** Whether the row or collection with this key may be in memory. The answer may change at any time. */
  admits: (key: Uint8Array) => boolean = () => true;
  readonly #arena: Arena;
  readonly #layout: KeyLayout;
  readonly #partitionCount: number;
  /** By kind, if that is cached, and by family: the last range deletion. */
  readonly #clearedAt: (Float64Array | undefined)[];
  /** By the hash of a row or collection: the last mutation. */
  readonly #writtenAt = new Float64Array(WRITTEN_SLOTS);
  #lastMutation = 0;
  #visible = 0;
  #isOn: boolean;
  #hits = 0;
  #misses = 0;
  /** While memory is lent: the notes that wait to be stored. */
  #lateNotes: Row[] | undefined;

  constructor(partitionCount: number, { budgetBytes, layout }: RowCacheOptions) {
    this.#arena = new Arena(budgetBytes);
    this.#layout = layout;
    this.#partitionCount = partitionCount;
    this.#isOn = budgetBytes > 0;
    this.#clearedAt = Array.from({ length: 256 }, (_, kind) =>
      layout.kinds.includes(kind) ? new Float64Array(partitionCount) : undefined,
    );
  }

  get figures(): CacheFigures {
    const { evictions, usedBytes } = this.#arena;
    return { hits: this.#hits, misses: this.#misses, evictions, bytes: usedBytes };
  }

  /** The store has failed or is closed: everything misses from now on (M5). */
  stop(): void {
    this.#isOn = false;
  }

  // Reading.

  /** As `Reader.get`. */
  get(family: Family, key: Uint8Array): Uint8Array | undefined | typeof MISS {
    const values = this.getMany(family, [key]);
    return values === MISS ? MISS : values[0];
  }

  /** As `Reader.getMany`. All or none, so that the values are of one moment. */
  getMany(family: Family, keys: readonly Uint8Array[]): (Uint8Array | undefined)[] | typeof MISS {
    if (!this.#isOn) return MISS;
    const entries: EntryAddress[] = [];
    for (const key of keys) {
      if (!this.#isWanted(family, key)) return MISS;
      const entry = this.#current(family, new Name(rowSpace(family), key));
      if (entry === NO_ENTRY) return MISS;
      entries.push(entry);
    }
    this.#hits += keys.length;
    return entries.map((entry) => this.#valueOf(entry));
  }

  /** As `Reader.scan`. */
  scan(family: Family, range: Range): Row[] | typeof MISS {
    const place = this.#placeOf(family, range);
    if (place === undefined) return MISS;
    const { collection, span } = place;
    const listed = this.#current(family, collection);
    if (listed === NO_ENTRY) return MISS;
    const list = new KeyList(this.#arena.valueOf(listed));
    const marks = list.rowsIn(span, range.limit, range.reverse === true);
    if (marks === undefined) return MISS;
    rowKey.set(this.#arena.keyOf(listed));
    const rows: Row[] = [];
    for (const mark of marks) {
      const length = list.copyKey(mark, rowKey, collection.length);
      const entry = this.#current(family, new Name(rowSpace(family), rowKey, length));
      const value = entry === NO_ENTRY ? undefined : this.#valueOf(entry);
      if (value === undefined) return MISS;
      rows.push({ key: this.#handOut(this.#arena.keyOf(entry)), value });
    }
    this.#hits++;
    return rows;
  }

  /**
   * While `read` runs, the cache hands out its own memory instead of copies. `read` must not change those bytes, keep or
   * return them, write to the store, or call `lend`.
   */
  lend<T>(read: () => T): T {
    const notes: Row[] = (this.#lateNotes = []);
    try {
      return read();
    } finally {
      this.#lateNotes = undefined;
      for (const { key, value } of notes) this.setNote(key, value);
    }
  }

  // Notes: what a layer above has computed from a row. They share the budget, but writes leave them alone, so the reader
  // must check that a note belongs to the row that it has.

  noteOf(key: Uint8Array): Uint8Array | undefined {
    const entry = this.#arena.find(new Name(NOTES_SPACE, key));
    if (entry === NO_ENTRY) return undefined;
    this.#arena.use(entry);
    return this.#valueOf(entry);
  }

  /** `note` must not be lent memory. */
  setNote(key: Uint8Array, note: Uint8Array): void {
    if (!this.#isOn || !this.admits(key)) return;
    if (this.#lateNotes === undefined) this.#arena.set(new Name(NOTES_SPACE, key), note, 0);
    else this.#lateNotes.push({ key: copyOf(key), value: note });
  }

  // Following the store.

  /** The store shows all mutations up to this number. */
  get visible(): number {
    return this.#visible;
  }

  /** The store is given these mutations now (M1). Returns the number for `written`. */
  writing(mutations: readonly Mutation[]): number {
    for (const { family, key, value, end } of mutations) {
      if (value === undefined && end !== undefined) this.#clear(family, key, end);
      else if (this.#isFollowed(family, key)) this.#change(family, key, value);
    }
    return this.#lastMutation;
  }

  /** The store shows that write, and so all before it. */
  written(number: number): void {
    this.#visible = Math.max(this.#visible, number);
  }

  /** The store has returned this value, to a read that began when `visible` was `asOf`. */
  keep(family: Family, key: Uint8Array, value: Uint8Array | undefined, asOf: number): void {
    if (!this.#isWanted(family, key)) return;
    this.#misses++;
    const name = new Name(rowSpace(family), key);
    if (!this.#isOvertaken(family, name, asOf)) this.#arena.set(name, value, asOf);
  }

  /** The same for a scan. */
  keepRange(family: Family, range: Range, rows: readonly Row[], asOf: number): void {
    const place = this.#placeOf(family, range);
    if (place === undefined) return;
    this.#misses++;
    const { collection } = place;
    if (this.#isOvertaken(family, collection, asOf)) return;
    const keys = rows.map(({ key }) => key.subarray(collection.length));
    if (range.reverse === true) keys.reverse();
    const span = rows.length < range.limit ? place.span : cutShort(place.span, keys, range.reverse === true);
    let list = this.#listOf(family, collection)?.withSpan(span, keys);
    if (list === undefined || list.length > LIST_BYTES_MAX) list = new KeyList().withSpan(span, keys);
    if (list.length > LIST_BYTES_MAX) return;
    for (const { key, value } of rows) this.#arena.set(new Name(rowSpace(family), key), value, asOf);
    this.#arena.set(collection, list, asOf);
  }

  #change(family: Family, key: Uint8Array, value: Uint8Array | undefined): void {
    const arena = this.#arena;
    const number = ++this.#lastMutation;
    const row = new Name(rowSpace(family), key);
    this.#writtenAt[row.hash % WRITTEN_SLOTS] = number;
    if (!this.admits(key)) arena.remove(arena.find(row));
    else if (value !== undefined || arena.find(row) !== NO_ENTRY) arena.set(row, value, number);

    const length = this.#layout.collectionLength(key);
    if (length === 0) return;
    const collection = new Name(listSpace(family), key, length);
    this.#writtenAt[collection.hash % WRITTEN_SLOTS] = number;
    const list = this.#listOf(family, collection)?.withWrite(key.subarray(length), value !== undefined);
    if (list === undefined) return;
    if (list.length > LIST_BYTES_MAX) arena.remove(arena.find(collection));
    else arena.set(collection, list, number);
  }

  /** Voids all of the family's entries of the kinds that the range touches, without visiting them (M3). */
  #clear(family: Family, gte: Uint8Array, lt: Uint8Array): void {
    if (family >= this.#partitionCount) return;
    for (const kind of this.#layout.kinds) {
      if (kind >= (gte[0] ?? 0) && kind <= (lt[0] ?? 0))
        this.#clearedAt[kind]![family] = ++this.#lastMutation;
    }
  }

  #isFollowed(family: Family, key: Uint8Array): boolean {
    return this.#isOn && this.#clearedAt[key[0]!] !== undefined && family < this.#partitionCount;
  }

  #isWanted(family: Family, key: Uint8Array): boolean {
    return this.#isFollowed(family, key) && this.admits(key);
  }

  /** Whether a read that began at `asOf` may have missed a mutation (M2). */
  #isOvertaken(family: Family, name: Name, asOf: number): boolean {
    return this.#writtenAt[name.hash % WRITTEN_SLOTS]! > asOf || this.#isClearedAfter(family, name, asOf);
  }

  #isClearedAfter(family: Family, { bytes }: Name, number: number): boolean {
    return this.#clearedAt[bytes[0]!]![family]! > number;
  }

  /** The entry as it will be when all writes are done. */
  #latest(family: Family, name: Name): EntryAddress {
    const entry = this.#arena.find(name);
    if (entry === NO_ENTRY) return NO_ENTRY;
    return this.#isClearedAfter(family, name, this.#arena.stampOf(entry)) ? NO_ENTRY : entry;
  }

  /** The entry for a read. While its write is under way, only the store knows whether it shows it (M1). */
  #current(family: Family, name: Name): EntryAddress {
    const entry = this.#latest(family, name);
    if (entry === NO_ENTRY) return NO_ENTRY;
    this.#arena.use(entry);
    return this.#arena.stampOf(entry) > this.#visible ? NO_ENTRY : entry;
  }

  #listOf(family: Family, collection: Name): KeyList | undefined {
    const entry = this.#latest(family, collection);
    return entry === NO_ENTRY ? undefined : new KeyList(this.#arena.valueOf(entry));
  }

  /** Undefined if the range is not one to be cached. */
  #placeOf(family: Family, range: Range): { collection: Name; span: Span } | undefined {
    const { gte, lt, limit } = range;
    if (limit < 1 || !this.#isWanted(family, gte) || compareBytes(gte, lt) >= 0) return undefined;
    const length = this.#layout.collectionLength(gte);
    if (length > LIST_BYTES_MAX || !isInOneCollection(this.#layout, range)) return undefined;
    return {
      collection: new Name(listSpace(family), gte, length),
      span: {
        gte: gte.subarray(length),
        lt: sharedLength(gte, lt) < length ? undefined : lt.subarray(length),
      },
    };
  }

  #valueOf(entry: EntryAddress): Uint8Array | undefined {
    const value = this.#arena.valueOf(entry);
    return value && this.#handOut(value);
  }

  #handOut(bytes: Uint8Array): Uint8Array {
    return this.#lateNotes === undefined ? copyOf(bytes) : bytes;
  }
}

/** The part of a span that a scan has seen when it stopped at its limit. `keys` are in ascending order. */
function cutShort({ gte, lt }: Span, keys: readonly Uint8Array[], reverse: boolean): Span {
  return reverse ? { gte: keys[0]!, lt } : { gte, lt: Buffer.concat([keys.at(-1)!, Uint8Array.of(0)]) };
}

function copyOf(bytes: Uint8Array): Uint8Array {
  const copy = Buffer.allocUnsafe(bytes.length);
  copy.set(bytes);
  return copy;
}
