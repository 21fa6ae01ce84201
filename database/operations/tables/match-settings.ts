/** Applies the settings that other regions have changed, with the checks that a client's request would pass (G17). */
import { z } from "zod";
import { CoveyError, validationError } from "../../../core/errors.js";
import { list } from "../../../core/json-document.js";
import type { GlobalTable } from "../../global/global-table.js";
import { printable } from "../../global/links.js";
import {
  BILLING_SETTING,
  CAPACITY_SETTING,
  CLASS_SETTING,
  differingSettings,
  ENCRYPTION_SETTING,
  INDEX_SETTING,
  settingsOf,
  sharedSettingsOf,
  TTL_SETTING,
  type Settings,
} from "../../global/settings.js";
import { parseFromRegion } from "../../global/sync.js";
import {
  addExpiry,
  closeExpiry,
  globalIndexNamed,
  isVectorIndex,
  withDerivedData,
  type GlobalIndex,
} from "../../tables/derived-data.js";
import { ON_DEMAND_WARM_THROUGHPUT, type Throughput } from "../../tables/index-settings.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { checkThroughputBounds } from "../../validation/billing.js";
import { checkConstraints } from "../../validation/constraint-check.js";
import { checkTypes } from "../../validation/type-check.js";
import { checkVectorIndexes } from "../../validation/vector-spec.js";
import type { Services } from "../operation.js";
import { checkIndexUpdates } from "./index-updates.js";
import { updatedTable, updateTable } from "./update-table.js";

/** Bounds the work for a hostile record. The settings that the table has come first, so deletions are always tried. */
const TRIED_SETTINGS_MAX = 128;

const pair = (min: number) => z.tuple([z.number().int().min(min), z.number().int().min(min)]);
const capacitySchema = z.tuple([pair(0), pair(Number.MIN_SAFE_INTEGER).nullable()]);

const creations = list(z.object({ Create: z.looseObject({}) }), 1, 1).optional();
const indexSchema = z.object({
  AttributeDefinitions: z.unknown(),
  GlobalSecondaryIndexUpdates: creations,
  VectorIndexUpdates: creations,
});

/**
 * Returns the table one step closer to the shared settings, or `table` itself if it matches or must wait for an index.
 * Throws CoveyError if no step is left but one that does not fit this table.
 */
export function matchSettings(table: GlobalTable, services: Services): TableDefinition {
  const [own, wanted] = [settingsOf(table), sharedSettingsOf(table)];
  let failure: CoveyError | undefined;
  const differing = differingSettings(own, wanted);
  // One step applies all capacity.
  const capacity = differing.find(isCapacity);
  for (const name of differing
    .filter((one) => one === capacity || !isCapacity(one))
    .slice(0, TRIED_SETTINGS_MAX)) {
    try {
      const changed = stepFor(name, wanted, table, services);
      if (differingSettings(own, settingsOf(changed)).length > 0) return changed;
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      failure ??= validationError(
        `the setting ${name} from another region cannot be applied: ${printable(error.message)}`,
      );
    }
  }
  if (failure !== undefined) throw failure;
  return table;
}

function isCapacity(name: string): boolean {
  return name === BILLING_SETTING || name.startsWith(CAPACITY_SETTING);
}

function stepFor(name: string, wanted: Settings, table: GlobalTable, services: Services): TableDefinition {
  if (isCapacity(name)) return withCapacity(table, wanted, services);
  const value = wanted.get(name) ?? "";
  const changed = withSetting(table, name, value, services);
  // A value that is written differently would never match, and be deleted and created again forever.
  const [before, after] = [settingsOf(table).get(name), settingsOf(changed).get(name)];
  if (changed !== table && (!before || after) && after !== value)
    throw validationError("it is not in canonical form");
  return changed;
}

function withSetting(table: GlobalTable, name: string, value: string, services: Services): TableDefinition {
  if (name === TTL_SETTING) return withExpiry(table, value);
  if (name === CLASS_SETTING)
    return updated(table, { TableClass: parseFromRegion("class", z.string(), value) }, services);
  if (name === ENCRYPTION_SETTING)
    return updated(table, { SSESpecification: { Enabled: value !== "" } }, services);
  if (name.startsWith(INDEX_SETTING))
    return withIndex(table, name.slice(INDEX_SETTING.length), value, services);
  throw validationError("it is unknown");
}

/** Applies members of UpdateTable that have not been checked yet. */
function updated(table: GlobalTable, members: object, services: Services): TableDefinition {
  const request = checkTypes(updateTable.shape, { ...members, TableName: table.name });
  checkConstraints(updateTable.shape, request);
  checkIndexUpdates(request);
  return updatedTable(table, { ...request, TableName: table.name }, services);
}

function withExpiry(table: GlobalTable, value: string): TableDefinition {
  const { derived } = table;
  if (derived.expiry !== undefined)
    return derived.expiry.state === "closing"
      ? table
      : withDerivedData(table, closeExpiry(derived, derived.expiry));
  return withDerivedData(
    table,
    addExpiry(derived, parseFromRegion("attribute", z.string().min(1).max(255), value)),
  );
}

/** An index that differs is deleted first. */
function withIndex(
  table: GlobalTable,
  IndexName: string,
  value: string,
  services: Services,
): TableDefinition {
  if (table.derived.globalIndexes.some(({ state }) => state !== "active")) return table;
  const index = globalIndexNamed(table, IndexName);
  if (index !== undefined) {
    const member = isVectorIndex(index) ? "VectorIndexUpdates" : "GlobalSecondaryIndexUpdates";
    return updated(table, { [member]: [{ Delete: { IndexName } }] }, services);
  }

  const members = parseFromRegion("index", indexSchema, value);
  // The next step gives the index its own capacity.
  for (const { Create } of table.billingMode === "PROVISIONED"
    ? (members.GlobalSecondaryIndexUpdates ?? [])
    : [])
    Create["ProvisionedThroughput"] = {
      ReadCapacityUnits: table.throughput.readUnits,
      WriteCapacityUnits: table.throughput.writeUnits,
    };
  return updated(table, members, services);
}

/** Concurrent changes can pair a billing mode with another mode's capacity. The mode then decides, in the same way everywhere. */
function withCapacity(table: GlobalTable, wanted: Settings, { clock }: Services): TableDefinition {
  const billingMode = parseFromRegion(
    "billing mode",
    z.enum(["PROVISIONED", "PAY_PER_REQUEST"]),
    wanted.get(BILLING_SETTING) ?? "",
  );
  const isOnDemand = billingMode === "PAY_PER_REQUEST";
  const withUnits = <T extends Pick<GlobalIndex, "throughput" | "onDemandThroughput">>(
    target: T,
    name: string,
    fallback: Throughput,
  ): T => {
    const [[reads, writes], limits] = parseFromRegion(
      "capacity",
      capacitySchema,
      wanted.get(CAPACITY_SETTING + name) || "[[0,0],null]",
    );
    checkThroughputBounds({ ReadCapacityUnits: reads, WriteCapacityUnits: writes });
    const units = isOnDemand
      ? { readUnits: 0, writeUnits: 0 }
      : { readUnits: reads || fallback.readUnits, writeUnits: writes || fallback.writeUnits };
    const onDemandThroughput = limits ? { readUnits: limits[0], writeUnits: limits[1] } : undefined;
    return { ...target, throughput: { ...target.throughput, ...units }, onDemandThroughput };
  };
  const withOwn = withUnits(table, "", ON_DEMAND_WARM_THROUGHPUT);
  const globalIndexes = table.derived.globalIndexes.map((index) =>
    withUnits(index, index.name, withOwn.throughput),
  );
  const since = isOnDemand && table.billingMode !== billingMode && { onDemandSinceMs: clock.wallMs() };
  const changed = { ...withOwn, billingMode, ...since, derived: { ...table.derived, globalIndexes } };
  checkVectorIndexes(changed);
  return changed;
}
