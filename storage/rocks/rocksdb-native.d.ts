/**
 * Types for the parts of rocksdb-native 3.18.1 that Covey uses, since the package ships none. Members that start with
 * `_` are internal, which is why the package version is pinned. `native-batches.ts` and `native-scan.ts` explain why we
 * need them.
 */
declare module "rocksdb-native" {
  namespace RocksDB {
    interface ColumnFamilyOptions {
      readonly writeBufferSize?: number;
      readonly blockCache?: boolean;
      /** Applies only when the block cache is enabled. */
      readonly tableCacheIndexAndFilterBlocks?: boolean;
    }

    interface Options extends ColumnFamilyOptions {
      readonly columnFamilies?: readonly ColumnFamily[];
      readonly maxBackgroundJobs?: number;
      readonly maxOpenFiles?: number;
    }

    class ColumnFamily {
      constructor(name: string, options?: ColumnFamilyOptions);
      readonly name: string;
    }

    interface Batch {
      /** Executes the queued operations. Afterwards the batch is empty and can be reused. */
      flush(): Promise<void>;
      /** Like `flush`, but returns no promise. */
      tryFlush(): void;
      destroy(): void;
    }

    interface WriteBatch extends Batch {
      tryPut(key: Uint8Array, value: Uint8Array): void;
      tryDelete(key: Uint8Array): void;
      tryDeleteRange(start: Uint8Array, end: Uint8Array): void;
    }

    interface ReadBatch extends Batch {
      get(key: Uint8Array): Promise<Uint8Array | null>;
    }

    /** The iterator is also a stream, but Covey does not use that interface. */
    interface Iterator {
      _open(callback: (error: Error | null | undefined) => void): Promise<void>;
      _read(callback: (error: Error | null | undefined) => void): Promise<void>;
      _destroy(callback: (error: Error | null | undefined) => void): Promise<void>;
      push(row: { readonly key: Uint8Array; readonly value: Uint8Array } | null): boolean;
    }

    interface WalFile {
      /** Relative to the database's directory, with a leading slash. */
      readonly path: string;
      readonly number: number;
    }
  }

  class RocksDB {
    constructor(path: string, options?: RocksDB.Options);
    static readonly ColumnFamily: typeof RocksDB.ColumnFamily;

    /** The column family used for new operations on this session's batches and iterators. */
    _columnFamily: RocksDB.ColumnFamily;

    readonly defaultColumnFamily: RocksDB.ColumnFamily;
    ready(): Promise<void>;
    session(options?: { columnFamily?: RocksDB.ColumnFamily; snapshot?: boolean }): RocksDB;
    close(): Promise<void>;
    read(options?: { capacity?: number }): RocksDB.ReadBatch;
    write(options?: { capacity?: number }): RocksDB.WriteBatch;
    iterator(
      range: { gte: Uint8Array; lt: Uint8Array },
      options: { reverse: boolean; limit: number; capacity: number },
    ): RocksDB.Iterator;
    /** Flushes the session's column family from memory to a table file. */
    flush(): Promise<void>;
    /** Compacts all of the session's column family. */
    compactRange(): Promise<void>;
    approximateSize(
      start: Uint8Array,
      end: Uint8Array,
      options: { includeMemtables: boolean },
    ): Promise<number | bigint>;
    currentWalFile(): Promise<RocksDB.WalFile>;
    getProperty(name: string): Promise<string | null>;
  }

  export = RocksDB;
}
