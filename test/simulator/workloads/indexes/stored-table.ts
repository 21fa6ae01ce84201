/** Reads the simulated table directly from the disks of an idle cluster. */
import type { Item } from "../../../../core/items/attribute-value.js";
import { decodeItem } from "../../../../core/items/item-codec.js";
import { RecordKind } from "../../../../core/record-kind.js";
import {
  expiryKey,
  indexOfGlobalIndexKey,
  indexStatisticsKey,
} from "../../../../database/records/derived-key.js";
import { rangeOfKind, tableIdOfItemKey } from "../../../../database/records/record-key.js";
import { readTableStats } from "../../../../database/records/table-statistics-record.js";
import { expirySecond } from "../../../../database/replica/index-kinds.js";
import { jsonOfRow } from "../../../../database/sealing/sealed-item.js";
import { derivedDataOf } from "../../../../database/tables/derived-data.js";
import type { TableDefinition } from "../../../../database/tables/table-definition.js";
import type { TableLookup } from "../../../../database/tables/table-catalog.js";
import { VERSION_BYTES } from "../../../../replication/log/records.js";
import { type Range, type Row, familyOf } from "../../../../storage/store.js";
import { checkIndexProjection, type IndexContent } from "../../../checkers/index-projection.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import type { SimulatedCluster } from "../../cluster.js";
import { SIMULATED_TABLE } from "./simulated-table.js";

export class StoredTable {
  readonly #cluster: SimulatedCluster;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  items(): Item[] {
    return this.#rows(RecordKind.item).map((row) => this.#itemOf(row));
  }

  /** Returns the index rows, keyed by index id. */
  #indexRows(): Map<number, Item[]> {
    const rows = new Map<number, Item[]>();
    for (const row of this.#rows(RecordKind.globalIndex)) {
      const id = indexOfGlobalIndexKey(row.key);
      rows.set(id, [...(rows.get(id) ?? []), this.#itemOf(row)]);
    }
    return rows;
  }

  /** Returns an index's stats, summed over all partitions. */
  #stats(tableId: number, indexId: number): IndexContent["stats"] {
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
  #expiries(derivedId: number, attribute: string): { readonly found: string[]; readonly expected: string[] } {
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

  /** True if no replica's outbox has undelivered changes. */
  get isFed(): boolean {
    return this.#cluster.partitions.every(({ partition, replicas }) =>
      replicas.every(({ node }) => node.disk.rowsOfKind(partition, RecordKind.outbox, 1).length === 0),
    );
  }

  get indexNames(): string[] {
    return derivedDataOf(this.#table).globalIndexes.map(({ name }) => name);
  }

  /** True if an item's TTL has passed on every clock. */
  get hasOverdueItems(): boolean {
    const nowMs = Math.min(...this.#cluster.nodesUp.map(({ clock }) => clock.wallMs()));
    return this.items().some((item) => (expirySecond(item, "due") ?? Infinity) * 1_000 < nowMs);
  }

  /** Checks that the global indexes and the TTL index match the items (I9). */
  checkIndexes(): void {
    const table = this.#table;
    const { globalIndexes, expiry } = derivedDataOf(table);
    const items = this.items();
    const rows = this.#indexRows();
    for (const { id, name, partition, sort, projection, included } of globalIndexes) {
      const projects = projection === "ALL" ? projection : included;
      const index = { name, tableKeys: ["pk"], keys: [...partition, ...sort], projects } as const;
      const stats = this.#stats(table.id, id);
      checkIndexProjection(index, items, { rows: rows.get(id) ?? [], ...(stats && { stats }) });
      rows.delete(id);
    }
    for (const [id, { length }] of rows)
      throw new InvariantViolation("I9", `index ${id}, which was deleted, has ${length} rows`);
    const { found, expected } = this.#expiries(expiry!.id, expiry!.attribute);
    if (found.join() !== expected.join())
      throw new InvariantViolation(
        "I9",
        `expiries are ${found.join()}, and the items give ${expected.join()}`,
      );
  }

  get #table(): TableDefinition {
    return this.#cluster.nodesUp[0]!.tables.usable(SIMULATED_TABLE);
  }

  /** Decodes a row's item. Uses the newest catalog, because an older one may lack the row's encryption key. */
  #itemOf({ key, value }: Row): Item {
    const catalogs = this.#cluster.nodesUp.map((node) => node.tables);
    const revisionIn = (tables: TableLookup): number => tables.byId(tableIdOfItemKey(key))?.revision ?? 0;
    const [newest] = catalogs.sort((a, b) => revisionIn(b) - revisionIn(a));
    return decodeItem(jsonOfRow(newest!, key, value));
  }

  #rows(kind: number): Row[] {
    return this.#everywhere({ ...rangeOfKind(kind, this.#table.id), limit: Infinity });
  }

  #everywhere(range: Range): Row[] {
    return this.#cluster.partitions.flatMap(({ partition }) => this.#rowsIn(partition, range));
  }

  #rowsIn(partition: number, range: Range): Row[] {
    const [first] = this.#cluster.partitions[partition]!.replicas;
    const rows = first?.node.disk.rowsWritten(familyOf(first.node.disk, partition), range) ?? [];
    return rows.map(({ key, value }) => ({ key, value: value.subarray(VERSION_BYTES) }));
  }
}
