/**
 * Holds writes back, so that the database gets them in few large batches, and hides that from readers (J5): a read gets
 * its rows from the writes that wait, or waits until they are applied. A batch is applied when it is full or when
 * somebody needs it; checkpoints need it about once a second.
 */
import type { Family, Mutation, Range, Reader, Row } from "../store.js";
import { Completion } from "./completion.js";
import { WriteBatch } from "./write-batch.js";

/** Handing a batch to the database takes the main thread about a microsecond for each mutation. */
const BATCH_MUTATIONS_MAX = 1024;
const BATCH_BYTES_MAX = 1024 * 1024;
/** With more batches in the queue, writers wait for the database. */
const BATCHES_MAX = 8;

export interface BatchTarget {
  /** Sees what was applied. */
  readonly reader: Reader;
  /** Applies the mutations in order, atomically, and records that it has all writes up to `sequence`. One call at a time. */
  apply(mutations: readonly Mutation[], sequence: number): Promise<void>;
}

class QueuedBatch extends WriteBatch {
  /** Of its newest write. */
  sequence = 0;
  count = 0;
  bytes = 0;
  /** It takes no more writes. */
  isClosed = false;
  isDue = false;
  readonly applied = new Completion();
  readonly beforeNext: (() => void)[] = [];
}

export class WriteBehind implements Reader {
  readonly #target: BatchTarget;
  readonly #onFailure: (cause: unknown) => void;
  /** Oldest first. A batch stays until it is applied. */
  readonly #queue: QueuedBatch[] = [];
  #applying: Promise<void> | undefined;

  /** `onFailure` must call `abort`. */
  constructor(target: BatchTarget, onFailure: (cause: unknown) => void) {
    this.#target = target;
    this.#onFailure = onFailure;
  }

  /** The database does not keep up. */
  get isBacklogged(): boolean {
    return this.#queue.length > BATCHES_MAX;
  }

  /** Reads see the write from now on. `bytes` is its size. */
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

  /** Resolves when every write so far is applied. */
  flush(): Promise<void> {
    const batch = this.#queue.at(-1);
    if (batch === undefined) return Promise.resolve();
    batch.isDue = true;
    this.#applying ??= Promise.resolve().then(() => this.#applyDue());
    return batch.applied.promise;
  }

  /** Calls `take` at the moment when the database has every write so far and no later one. */
  async atThisPoint<T>(take: () => T): Promise<T> {
    const batch = this.#queue.at(-1);
    if (batch === undefined) return take();
    let taken!: T;
    batch.isClosed = true;
    batch.beforeNext.push(() => (taken = take()));
    await this.flush();
    return taken;
  }

  /** Applies nothing more, and rejects whoever waits. */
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

  /** All values come from one source, so that they show no write in part. */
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

/** A copy: what a store hands out belongs to the caller. */
function valueOf({ value }: Mutation): Uint8Array | undefined {
  return value && Buffer.from(value);
}
