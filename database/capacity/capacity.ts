/**
 * Admits the reads and writes of clients, and charges what they consume (S20 to S22). A request pays its minimum
 * cost when it is admitted, so that many concurrent requests cannot all pass on one unit, and the rest afterwards.
 * Background jobs do not come through here, and so are free.
 */
import { errorForRetriedWrite, type CoveyError } from "../../core/errors.js";
import type { AttributeValue, Item } from "../../core/items/attribute-value.js";
import type { DatabaseConfig } from "../database-config.js";
import type { RequestContext } from "../database.js";
import { totalUnits, type Consumption } from "../responses/capacity.js";
import { isGlobalIndex, type TableDefinition, type TableIndex } from "../tables/table-definition.js";
import type { Direction, TableMeter } from "../tables/table-meter.js";
import type { TrafficSampler } from "../traffic/traffic-sampler.js";
import type { GrantExchange } from "./grant-exchange.js";
import { limitExceeded, limitsOf, type Limit } from "./limits.js";

/** A read or write that is about to be sent: one item or one page. */
export interface Access {
  readonly direction: Direction;
  readonly table: TableDefinition;
  /** The index that is read, if any. */
  readonly index?: TableIndex | undefined;
  /** What it pays on admission. If it fails and is never charged, that is its cost. */
  readonly units: number;
  /** The item or its key, or else the partition keys of a page. Contributor Insights show them if they are refused (H5). */
  readonly item?: Item | undefined;
  readonly partitionKeys?: readonly (readonly AttributeValue[])[] | undefined;
}

export class Capacity {
  readonly #grants: GrantExchange;
  readonly #meter: TableMeter;
  readonly #traffic: TrafficSampler;
  readonly #config: DatabaseConfig;
  readonly #limits = {
    read: new WeakMap<TableDefinition, readonly Limit[]>(),
    write: new WeakMap<TableDefinition, readonly Limit[]>(),
  };

  constructor(grants: GrantExchange, meter: TableMeter, traffic: TrafficSampler, config: DatabaseConfig) {
    this.#grants = grants;
    this.#meter = meter;
    this.#traffic = traffic;
    this.#config = config;
  }

  /** Returns the limits that this node enforces on the table and its global indexes. */
  limitsOf(table: TableDefinition, direction: Direction): readonly Limit[] {
    let limits = this.#limits[direction].get(table);
    if (limits === undefined)
      this.#limits[direction].set(table, (limits = limitsOf(table, direction, this.#config)));
    return limits;
  }

  /** Pays for the access and returns it, or throws CoveyError if a limit refuses it. */
  admit(access: Access, context: RequestContext): Access {
    if (this.limitsOf(access.table, access.direction).length > 0) this.admitSome([access], context);
    return access;
  }

  /**
   * Admits as much of a batch as the limits allow, and returns which parts. Throws CoveyError if they allow none. A
   * retried batch of writes is admitted whole or not at all, because "unprocessed" would deny its earlier attempt (S21).
   */
  admitSome(batch: readonly Access[], context: RequestContext): readonly boolean[] {
    if (isRetriedWrite(batch[0]!.direction, context)) {
      const refusal = this.refusals(batch).find((limit) => limit !== undefined);
      if (refusal !== undefined) throw this.errorOf(refusal, context);
      for (const access of batch) this.pay(access);
      return batch.map(() => true);
    }
    const refusals = batch.map((access) => {
      const limit = this.#refusal(access);
      if (limit === undefined) this.pay(access);
      return limit;
    });
    if (!refusals.includes(undefined)) throw this.errorOf(refusals[0]!, context);
    return refusals.map((limit) => limit === undefined);
  }

  /** Returns the limit that refuses each access, if any, and counts those as throttled. Pays nothing. */
  refusals(accesses: readonly Access[]): readonly (Limit | undefined)[] {
    return accesses.map((access) => this.#refusal(access));
  }

  /** Admits the access without asking the limits. */
  pay(access: Access): void {
    for (const limit of this.limitsOf(access.table, access.direction))
      if (isPaidBy(limit, access)) this.#grants.record("use", limit, access.units);
  }

  /** Returns the error for a refusal. For a retried write, its outcome is unknown (S21). */
  errorOf(limit: Limit, context: RequestContext): CoveyError {
    const error = limitExceeded(limit, { ...this.#config, region: context.region ?? this.#config.region });
    return isRetriedWrite(limit.direction, context) ? errorForRetriedWrite(error) : error;
  }

  /** Records what an admitted access has consumed, and settles the difference from what it has paid. */
  charge(access: Access, consumption: Consumption): void {
    const { direction, table } = access;
    const total = totalUnits(consumption);
    this.#meter.consumed(table.name, direction, total);
    this.#traffic.countUnits(direction === "read" ? "readUnits" : "writeUnits", table, total);
    for (const limit of this.limitsOf(table, direction)) {
      const units = unitsToward(limit, consumption) - (isPaidBy(limit, access) ? access.units : 0);
      if (units !== 0) this.#grants.record("use", limit, units);
    }
  }

  #refusal(access: Access): Limit | undefined {
    const { direction, table, index, units, item, partitionKeys = [] } = access;
    // Which indexes a write changes is not known yet, so any index in debt refuses it.
    const limit = this.limitsOf(table, direction).find(
      (one) => (direction === "write" || isPaidBy(one, access)) && !this.#grants.admits(one),
    );
    if (limit === undefined) return undefined;
    this.#grants.record("refuse", limit, units);
    this.#meter.throttled(table.name, limit.index?.name, direction, units);
    this.#traffic.countUnits("throttledUnits", table, units);
    for (const key of item === undefined ? partitionKeys : [[item[table.key.partition.name]!]])
      this.#traffic.countInsight(`${direction}s`, table, index, key, true);
    return limit;
  }
}

/** Whether an earlier attempt may have taken effect. Without an operation id, there is no earlier attempt (R11). */
export function isRetriedWrite(direction: Direction, { retry, operationId }: RequestContext): boolean {
  return direction === "write" && retry === true && operationId !== undefined;
}

function isPaidBy(limit: Limit, { index }: Access): boolean {
  return limit.index?.id === (index !== undefined && isGlobalIndex(index) ? index.id : undefined);
}

function unitsToward({ table, index }: Limit, { tableUnits, indexUnits = [] }: Consumption): number {
  const ids = index === undefined ? table.localIndexes.map(({ id }) => id) : [index.id];
  let total = index === undefined ? tableUnits : 0;
  for (const { indexId, units } of indexUnits) if (ids.includes(indexId)) total += units;
  return total;
}
