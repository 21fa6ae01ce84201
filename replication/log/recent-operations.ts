/**
 * A queue of a log's newest operations, with their ids, command hashes and short results. It serves quick retries and lets the
 * log be trimmed without reading it. Every write adds to it, and only retries and trims search it. So the records lie one after
 * another in one buffer, where adding touches little memory and the garbage collector has nothing to trace.
 *
 *     record = index (6 bytes) | command hash (4) | id | 1 and the result, or 0 if that is long
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { LogIndex } from "../../core/ids.js";

export interface KnownOperation {
  readonly operationId: string;
  readonly index: LogIndex;
  /** Used to reject a different command with the same operation id (R11). */
  readonly commandHash: number;
  readonly result: Uint8Array;
}

/** Longer results, which come from writes that return attributes, are not kept in memory. */
const RESULT_BYTES_MAX = 32;
const COUNT_MAX = 8_192;
const HASH_BYTES = 4;

export class RecentOperations {
  #records = new ByteWriter(0);
  /** The offset of the oldest record. */
  #start = 0;
  #count = 0;
  /** The queue holds every operation at or above this index. */
  #completeFrom: LogIndex = 0;

  /** Appends an operation. Its `index` must be greater than all earlier ones. */
  add({ operationId, index, commandHash, result }: KnownOperation): void {
    if (this.#count === COUNT_MAX)
      this.forgetTo(new ByteReader(this.#records.finish(), this.#start).uint48());
    this.#count++;
    const records = this.#records.uint48(index).uint32(commandHash).string(operationId);
    if (result.length > RESULT_BYTES_MAX) records.byte(0);
    else records.byte(1).bytes(result);
  }

  /**
   * Returns the operation at `index`, or undefined if it is not in the queue, has a different id, or has a long result.
   */
  find(index: LogIndex, operationId: string): KnownOperation | undefined {
    const operation = this.#read(index, index)?.[0];
    return operation?.operationId === operationId ? operation : undefined;
  }

  /**
   * Returns the operations from `first` to `last` in log order, or undefined if any of them is not in the queue or has a
   * long result.
   */
  between(first: LogIndex, last: LogIndex): KnownOperation[] | undefined {
    return first < this.#completeFrom ? undefined : this.#read(first, last);
  }

  /** Drops the operations up to `last`, after the log was trimmed. */
  forgetTo(last: LogIndex): void {
    const { offset, passed } = this.#seek(last + 1);
    this.#completeFrom = Math.max(this.#completeFrom, last + 1);
    this.#start = offset;
    this.#count -= passed;
    const { length } = this.#records;
    if (2 * offset < length) return;
    // Leave room for as many records as were dropped, since that many will probably come before the next trim.
    this.#records = new ByteWriter(length).raw(this.#records.finish().subarray(offset));
    this.#start = 0;
  }

  /** Drops the operations from `index` on, after the log was truncated. */
  removeFrom(index: LogIndex): void {
    const { offset, passed } = this.#seek(index);
    this.#records.truncate(offset);
    this.#count = passed;
  }

  clear(): void {
    this.forgetTo(Infinity);
    this.#completeFrom = 0;
  }

  #read(first: LogIndex, last: LogIndex): KnownOperation[] | undefined {
    const start = this.#seek(first).offset;
    const end = this.#seek(last + 1, start).offset;
    // Copy the records, because the results are views, and `removeFrom` lets the buffer be overwritten.
    const records = new Uint8Array(this.#records.finish().subarray(start, end));
    const reader = new ByteReader(records);
    const operations: KnownOperation[] = [];
    while (!reader.atEnd) {
      const index = reader.uint48();
      const commandHash = reader.uint32();
      const operationId = reader.string();
      if (reader.byte() === 0) return undefined;
      const length = reader.varint();
      const result = records.subarray(reader.position, reader.position + length);
      reader.skip(length);
      operations.push({ operationId, index, commandHash, result });
    }
    return operations;
  }

  /** Returns the offset of the first record at or above `index`, or of the end, and how many records it has passed. */
  #seek(index: LogIndex, from = this.#start): { readonly offset: number; readonly passed: number } {
    const reader = new ByteReader(this.#records.finish(), from);
    let offset = from;
    let passed = 0;
    for (; !reader.atEnd && reader.uint48() < index; passed++) {
      reader.skip(HASH_BYTES);
      reader.skip(reader.varint());
      if (reader.byte() === 1) reader.skip(reader.varint());
      offset = reader.position;
    }
    return { offset, passed };
  }
}
