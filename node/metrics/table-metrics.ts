/**
 * Requests, errors, latency and consumed capacity by table. The number of tracked tables is limited. Further tables are
 * aggregated under `(other)`, which is not a valid table name.
 */
import type { Registry } from "prom-client";
import { isThrottling, type ErrorCode } from "../../core/errors.js";
import type { Limit } from "../../database/capacity/limits.js";
import type { Direction, TableMeter } from "../../database/tables/table-meter.js";
import { metricsOf, type Sample } from "./collectors.js";
import { LatencyHistogram } from "./latency-histogram.js";

export const TABLES_MAX = 100;
export const OTHER = "(other)";
/** A table that has been idle for this long may be evicted to make room for another. */
const IDLE_MS = 3_600_000;

/** These histograms have fewer buckets than the per-operation one, because there are many more of them. */
const DURATION_BOUNDS_SECONDS = [0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10];
/** Buckets range from one second to one day, the retention time of stream records. */
const AGE_BOUNDS_SECONDS = [1, 10, 60, 600, 3_600, 21_600, 86_400];

const DURATION = "covey_table_request_duration_seconds";
const STREAM_AGE = "covey_stream_read_age_seconds";

class OperationStats {
  readonly latency = new LatencyHistogram(DURATION_BOUNDS_SECONDS);
  readonly errors = new Map<ErrorCode, number>();
}

class TableStats {
  readonly operations = new Map<string, OperationStats>();
  readonly streamAge = new LatencyHistogram(AGE_BOUNDS_SECONDS);
  readonly consumedUnits = { read: 0, write: 0 };
  /** By the name of the global index whose limit refused them, or "" for the table's own. */
  readonly throttledUnits = new Map<string, Record<Direction, number>>();
  /**
   * `isUsed` is true if the table has been used since the last scrape. `usedMs` is the time of the last scrape at which
   * `isUsed` was true.
   */
  isUsed = true;
  usedMs = 0;
}

/** Totals since the node started. They are kept for every table, because they are small and are not metric labels. */
class TableUsage {
  requests = 0;
  throttles = 0;
  readUnits = 0;
  writeUnits = 0;
}

export class TableMetrics implements TableMeter {
  readonly #usage = new Map<string, TableUsage>();
  readonly #tables = new Map<string, TableStats>();
  readonly #monotonicMs: () => number;

  constructor(registry: Registry, monotonicMs: () => number = () => performance.now()) {
    this.#monotonicMs = monotonicMs;
    const histogram = metricsOf(registry, "histogram");
    const counter = metricsOf(registry, "counter");
    histogram(
      DURATION,
      "Duration of requests, by table and operation, excluding receiving and sending.",
      () =>
        this.#samples(({ operations }, table) =>
          [...operations].flatMap(([operation, { latency }]) =>
            latency.samples(DURATION, { table, operation }),
          ),
        ),
    );
    counter(
      "covey_table_request_errors_total",
      "Requests that failed, by table, operation and error code.",
      () =>
        this.#samples(({ operations }, table) =>
          [...operations].flatMap(([operation, { errors }]) =>
            Array.from(errors, ([code, value]) => ({ labels: { table, operation, code }, value })),
          ),
        ),
    );
    const units = (direction: Direction) => (): Sample[] =>
      this.#samples(({ consumedUnits: { [direction]: value } }, table) =>
        value === 0 ? [] : [{ labels: { table }, value }],
      );
    counter(
      "covey_consumed_read_units_total",
      "Read capacity units consumed by requests to this node, indexes included.",
      units("read"),
    );
    counter(
      "covey_consumed_write_units_total",
      "Write capacity units consumed by requests to this node, indexes included.",
      units("write"),
    );
    counter(
      "covey_throttled_units_total",
      "Capacity units that this node throttled because of a table's or global index's limit, counting each request's minimum cost.",
      () =>
        this.#samples(({ throttledUnits }, table) =>
          [...throttledUnits].flatMap(([index, byDirection]) =>
            Object.entries(byDirection).map(([direction, value]) => ({
              labels: { table, index, direction },
              value,
            })),
          ),
        ),
    );
    histogram(
      STREAM_AGE,
      "Age of the newest record in each page returned to readers of a table's stream.",
      () => this.#samples(({ streamAge }, table) => streamAge.samples(STREAM_AGE, { table })),
    );
  }

  recordRequest(table: string, operation: string, durationMs: number, error: ErrorCode | undefined): void {
    const usage = this.#usageOf(table);
    usage.requests++;
    if (isThrottling(error)) usage.throttles++;
    const { operations } = this.#of(table);
    let stats = operations.get(operation);
    if (stats === undefined) operations.set(operation, (stats = new OperationStats()));
    stats.latency.observeMs(durationMs);
    if (error !== undefined) stats.errors.set(error, (stats.errors.get(error) ?? 0) + 1);
  }

  consumed(table: string, direction: Direction, units: number): void {
    this.#of(table).consumedUnits[direction] += units;
    this.#usageOf(table)[direction === "read" ? "readUnits" : "writeUnits"] += units;
  }

  throttled(table: string, index: string | undefined, direction: Direction, units: number): void {
    const { throttledUnits } = this.#of(table);
    const name = this.#tables.has(table) ? (index ?? "") : "";
    let byDirection = throttledUnits.get(name);
    if (byDirection === undefined) throttledUnits.set(name, (byDirection = { read: 0, write: 0 }));
    byDirection[direction] += units;
  }

  streamed(table: string, ageMs: number): void {
    this.#of(table).streamAge.observeMs(Math.max(0, ageMs));
  }

  /** Returns the usage of the `existing` tables that have any, and forgets that of all others. */
  usageOf(existing: ReadonlySet<string>): ReadonlyMap<string, Readonly<TableUsage>> {
    for (const table of this.#usage.keys()) if (!existing.has(table)) this.#usage.delete(table);
    return this.#usage;
  }

  #usageOf(table: string): TableUsage {
    let usage = this.#usage.get(table);
    if (usage === undefined) this.#usage.set(table, (usage = new TableUsage()));
    return usage;
  }

  #of(table: string): TableStats {
    let stats = this.#tables.get(table);
    if (stats === undefined) {
      if (this.#tables.size >= TABLES_MAX && table !== OTHER) return this.#of(OTHER);
      this.#tables.set(table, (stats = new TableStats()));
    }
    stats.isUsed = true;
    return stats;
  }

  #samples(samplesOf: (stats: TableStats, table: string) => Sample[]): Sample[] {
    this.#makeRoom();
    return [...this.#tables].flatMap(([table, stats]) => samplesOf(stats, table));
  }

  #makeRoom(): void {
    const nowMs = this.#monotonicMs();
    for (const [table, stats] of this.#tables) {
      if (stats.isUsed) stats.usedMs = nowMs;
      stats.isUsed = false;
      if (this.#tables.size >= TABLES_MAX && nowMs - stats.usedMs > IDLE_MS) this.#tables.delete(table);
    }
  }
}

/** Exports the limits that this node enforces, for the first tables that have any. */
export function registerLimitMetrics(
  registry: Registry,
  limitsByTable: () => readonly (readonly Limit[])[],
): void {
  metricsOf(registry, "gauge")(
    "covey_capacity_limit_units",
    "Capacity units per second that this node allows a table or global index in the whole cluster.",
    () =>
      limitsByTable()
        .filter((limits) => limits.length > 0)
        .slice(0, TABLES_MAX)
        .flat()
        .map(({ table, index, direction, rate }) => ({
          labels: { table: table.name, index: index?.name ?? "", direction },
          value: rate.unitsPerSecond,
        })),
  );
}
