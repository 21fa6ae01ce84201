/** Reads from a RocksDB database, either live or from a snapshot taken when the view was created. */
import type RocksDB from "rocksdb-native";
import { compareBytes } from "../../core/bytes.js";
import { StoreClosedError } from "../errors.js";
import { NativeReader } from "./native-batches.js";
import { scanRange } from "./native-scan.js";
import { ReadBatcher, type ReadBatcherOptions } from "./read-batcher.js";
import type { Family, Range, Row, Snapshot } from "../store.js";

export interface RocksViewOptions extends ReadBatcherOptions {
  readonly frozen: boolean;
}

export class RocksView implements Snapshot {
  readonly #session: RocksDB;
  readonly #families: readonly RocksDB.ColumnFamily[];
  readonly #reader: NativeReader;
  readonly #gather: ReadBatcher;
  #openScans = 0;
  #onScansClosed: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  /** `families` maps the family numbers in reads to column families. */
  constructor(db: RocksDB, families: readonly RocksDB.ColumnFamily[], options: RocksViewOptions) {
    this.#session = db.session({ snapshot: options.frozen });
    this.#families = families;
    this.#reader = new NativeReader(this.#session, families);
    this.#gather = new ReadBatcher((requests) => this.#reader.read(requests), options);
  }

  get(family: Family, key: Uint8Array): Promise<Uint8Array | undefined> {
    if (this.#closing !== undefined) return Promise.reject(new StoreClosedError());
    return this.#gather.get(family, key);
  }

  getMany(family: Family, keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    if (this.#closing !== undefined) return Promise.reject(new StoreClosedError());
    return this.#gather.getMany(family, keys);
  }

  async scan(family: Family, range: Range): Promise<Row[]> {
    if (this.#closing !== undefined) throw new StoreClosedError();
    if (range.limit <= 0 || compareBytes(range.gte, range.lt) >= 0) return [];
    // Give each scan its own session. The iterator reads the session's column family asynchronously, and other reads
    // switch the family of the shared session.
    const session = this.#session.session({ columnFamily: this.#families[family]! });
    this.#openScans++;
    return scanRange(session, range, () => {
      void session.close();
      if (--this.#openScans === 0) this.#onScansClosed?.();
    });
  }

  /** Waits for reads in flight, then releases the database. New reads reject with StoreClosedError. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    await this.#gather.drain();
    if (this.#openScans > 0) await new Promise<void>((resolve) => (this.#onScansClosed = resolve));
    this.#reader.close();
    await this.#session.close();
  }
}
