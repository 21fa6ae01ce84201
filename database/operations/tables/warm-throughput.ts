/** Records the warm throughput that CreateTable and UpdateTable ask for. As in DynamoDB, it never decreases. */
import { warmThroughputOf, type Capacity } from "../../tables/index-settings.js";
import type { TableProperties } from "../../tables/table-definition.js";
import { checkUnits, type IndexThroughput, type WarmSpec } from "../../validation/billing.js";
import { invalid } from "../../validation/problems.js";

type ThroughputSpec = Omit<IndexThroughput, "IndexName">;

interface WarmRequest extends ThroughputSpec {
  readonly GlobalSecondaryIndexes?: readonly IndexThroughput[];
  readonly GlobalSecondaryIndexUpdates?: readonly {
    readonly Create?: IndexThroughput;
    readonly Update?: IndexThroughput;
  }[];
}

const ON_DEMAND_MINIMUM =
  "initial throughput for OnDemand. See: https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/" +
  "on-demand-capacity-mode.html#on-demand-capacity-mode-initial";
const CURRENT_MINIMUM = "current WarmThroughput, decreasing WarmThroughput is not supported";

/**
 * Returns `table` with the warm throughput of the table and its global indexes. `table` must already have the request's
 * other changes. Throws ValidationException if a requested value is out of range.
 */
export function withWarmThroughput<T extends TableProperties>(table: T, request: WarmRequest): T {
  const isOnDemand = table.billingMode === "PAY_PER_REQUEST";
  const changed = raised(table, "table", isOnDemand, request.WarmThroughput);
  if (table.derived === undefined) return changed;
  const asked = askedThroughput(request);
  const globalIndexes = table.derived.globalIndexes.map((index) =>
    raised(index, `index ${index.name}`, isOnDemand, asked.get(index.name)?.WarmThroughput),
  );
  return { ...changed, derived: { ...table.derived, globalIndexes } };
}

/** Returns what the request asks for each global index by name, and for the table under "". */
export function askedThroughput(request: WarmRequest): ReadonlyMap<string, ThroughputSpec> {
  const specs =
    request.GlobalSecondaryIndexes ??
    request.GlobalSecondaryIndexUpdates?.flatMap(({ Create, Update }) => Create ?? Update ?? []);
  return new Map<string, ThroughputSpec>(specs?.map((spec) => [spec.IndexName, spec])).set("", request);
}

/** Records a value even if none was asked for, so that it outlasts a later decrease of the provisioned throughput. */
function raised<C extends Capacity>(
  target: C,
  subject: string,
  isOnDemand: boolean,
  asked: WarmSpec = {},
): C {
  const checked = (kind: "Read" | "Write", unitsMin: number): number => {
    const member = `${kind}UnitsPerSecond` as const;
    const units = asked[member] ?? unitsMin;
    checkUnits(member, units);
    if (units >= unitsMin) return units;
    const initial = isOnDemand ? ON_DEMAND_MINIMUM : `${kind}CapacityUnits of ProvisionedThroughput`;
    const minimum = target.warmThroughput === undefined ? initial : CURRENT_MINIMUM;
    throw invalid(`Requested ${member} for WarmThroughput for ${subject} is lower than ${minimum}`);
  };
  const { readUnits, writeUnits } = warmThroughputOf(target, isOnDemand);
  return {
    ...target,
    warmThroughput: { readUnits: checked("Read", readUnits), writeUnits: checked("Write", writeUnits) },
  };
}
