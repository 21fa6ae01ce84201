/** Reads and decodes the rows of one group at a replica. */
import { Semaphore } from "../../core/async/semaphore.js";
import { BoundedMap } from "../../core/bounded-map.js";
import { keyAfter, prefixEnd } from "../../core/bytes.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { PartitionView, Row } from "../../replication/machine.js";
import { expandedLengthOf } from "../records/stored-item.js";
import { ownRows } from "../replica/own-rows.js";
import { jsonOfRow } from "../sealing/sealed-item.js";
import type { VectorIndex } from "../tables/derived-data.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { decodeVectorRow, type VectorRow } from "./distance.js";

/** A row can be 400 KB, so we limit both the batch size and the number of batches in memory. */
export const BATCH_ROWS = 32;
const BATCHES_MAX = 8;
/** One principal gets this many of them, because its batches may wait long for its time. */
const SHARE_MAX = 2;
const PRINCIPALS_MAX = 10_000;

/** A group, and the view through which to read it. */
export interface GroupSource {
  /** The replica's unfiltered view. Its range changes when the partition splits. */
  readonly view: PartitionView;
  readonly index: VectorIndex;
  /** The key prefix of the group's rows. */
  readonly prefix: Uint8Array;
  /** Whose time the reading takes (V9). */
  readonly slice: TimeSlice;
}

export interface GroupRow extends VectorRow {
  /** The row's key without the group's prefix. */
  readonly key: Uint8Array;
  readonly rowBytes: number;
}

/** One per node. Its methods reject with the store's errors, and with CoveyError if a row cannot be decrypted (E8). */
export class GroupRows {
  readonly #tables: TableLookup;
  readonly #batches = new Semaphore(BATCHES_MAX);
  readonly #shares = new BoundedMap<string, Semaphore>(PRINCIPALS_MAX);

  constructor(tables: TableLookup) {
    this.#tables = tables;
  }

  /** Passes one batch of rows, from `gte` on, to `use`. Resolves to the start of the next batch, if there may be one. */
  scan(source: GroupSource, gte: Uint8Array, use: (row: GroupRow) => void): Promise<Uint8Array | undefined> {
    return this.#inBatch(source, async () => {
      const range = { gte, lt: prefixEnd(source.prefix)!, limit: BATCH_ROWS, bypassesCache: true };
      const rows = await ownRows(source.view).scan(range);
      await this.#decode(source, rows, use);
      return rows.length < BATCH_ROWS ? undefined : keyAfter(rows.at(-1)!.key);
    });
  }

  /** Passes the rows with these keys to `use`. Resolves to the keys that have no row. */
  get(source: GroupSource, keys: readonly Uint8Array[], use: (row: GroupRow) => void): Promise<Uint8Array[]> {
    return this.#inBatch(source, async () => {
      const values = await source.view.getMany(keys);
      const rows = values.flatMap((value, i) => (value === undefined ? [] : [{ key: keys[i]!, value }]));
      await this.#decode(source, rows, use);
      return keys.filter((_, i) => values[i] === undefined);
    });
  }

  #inBatch<T>({ slice: { principal } }: GroupSource, work: () => Promise<T>): Promise<T> {
    const share = this.#shares.get(principal) ?? new Semaphore(SHARE_MAX);
    this.#shares.set(principal, share);
    return share.take(() => this.#batches.take(work));
  }

  async #decode(
    { index, prefix, slice }: GroupSource,
    rows: readonly Row[],
    use: (row: GroupRow) => void,
  ): Promise<void> {
    for (const { key, value } of rows) {
      while (slice.isUsedUp) await slice.nextTurn();
      slice.measure(() => {
        const { item, floats } = decodeVectorRow(index, jsonOfRow(this.#tables, key, value));
        use({ item, floats, key: key.subarray(prefix.length), rowBytes: expandedLengthOf(value) });
      });
    }
  }
}
