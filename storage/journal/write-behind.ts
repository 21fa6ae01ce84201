/**
 * Buffers writes so that the database receives a few large batches. The delay is invisible to readers (J5), because a
 * read is either served from the pending writes or waits until they are applied. A batch is applied when it is full or
 * when it is flushed. Checkpoints flush about once a second.
 */
import type { Family, Mutation, Range, Reader, Row } from "../store.js";
import { Deferred } from "./deferred.js";
import { WriteBatch } from "./write-batch.js";

/**
 * Limits the batch size, because passing a batch to the database blocks the main thread for about a microsecond per
 * mutation.
 */
const BATCH_MUTATIONS_MAX = 1024;
const BATCH_BYTES_MAX = 1024 * 1024;
/** Writers wait for the database when more than this many batches are queued. */
const BATCHES_MAX = 8;

export interface BatchTarget {
  /** Reads from the database, so it sees only writes that have been applied. */
  readonly reader: Reader;
  /**
   * Applies the mutations atomically and in order, and records that the database has all writes up to `sequence`. Calls
   * must not overlap.
   */
  apply(mutations: readonly Mutation[], sequence: number): Promise<void>;
}

class QueuedBatch extends WriteBatch {
  /** Sequence number of the batch's latest write. */
  sequence = 0;
  count = 0;
  bytes = 0;
  /** A closed batch accepts no more writes. */
  isClosed = false;
  isDue = false;
  readonly applied = new Deferred();
  readonly beforeNext: (() => void)[] = [];
}

export class WriteBehind implements Reader {
  readonly #target: BatchTarget;
  readonly #onFailure: (cause: unknown) => void;
  /** Oldest first. A batch stays queued until it has been applied. */
  readonly #queue: QueuedBatch[] = [];
  #applying: Promise<void> | undefined;

  /** `onFailure` receives the error if a batch cannot be applied, and must call `abort`. */
  constructor(target: BatchTarget, onFailure: (cause: unknown) => void) {
    this.#target = target;
    this.#onFailure = onFailure;
  }

  /** Whether the database is falling behind. */
  get isBacklogged(): boolean {
    return this.#queue.length > BATCHES_MAX;
  }

  /** Queues a write of size `bytes`. It is visible to reads immediately. */
  add(mutations: readonly Mutation[], sequence: number, bytes: number): void {
    let batch = this.#queue.at(-1);
    if (batch === undefined || batch.isClosed) this.#queue.push((batch = new QueuedBatch()));
    for (const mutation of mutations) batch.add(mutation);
    batch.sequence = sequence;
    batch.count += mutations.length;
    batch.bytes += bytes;
    if (batch.count < BATCH_MUTATIONS_MAX && batch.bytes < BATCH_BYTES_MAX) return;
    batch.isClosed = true;
    void this.flush();
  }

  /** Resolves when all writes queued so far have been applied. */
  flush(): Promise<void> {
    const batch = this.#queue.at(-1);
    if (batch === undefined) return Promise.resolve();
    batch.isDue = true;
    this.#applying ??= Promise.resolve().then(() => this.#applyDue());
    return batch.applied.promise;
  }

  /** Calls `take` after the database has applied all writes queued so far, but before it applies any later ones. */
  async atBarrier<T>(take: () => T): Promise<T> {
    const batch = this.#queue.at(-1);
    if (batch === undefined) return take();
    let taken!: T;
    batch.isClosed = true;
    batch.beforeNext.push(() => (taken = take()));
    await this.flush();
    return taken;
  }

  /** Discards the queued batches and rejects all waiters. */
  abort(failure: Error): void {
    for (const batch of this.#queue.splice(0)) batch.applied.reject(failure);
  }

  /** Resolves when no batch is being applied. */
  async idle(): Promise<void> {
    await this.#applying;
  }

  get(family: Family, key: Uint8Array): Promise<Uint8Array | undefined> {
    const { reader } = this.#target;
    const found = this.#find(family, key);
    if (found === undefined) return reader.get(family, key);
    if (found === "unknown") return this.flush().then(() => reader.get(family, key));
    return Promise.resolve(valueOf(found));
  }

  /** Reads all values from one source, either the queue or the database, so that a partial write is never visible. */
  getMany(family: Family, keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    const { reader } = this.#target;
    const found = keys.map((key) => this.#find(family, key));
    if (found.every((each) => each === undefined)) return reader.getMany(family, keys);
    if (found.every((each) => typeof each === "object")) return Promise.resolve(found.map(valueOf));
    return this.flush().then(() => reader.getMany(family, keys));
  }

  scan(family: Family, range: Range): Promise<Row[]> {
    const { reader } = this.#target;
    if (!this.#queue.some((batch) => batch.touches(family, range))) return reader.scan(family, range);
    return this.flush().then(() => reader.scan(family, range));
  }

  #find(family: Family, key: Uint8Array): ReturnType<WriteBatch["find"]> {
    for (let i = this.#queue.length - 1; i >= 0; i--) {
      const found = this.#queue[i]!.find(family, key);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  async #applyDue(): Promise<void> {
    try {
      for (let batch = this.#queue[0]; batch?.isDue === true; batch = this.#queue[0]) {
        batch.isClosed = true;
        await this.#target.apply(batch.mutations, batch.sequence);
        for (const callback of batch.beforeNext) callback();
        this.#queue.shift();
        batch.applied.resolve();
      }
    } catch (cause) {
      this.#onFailure(cause);
    }
    this.#applying = undefined;
  }
}

/** Returns a copy, because the caller owns any bytes that a store returns. */
function valueOf({ value }: Mutation): Uint8Array | undefined {
  return value && Buffer.from(value);
}
