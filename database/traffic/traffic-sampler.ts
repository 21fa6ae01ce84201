/**
 * Estimates which tables, partitions and partition keys get the most reads and writes from this node's clients (H1 to
 * H3 in docs/protocol.md). Most accesses cost two additions; only the sampled ones look at the key, and those
 * to a table or index with Contributor Insights (H5).
 */
import type { Clock } from "../../core/clock.js";
import type { PartitionId } from "../../core/ids.js";
import type { AttributeValue, Item } from "../../core/items/attribute-value.js";
import type { Random } from "../../core/random.js";
import type { PartitionRouter } from "../../replication/partitions.js";
import { schemaOf } from "../tables/query-range.js";
import { isGlobalIndex, type TableDefinition, type TableIndex } from "../tables/table-definition.js";
import { SpaceSaving } from "./space-saving.js";
import { UnknownStreamReaders } from "./stream-readers.js";

const ONE_IN = 16;
/** This many accesses of each window are all counted, because a sample of a quiet node would show nothing. */
const UNSAMPLED = 256;
const COUNTERS = 64;
/** Contributor Insights keep this many lists, with this many counters each. */
const INSIGHT_LISTS = 32;
const INSIGHT_COUNTERS = 32;
/** A report covers the current window and the one before it. */
const WINDOW_MS = 5_000;

export type Access = "reads" | "writes";
export type Traffic = Record<Access, number>;

/** Capacity units that a table's requests consumed, and that its limits refused. These are exact, not sampled. */
export type Units = Record<"readUnits" | "writeUnits" | "throttledUnits", number>;
export type TableTraffic = Traffic & Units & { readonly tableId: number };

export interface CountedKey {
  readonly tableId: number;
  /** 0 unless the key is a global index's. */
  readonly indexId: number;
  /** The content of each attribute of the partition key, as in DynamoDB JSON. */
  readonly values: readonly string[];
}

interface SampledKey extends CountedKey {
  readonly partition: PartitionId;
}

/** A key in one of the two lists of a table or index with Contributor Insights: all accesses, or the throttled ones. */
export type InsightKey = Traffic & CountedKey & { readonly isThrottled: boolean };

/** Reads and writes per second. */
export interface TrafficReport {
  readonly tables: readonly TableTraffic[];
  readonly partitions: readonly (Traffic & { readonly partition: PartitionId })[];
  readonly keys: readonly (Traffic & SampledKey)[];
  readonly insights: readonly InsightKey[];
}

class Window {
  readonly startMs: number;
  readonly tables = new Map<number, TableTraffic>();
  readonly partitions = new Map<PartitionId, Traffic>();
  readonly keys = new SpaceSaving<Traffic & SampledKey & { samples: number }>(COUNTERS);
  readonly insights = new SpaceSaving<{ keys?: SpaceSaving<InsightKey> }>(INSIGHT_LISTS);
  samples = 0;

  constructor(startMs: number) {
    this.startMs = startMs;
  }
}

export class TrafficSampler {
  /** The exact number of accesses since the node started, indexed by partition. */
  readonly accesses: number[] = [];
  readonly unknownStreamReaders: UnknownStreamReaders;
  readonly #partitions: Pick<PartitionRouter, "current">;
  readonly #clock: Clock;
  readonly #random: Random;
  #current: Window;
  #previous: Window;
  /** Accesses until the next sample, and how many accesses that sample will stand for. */
  #countdown = 1;
  #weight = 1;

  constructor(partitions: Pick<PartitionRouter, "current">, clock: Clock, random: Random) {
    this.#partitions = partitions;
    for (const partition of partitions.current.map.all) this.accesses[partition] = 0;
    this.#clock = clock;
    this.unknownStreamReaders = new UnknownStreamReaders(clock);
    this.#random = random;
    this.#current = new Window(clock.monotonicMs());
    this.#previous = new Window(this.#current.startMs - WINDOW_MS);
  }

  /** Counts an access to one item. `item` is the item or its key, and has been checked against the table. */
  countItem(access: Access, table: TableDefinition, token: number, item: Item): void {
    const partition = this.#partitions.current.map.of(token);
    if (this.#isSampled(partition))
      this.#sample(access, table, undefined, partition, [item[table.key.partition.name]!]);
    if (table.insights !== undefined)
      this.countInsight(access, table, undefined, [item[table.key.partition.name]!], false);
  }

  /** Counts a read of the rows with one partition key. */
  countQuery(
    table: TableDefinition,
    index: TableIndex | undefined,
    token: number,
    key: readonly AttributeValue[],
  ): void {
    const partition = this.#partitions.current.map.of(token);
    if (this.#isSampled(partition)) this.#sample("reads", table, index, partition, key);
    this.countInsight("reads", table, index, key, false);
  }

  /** Counts a partition key if Contributor Insights ask for it. A local index counts as its table (H5). */
  countInsight(
    access: Access,
    table: TableDefinition,
    index: TableIndex | undefined,
    key: readonly AttributeValue[],
    isThrottled: boolean,
  ): void {
    const { insights } = index !== undefined && isGlobalIndex(index) ? index : table;
    if (insights?.isEnabled !== true || (insights.mode === "THROTTLED_KEYS" && !isThrottled)) return;
    this.#advance();
    const { tableId, indexId, values } = countedKey(table, index, key);
    const fresh = { tableId, indexId, values, isThrottled, reads: 0, writes: 0 };
    const list = this.#current.insights.add(listOf(fresh), 1, {});
    list.keys ??= new SpaceSaving(INSIGHT_COUNTERS);
    list.keys.add(insightIdOf(fresh), 1, fresh)[access]++;
  }

  /** Counts a scan's read of one partition. */
  countScan(table: TableDefinition, partition: PartitionId): void {
    if (this.#isSampled(partition)) this.#sample("reads", table, undefined, partition, undefined);
  }

  /** Adds to the current window, which the count of the access has begun. */
  countUnits(kind: keyof Units, table: TableDefinition, units: number): void {
    tableTrafficOf(this.#current.tables, table.id)[kind] += units;
  }

  /** Returns the traffic of the last 5 to 10 seconds, in no order. */
  report(): TrafficReport {
    const nowMs = this.#advance();
    const seconds = (nowMs - this.#previous.startMs) / 1_000;
    const windows = [this.#previous, this.#current];
    const rates = <Id>(counts: readonly (readonly [Id, Traffic])[]): [Id, Traffic][] => {
      const sums = new Map<Id, Traffic>();
      for (const [id, { reads, writes }] of counts) {
        const sum = trafficOf(sums, id);
        sum.reads += reads / seconds;
        sum.writes += writes / seconds;
      }
      return [...sums];
    };
    // A single sample says nothing about a key: with evenly spread requests, every counter holds one.
    const repeated = windows.flatMap(({ keys }) => keys.entries()).filter(([, { samples }]) => samples > 1);
    const keys = new Map(repeated);
    const listed = windows
      .flatMap(({ insights }) => insights.entries())
      .flatMap(([, list]) => list.keys!.entries());
    const insights = new Map(listed);
    return {
      tables: sumByTable(
        windows.flatMap(({ tables }) => [...tables.values()]),
        1 / seconds,
      ),
      partitions: rates(windows.flatMap(({ partitions }) => [...partitions])).map(([partition, rate]) => ({
        partition,
        ...rate,
      })),
      keys: rates(repeated).map(([id, rate]) => {
        const { tableId, indexId, partition, values } = keys.get(id)!;
        return { tableId, indexId, partition, values, ...rate };
      }),
      insights: rates(listed).map(([id, rate]) => ({ ...insights.get(id)!, ...rate })),
    };
  }

  #isSampled(partition: PartitionId): boolean {
    while (this.accesses.length <= partition) this.accesses.push(0);
    this.accesses[partition]!++;
    return --this.#countdown === 0;
  }

  #sample(
    access: Access,
    table: TableDefinition,
    index: TableIndex | undefined,
    partition: PartitionId,
    key: readonly AttributeValue[] | undefined,
  ): void {
    this.#advance();
    const window = this.#current;
    const weight = this.#weight;
    // Gaps are geometric, as if each access were drawn on its own. A fixed gap could always miss a periodic key (H1).
    this.#weight = ++window.samples < UNSAMPLED ? 1 : ONE_IN;
    this.#countdown =
      this.#weight === 1 ? 1 : 1 + Math.floor(Math.log(1 - this.#random.next()) / Math.log(1 - 1 / ONE_IN));

    tableTrafficOf(window.tables, table.id)[access] += weight;
    trafficOf(window.partitions, partition)[access] += weight;
    if (key === undefined) return;
    // Spreading the key would triple the cost of a sample.
    const { tableId, indexId, values } = countedKey(table, index, key);
    const sampled = { tableId, indexId, values, partition, reads: 0, writes: 0, samples: 0 };
    const entry = window.keys.add(idOf(sampled), weight, sampled);
    entry[access] += weight;
    entry.samples++;
  }

  /** Begins a new window if one is due, and returns the time. */
  #advance(): number {
    const nowMs = this.#clock.monotonicMs();
    const passed = Math.floor((nowMs - this.#current.startMs) / WINDOW_MS);
    if (passed === 0) return nowMs;
    const startMs = this.#current.startMs + passed * WINDOW_MS;
    this.#previous = passed === 1 ? this.#current : new Window(startMs - WINDOW_MS);
    this.#current = new Window(startMs);
    return nowMs;
  }
}

/** Identifies a key on all nodes. Table and index ids are never reused. */
export function idOf({ tableId, indexId, values }: CountedKey): string {
  return `${tableId} ${indexId} ${JSON.stringify(values)}`;
}

export function listOf({ tableId, indexId, isThrottled }: InsightKey): string {
  return `${tableId} ${indexId} ${isThrottled}`;
}

export function insightIdOf(key: InsightKey): string {
  return `${key.isThrottled} ${idOf(key)}`;
}

function countedKey(
  table: TableDefinition,
  index: TableIndex | undefined,
  key: readonly AttributeValue[],
): CountedKey {
  return {
    tableId: table.id,
    indexId: index !== undefined && isGlobalIndex(index) ? index.id : 0,
    values: schemaOf(table, index).partition.map(({ type }, i) => key[i]![type]!),
  };
}

function trafficOf<Id>(counts: Map<Id, Traffic>, id: Id): Traffic {
  let traffic = counts.get(id);
  if (traffic === undefined) counts.set(id, (traffic = { reads: 0, writes: 0 }));
  return traffic;
}

function tableTrafficOf(tables: Map<number, TableTraffic>, tableId: number): TableTraffic {
  let traffic = tables.get(tableId);
  if (traffic === undefined) {
    traffic = { tableId, reads: 0, writes: 0, readUnits: 0, writeUnits: 0, throttledUnits: 0 };
    tables.set(tableId, traffic);
  }
  return traffic;
}

/** Adds up the entries of each table, multiplied by `factor`. */
export function sumByTable(entries: readonly Readonly<TableTraffic>[], factor = 1): TableTraffic[] {
  const sums = new Map<number, TableTraffic>();
  for (const entry of entries) {
    const sum = tableTrafficOf(sums, entry.tableId);
    for (const kind of ["reads", "writes", "readUnits", "writeUnits", "throttledUnits"] as const)
      sum[kind] += entry[kind] * factor;
  }
  return [...sums.values()];
}
