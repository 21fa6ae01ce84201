/** Records the warm throughput that CreateTable and UpdateTable ask for. As in DynamoDB, it never decreases. */
import { warmThroughputOf, type Capacity, type WarmThroughput } from "../../tables/index-settings.js";
import type { TableProperties } from "../../tables/table-definition.js";
import { checkUnits, type IndexThroughput, type WarmSpec } from "../../validation/billing.js";
import { invalid } from "../../validation/problems.js";

interface WarmRequest {
  readonly WarmThroughput?: WarmSpec;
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
 * other changes, and `before` is the stored definition in an update. Throws ValidationException if a value is too low.
 */
export function withWarmThroughput<T extends TableProperties>(
  table: T,
  request: WarmRequest,
  before?: TableProperties,
): T {
  const isOnDemand = table.billingMode === "PAY_PER_REQUEST";
  const raise = <C extends Capacity>(subject: string, target: C, old?: Capacity, asked: WarmSpec = {}): C => {
    const current = before && old && warmThroughputOf(old, before.billingMode === "PAY_PER_REQUEST");
    const minimum = current ?? warmThroughputOf(target, isOnDemand);
    const checked = (kind: "Read" | "Write", unitsMin: number): number => {
      const member = `${kind}UnitsPerSecond` as const;
      const units = asked[member] ?? unitsMin;
      checkUnits(member, units);
      if (units >= unitsMin) return units;
      const initial = isOnDemand ? ON_DEMAND_MINIMUM : `${kind}CapacityUnits of ProvisionedThroughput`;
      throw invalid(
        `Requested ${member} for WarmThroughput for ${subject} is lower than ${current ? CURRENT_MINIMUM : initial}`,
      );
    };
    const warmThroughput: WarmThroughput = {
      readUnits: checked("Read", minimum.readUnits),
      writeUnits: checked("Write", minimum.writeUnits),
    };
    return { ...target, warmThroughput };
  };

  const raised = raise("table", table, before, request.WarmThroughput);
  if (table.derived === undefined) return raised;
  const specs =
    request.GlobalSecondaryIndexes ??
    request.GlobalSecondaryIndexUpdates?.map(({ Create, Update }) => Create ?? Update);
  const globalIndexes = table.derived.globalIndexes.map((index) =>
    raise(
      `index ${index.name}`,
      index,
      before?.derived?.globalIndexes.find(({ id }) => id === index.id),
      specs?.find((spec) => spec?.IndexName === index.name)?.WarmThroughput,
    ),
  );
  return { ...raised, derived: { ...table.derived, globalIndexes } };
}
