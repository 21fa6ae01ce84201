/**
 * Native batches that span column families.
 *
 * rocksdb-native ties a batch to its session's column family. However, each operation passed to C++ carries its own
 * column family, which is copied from the session when the operation is added. Switching the session's `_columnFamily`
 * before each operation therefore gives us atomic writes and batched reads across all families, which RocksDB itself
 * supports. One batch per family would be neither atomic nor fast. The package version is pinned because of this, and
 * `test/storage/rocks/native-batches.test.ts` verifies the behaviour.
 */
import type RocksDB from "rocksdb-native";
import type { Family, Mutation } from "../store.js";
import { compareBytes } from "../../core/bytes.js";

/** Initial capacity of a batch, in operations. */
const BATCH_CAPACITY = 512;

export interface ReadRequest {
  readonly family: Family;
  readonly key: Uint8Array;
  resolve(value: Uint8Array | undefined): void;
  reject(error: Error): void;
}

/** Writes one batch at a time. */
export class NativeWriter {
  readonly #session: RocksDB;
  readonly #families: readonly RocksDB.ColumnFamily[];
  readonly #batch: RocksDB.WriteBatch;

  /** Takes ownership of `session`. `families` maps the family numbers in mutations to column families. */
  constructor(session: RocksDB, families: readonly RocksDB.ColumnFamily[]) {
    this.#session = session;
    this.#families = families;
    this.#batch = this.#session.write({ capacity: BATCH_CAPACITY });
  }

  add({ family, key, value, end }: Mutation): void {
    this.#session._columnFamily = this.#families[family]!;
    if (value !== undefined) this.#batch.tryPut(key, value);
    else if (end === undefined) this.#batch.tryDelete(key);
    else if (compareBytes(key, end) < 0) this.#batch.tryDeleteRange(key, end); // RocksDB rejects an empty range
  }

  /**
   * Atomically applies everything added since the last call. Do not call `apply` or `add` again until the promise
   * settles.
   */
  apply(): Promise<void> {
    return this.#batch.flush();
  }

  /** Must not be called while a batch is in flight. */
  close(): void {
    this.#batch.destroy();
  }
}

/** Reads any number of batches concurrently. */
export class NativeReader {
  readonly #session: RocksDB;
  readonly #families: readonly RocksDB.ColumnFamily[];
  readonly #idle: RocksDB.ReadBatch[] = [];

  constructor(session: RocksDB, families: readonly RocksDB.ColumnFamily[]) {
    this.#session = session;
    this.#families = families;
  }

  /** Settles each request, and resolves when all have settled. */
  async read(requests: readonly ReadRequest[]): Promise<void> {
    const batch = this.#idle.pop() ?? this.#session.read({ capacity: BATCH_CAPACITY });
    const results: Promise<void>[] = [];
    for (const request of requests) {
      this.#session._columnFamily = this.#families[request.family]!;
      results.push(
        batch
          .get(request.key)
          .then((value) => request.resolve(value ?? undefined), request.reject.bind(request)),
      );
    }
    batch.tryFlush();
    await Promise.all(results);
    this.#idle.push(batch);
  }

  /** Must not be called while a read is in flight. */
  close(): void {
    for (const batch of this.#idle) batch.destroy();
  }
}
