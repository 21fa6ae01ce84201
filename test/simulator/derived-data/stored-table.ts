/** Reads the simulated table directly from the disks of an idle cluster. */
import type { Item } from "../../../core/items/attribute-value.js";
import { decodeItem } from "../../../core/items/item-codec.js";
import { RecordKind } from "../../../core/record-kind.js";
import {
  expiryKey,
  indexOfGlobalIndexKey,
  indexStatisticsKey,
} from "../../../database/records/derived-key.js";
import { tableIdOfItemKey } from "../../../database/records/record-key.js";
import { readTableStats } from "../../../database/records/table-statistics-record.js";
import { expirySecond } from "../../../database/replica/derived-changes.js";
import { jsonOfRow } from "../../../database/sealing/sealed-item.js";
import type { TableLookup } from "../../../database/tables/table-catalog.js";
import { VERSION_BYTES } from "../../../replication/log/records.js";
import type { Range, Row } from "../../../storage/store.js";
import type { IndexContent } from "../../checkers/index-projection.js";
import type { DatabaseCluster } from "./database-cluster.js";

export class StoredTable {
  readonly #cluster: DatabaseCluster;

  constructor(cluster: DatabaseCluster) {
    this.#cluster = cluster;
  }

  items(): Item[] {
    return this.#rows(RecordKind.item).map((row) => this.#itemOf(row));
  }

  /** Returns the index rows, keyed by index id. */
  indexRows(): Map<number, Item[]> {
    const rows = new Map<number, Item[]>();
    for (const row of this.#rows(RecordKind.globalIndex)) {
      const id = indexOfGlobalIndexKey(row.key);
      rows.set(id, [...(rows.get(id) ?? []), this.#itemOf(row)]);
    }
    return rows;
  }

  /** Returns an index's stats, summed over all partitions. */
  stats(tableId: number, indexId: number): IndexContent["stats"] {
    const gte = indexStatisticsKey(tableId, indexId);
    const range = { gte, lt: Uint8Array.of(...gte, 0), limit: 1 };
    const records = this.#everywhere(range).map(({ value }) => readTableStats(value, 0)[0]!);
    return records.reduce(
      (sum, { count, bytes }) => ({ count: sum.count + count, bytes: sum.bytes + bytes }),
      {
        count: 0,
        bytes: 0,
      },
    );
  }

  /** Returns the actual rows of the TTL index and the rows expected from the items, both as sorted text. */
  expiries(derivedId: number, attribute: string): { readonly found: string[]; readonly expected: string[] } {
    const textOf = (key: Uint8Array): string => Buffer.from(key).toString("hex");
    const expected = this.#rows(RecordKind.item).flatMap((row) => {
      const second = expirySecond(this.#itemOf(row), attribute);
      return second === undefined ? [] : [textOf(expiryKey(derivedId, second, row.key))];
    });
    return {
      found: this.#rows(RecordKind.expiry)
        .map(({ key }) => textOf(key))
        .sort(),
      expected: expected.sort(),
    };
  }

  /** True if any replica's outbox has undelivered changes. */
  get isAnythingWaiting(): boolean {
    return this.#cluster.partitions.some(({ partition, replicas }) =>
      replicas.some(({ node }) => node.disk.rowsNow(partition, rangeOf(RecordKind.outbox)).length > 0),
    );
  }

  /** Returns the number of undelivered index changes in each partition. */
  waiting(): number[] {
    return this.#cluster.partitions.map(
      ({ partition }) => this.#rowsIn(partition, rangeOf(RecordKind.outbox)).length,
    );
  }

  /** Decodes a row's item. Uses the newest catalog, because an older one may lack the row's encryption key. */
  #itemOf({ key, value }: Row): Item {
    const catalogs = this.#cluster.nodesUp.map((node) => this.#cluster.databaseOf(node).tables);
    const revisionIn = (tables: TableLookup): number => tables.byId(tableIdOfItemKey(key))?.revision ?? 0;
    const [newest] = catalogs.sort((a, b) => revisionIn(b) - revisionIn(a));
    return decodeItem(jsonOfRow(newest!, key, value));
  }

  #rows(kind: number): Row[] {
    return this.#everywhere(rangeOf(kind));
  }

  #everywhere(range: Range): Row[] {
    return this.#cluster.partitions.flatMap(({ partition }) => this.#rowsIn(partition, range));
  }

  #rowsIn(partition: number, range: Range): Row[] {
    const [first] = this.#cluster.partitions[partition]!.replicas;
    const rows = first?.node.disk.rowsNow(partition, range) ?? [];
    return rows.map(({ key, value }) => ({ key, value: value.subarray(VERSION_BYTES) }));
  }
}

function rangeOf(kind: number): Range {
  return { gte: Uint8Array.of(kind), lt: Uint8Array.of(kind + 1), limit: Infinity };
}
