/**
 * Computes read and write capacity the way DynamoDB does, and builds the ConsumedCapacity member of a response.
 * `../capacity` charges these units against a table's limits.
 */
import type { IndexUnits } from "../commands/write-result.js";
import { secondaryIndexesOf, vectorIndexesOf } from "../tables/derived-data.js";
import type { TableDefinition, TableIndex } from "../tables/table-definition.js";

const READ_UNIT_BYTES = 4096;
const WRITE_UNIT_BYTES = 1024;

/** What the smallest eventually consistent read costs. */
export const READ_UNITS_MIN = 0.5;

export type ReturnConsumedCapacity = "INDEXES" | "TOTAL" | "NONE" | undefined;

/** Returns the write units for an item or index entry of size `bytes`, at least 1. */
export function writeUnits(bytes: number): number {
  return Math.max(1, Math.ceil(bytes / WRITE_UNIT_BYTES));
}

/**
 * Returns the read units for reading `bytes` in one request. A point read that finds nothing costs the same as one that
 * finds a small item.
 */
export function readUnits(
  bytes: number,
  options: { readonly strong: boolean; readonly least: number },
): number {
  const units = Math.max(options.least, Math.ceil(bytes / READ_UNIT_BYTES));
  return options.strong ? units : units / 2;
}

/** The capacity that a request consumed on one table. */
export interface Consumption {
  readonly table: TableDefinition;
  /** Units consumed by the table itself, excluding its indexes. */
  readonly tableUnits: number;
  readonly indexUnits?: readonly IndexUnits[] | undefined;
}

interface Units {
  readonly CapacityUnits: number;
}

export interface ConsumedCapacity extends Units {
  readonly TableName: string;
  readonly Table?: Units;
  readonly LocalSecondaryIndexes?: Readonly<Record<string, Units>>;
  readonly GlobalSecondaryIndexes?: Readonly<Record<string, Units>>;
  readonly VectorIndexes?: Readonly<Record<string, { readonly VectorWriteRequestBytes: number }>>;
}

export function totalUnits({ tableUnits, indexUnits }: Consumption): number {
  return indexUnits?.reduce((sum, { units }) => sum + units, tableUnits) ?? tableUnits;
}

/**
 * Returns the ConsumedCapacity member, or `undefined` if the client did not ask for it. Indexes that consumed nothing
 * are omitted.
 */
export function consumedCapacity(
  asked: ReturnConsumedCapacity,
  consumption: Consumption,
): ConsumedCapacity | undefined {
  if (asked !== "TOTAL" && asked !== "INDEXES") return undefined;
  const { table, tableUnits, indexUnits = [] } = consumption;
  const total = totalUnits(consumption);
  if (asked === "TOTAL") return { TableName: table.name, CapacityUnits: total };
  const asUnits = ({ units }: IndexUnits): Units => ({ CapacityUnits: units });
  const local = namedUnits(table.localIndexes, indexUnits, asUnits);
  const global = namedUnits(secondaryIndexesOf(table), indexUnits, asUnits);
  const vector = namedUnits(vectorIndexesOf(table), indexUnits, ({ vectorBytes = 0 }) => ({
    VectorWriteRequestBytes: vectorBytes,
  }));
  return {
    TableName: table.name,
    CapacityUnits: total,
    Table: { CapacityUnits: tableUnits },
    ...(local && { LocalSecondaryIndexes: local }),
    ...(global && { GlobalSecondaryIndexes: global }),
    ...(vector && { VectorIndexes: vector }),
  };
}

/** Adds ReadCapacityUnits or WriteCapacityUnits next to each CapacityUnits, because transactions report both. */
export function withReadWriteUnits(capacity: ConsumedCapacity, kind: "Read" | "Write"): ConsumedCapacity {
  const twice = <T extends Units>(units: T): T => ({
    ...units,
    [`${kind}CapacityUnits`]: units.CapacityUnits,
  });
  const byName = (indexes: Readonly<Record<string, Units>>): Record<string, Units> =>
    Object.fromEntries(Object.entries(indexes).map(([name, units]) => [name, twice(units)]));
  const { Table: table, LocalSecondaryIndexes: local, GlobalSecondaryIndexes: global } = capacity;
  return {
    ...twice(capacity),
    ...(table && { Table: twice(table) }),
    ...(local && { LocalSecondaryIndexes: byName(local) }),
    ...(global && { GlobalSecondaryIndexes: byName(global) }),
  };
}

/**
 * Returns the units keyed by index name, or `undefined` if there are none. Skips a global index that the write updated
 * but that is not in this node's catalog yet.
 */
function namedUnits<T>(
  indexes: readonly TableIndex[],
  indexUnits: readonly IndexUnits[],
  describe: (units: IndexUnits) => T,
): Readonly<Record<string, T>> | undefined {
  const named = indexes.flatMap(({ id, name }) => {
    const found = indexUnits.find(({ indexId }) => indexId === id);
    return found === undefined ? [] : [[name, describe(found)] as const];
  });
  return named.length === 0 ? undefined : Object.fromEntries(named);
}

/** Sums the index units of several writes to the same table. */
export function mergeIndexUnits(lists: readonly (readonly IndexUnits[])[]): readonly IndexUnits[] {
  const sums = new Map<number, Required<IndexUnits>>();
  for (const { indexId, units, vectorBytes = 0 } of lists.flat()) {
    const sum = sums.get(indexId) ?? { units: 0, vectorBytes: 0 };
    sums.set(indexId, { indexId, units: sum.units + units, vectorBytes: sum.vectorBytes + vectorBytes });
  }
  return [...sums.values()];
}

/** Sums the capacity consumed by several requests, returning one total per table. */
export function mergeCapacities(
  capacities: readonly (ConsumedCapacity | undefined)[],
): readonly ConsumedCapacity[] {
  const merged = new Map<string, ConsumedCapacity>();
  for (const one of capacities) {
    if (one === undefined) continue;
    const other = merged.get(one.TableName);
    merged.set(one.TableName, other === undefined ? one : sumOfCapacities(other, one));
  }
  return [...merged.values()];
}

function sumOfCapacities(a: ConsumedCapacity, b: ConsumedCapacity): ConsumedCapacity {
  const sum = (x: Units | undefined, y: Units | undefined): Units => ({
    CapacityUnits: (x?.CapacityUnits ?? 0) + (y?.CapacityUnits ?? 0),
  });
  const local = sumsByName(a.LocalSecondaryIndexes, b.LocalSecondaryIndexes, sum);
  const global = sumsByName(a.GlobalSecondaryIndexes, b.GlobalSecondaryIndexes, sum);
  const vector = sumsByName(a.VectorIndexes, b.VectorIndexes, (x, y) => ({
    VectorWriteRequestBytes: x.VectorWriteRequestBytes + y.VectorWriteRequestBytes,
  }));
  return {
    TableName: a.TableName,
    ...sum(a, b),
    ...((a.Table ?? b.Table) && { Table: sum(a.Table, b.Table) }),
    ...(local && { LocalSecondaryIndexes: local }),
    ...(global && { GlobalSecondaryIndexes: global }),
    ...(vector && { VectorIndexes: vector }),
  };
}

function sumsByName<T>(
  a: Readonly<Record<string, T>> | undefined,
  b: Readonly<Record<string, T>> | undefined,
  sum: (x: T, y: T) => T,
): Readonly<Record<string, T>> | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  const sums = Object.entries(b).map(
    ([name, y]) => [name, Object.hasOwn(a, name) ? sum(a[name]!, y) : y] as const,
  );
  return { ...a, ...Object.fromEntries(sums) };
}
