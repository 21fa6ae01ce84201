/**
 * A ring buffer of a log's newest operations, with their ids, command hashes and short results. It serves quick retries
 * and lets the log be trimmed without reading it. The columns are typed arrays because, with objects, garbage
 * collection made up a sixth of the cost of a write.
 */
import type { LogIndex } from "../../core/ids.js";
import { BytesColumn } from "./bytes-column.js";
import { TextColumn } from "./text-column.js";

export interface KnownOperation {
  readonly operationId: string;
  readonly index: LogIndex;
  /** Used to reject a different command with the same operation id (R11). */
  readonly commandHash: number;
  readonly result: Uint8Array;
}

/** Longer results, which come from writes that return attributes, are not kept in memory. */
const RESULT_BYTES_MAX = 32;
/** The capacity is always a power of two. */
const CAPACITY_MIN = 16;
const CAPACITY_MAX = 8_192;

export class RecentOperations {
  #capacity = CAPACITY_MIN;
  /** Sequence numbers of the oldest record and the next one. A record's slot is its number modulo the capacity. */
  #first = 0;
  #next = 0;
  /** The buffer holds every operation at or above this index. */
  #completeFrom: LogIndex = 0;
  // Columns, indexed by slot.
  #ids = new TextColumn(CAPACITY_MIN);
  #indexes = new Float64Array(CAPACITY_MIN);
  #commandHashes = new Uint32Array(CAPACITY_MIN);
  #results = new BytesColumn(CAPACITY_MIN, RESULT_BYTES_MAX);

  /** Appends an operation. Its `index` must be greater than all earlier ones. */
  add({ operationId, index, commandHash, result }: KnownOperation): void {
    if (this.#next - this.#first === this.#capacity) {
      if (this.#capacity < CAPACITY_MAX) this.#resize(2 * this.#capacity);
      else this.#dropOldest();
    }
    const place = this.#next++ & (this.#capacity - 1);
    this.#ids.set(place, operationId);
    this.#indexes[place] = index;
    this.#commandHashes[place] = commandHash;
    this.#results.set(place, result);
  }

  /**
   * Returns the operation at `index`, or undefined if it is not in the buffer, has a different id, or has a long
   * result.
   */
  find(index: LogIndex, operationId: string): KnownOperation | undefined {
    const place = this.#numberFrom(index) & (this.#capacity - 1);
    if (this.#indexes[place] !== index || !this.#ids.equals(place, operationId)) return undefined;
    return this.#at(place);
  }

  /**
   * Returns the operations from `first` to `last` in log order, or undefined if any of them is not in the buffer or has
   * a long result.
   */
  between(first: LogIndex, last: LogIndex): KnownOperation[] | undefined {
    if (first < this.#completeFrom) return undefined;
    const operations: KnownOperation[] = [];
    for (let number = this.#numberFrom(first); number < this.#next; number++) {
      const place = number & (this.#capacity - 1);
      if (this.#indexes[place]! > last) break;
      const operation = this.#at(place);
      if (operation === undefined) return undefined;
      operations.push(operation);
    }
    return operations;
  }

  /** Drops the operations up to `last`, after the log was trimmed. */
  forgetTo(last: LogIndex): void {
    this.#completeFrom = Math.max(this.#completeFrom, last + 1);
    this.#first = this.#numberFrom(last + 1);
    if (this.#capacity > CAPACITY_MIN && 8 * (this.#next - this.#first) <= this.#capacity)
      this.#resize(this.#capacity / 2);
  }

  /** Drops the operations from `index` on, after the log was truncated. */
  removeFrom(index: LogIndex): void {
    this.#next = this.#numberFrom(index);
  }

  clear(): void {
    this.#first = this.#next;
    this.#completeFrom = 0;
    this.#resize(CAPACITY_MIN);
  }

  #at(place: number): KnownOperation | undefined {
    const result = this.#results.get(place);
    if (result === undefined) return undefined;
    const [index, commandHash] = [this.#indexes[place]!, this.#commandHashes[place]!];
    return { operationId: this.#ids.get(place), index, commandHash, result };
  }

  /** Returns the sequence number of the first record at or above `index`, or `#next` if there is none. */
  #numberFrom(index: LogIndex): number {
    let [low, high] = [this.#first, this.#next];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#indexes[middle & (this.#capacity - 1)]! < index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #dropOldest(): void {
    this.#completeFrom = this.#indexes[this.#first & (this.#capacity - 1)]! + 1;
    this.#first++;
  }

  /** Copies the records into new columns. `capacity` must be large enough for all of them. */
  #resize(capacity: number): void {
    const places: number[] = [];
    for (let number = this.#first; number < this.#next; number++) places.push(number & (this.#capacity - 1));
    this.#ids = this.#ids.pick(places, capacity);
    this.#indexes = pick(this.#indexes, places, new Float64Array(capacity));
    this.#commandHashes = pick(this.#commandHashes, places, new Uint32Array(capacity));
    this.#results = this.#results.pick(places, capacity);
    this.#capacity = capacity;
    this.#first = 0;
    this.#next = places.length;
  }
}

function pick<Column extends Uint32Array | Float64Array>(
  from: Column,
  places: readonly number[],
  to: Column,
): Column {
  for (const [i, place] of places.entries()) to[i] = from[place]!;
  return to;
}
