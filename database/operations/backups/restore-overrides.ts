/** Checks the overrides of a restore against its source, with DynamoDB's messages. CreateTable's checks follow. */
import { validationError } from "../../../core/errors.js";
import type { BackedUpTable } from "../../backup/records/backup-record.js";
import type { BillingMode } from "../../tables/table-definition.js";
import type { GlobalIndexSpec, IndexSpec } from "../../validation/index-spec.js";
import type { VectorIndexSpec } from "../../validation/vector-spec.js";
import { refuseMissingName } from "../tables/create-table.js";
import { creationRequest, type RestoreRequest } from "../tables/table-copy.js";
import { invalidRequest, refuseWarmThroughput } from "./backup-members.js";

type AnyIndex = Omit<IndexSpec, "KeySchema"> & Partial<IndexSpec & VectorIndexSpec>;

/** The capacity that a request sets for the table or, with a name, for a global index. */
type Capacity = {
  readonly [Member in "IndexName" | "ProvisionedThroughput" | "OnDemandThroughput"]?:
    | GlobalIndexSpec[Member]
    | undefined;
};

/** For `checkFirst`, so `input` may be anything. */
export function checkRestoreFirst(input: unknown, operation: string): void {
  const { TargetTableName, GlobalSecondaryIndexOverride: indexes } = (input ?? {}) as Readonly<
    Record<string, unknown>
  >;
  refuseMissingName({ TableName: TargetTableName });
  if (typeof TargetTableName === "string" && (TargetTableName.length < 3 || TargetTableName.length > 255))
    throw validationError("TableName must be at least 3 characters long and at most 255 characters long");
  refuseWarmThroughput(indexes, operation);
}

/** Throws ValidationException unless the overrides only leave indexes out, and set capacity that fits the billing mode. */
export function checkOverrides(source: BackedUpTable, request: RestoreRequest): void {
  const { BillingModeOverride: override, GlobalSecondaryIndexOverride: global } = request;
  const {
    ProvisionedThroughputOverride: ProvisionedThroughput,
    OnDemandThroughputOverride: OnDemandThroughput,
  } = request;
  checkCapacity({ ProvisionedThroughput, OnDemandThroughput }, source.billingMode, override);

  const copy = creationRequest(source, { TargetTableName: request.TargetTableName });
  checkIndexes(global, copy.GlobalSecondaryIndexes);
  checkIndexes(request.LocalSecondaryIndexOverride, copy.LocalSecondaryIndexes);
  checkIndexes(request.VectorIndexOverride, copy.VectorIndexes);
  const inherited = override === "PROVISIONED" ? copy.GlobalSecondaryIndexes : undefined;
  for (const index of global ?? inherited ?? []) checkCapacity(index, source.billingMode, override);
}

function checkIndexes(wanted: readonly AnyIndex[] = [], existing: readonly AnyIndex[] = []): void {
  const schemas = new Set(existing.map(schemaOf));
  const other = wanted.find((index) => !schemas.has(schemaOf(index)));
  if (other === undefined) return;
  throw invalidRequest(
    `Index ${other.IndexName} does not match a secondary index that existed in the source table and cannot be created during the restore operation`,
  );
}

/** Returns the same text for indexes that differ only in their capacity, or in an order that has no meaning. */
function schemaOf({ KeySchema = [], SearchSchema = [], Projection, ...index }: AnyIndex): string {
  return JSON.stringify([
    index.IndexName,
    KeySchema.map((key) => [key.KeyType, key.AttributeName]),
    [Projection.ProjectionType, (Projection.NonKeyAttributes ?? []).toSorted()],
    [index.VectorAttribute?.AttributeName, index.Dimensions, index.DistanceFunction],
    SearchSchema.map((element) => `${element.SearchSchemaElementType} ${element.AttributeName}`).sort(),
  ]);
}

function checkCapacity(capacity: Capacity, sourceMode: BillingMode, override: BillingMode | undefined): void {
  const problem = capacityProblem(capacity, override ?? sourceMode, override !== undefined);
  if (problem === undefined) return;
  throw invalidRequest(
    capacity.IndexName === undefined ? problem : `${problem} for index ${capacity.IndexName}`,
  );
}

/** Returns the problem that DynamoDB reports first. */
function capacityProblem(
  { IndexName, ProvisionedThroughput: units, OnDemandThroughput: limits }: Capacity,
  mode: BillingMode,
  isOverridden: boolean,
): string | undefined {
  const limit = (["MaxReadRequestUnits", "MaxWriteRequestUnits"] as const).find(
    (name) => limits?.[name] !== undefined,
  );
  const refusedLimit = (reason: string) =>
    limit && `Cannot override ${limit} for OnDemandThroughput ${reason}`;
  if (mode === "PROVISIONED" && isOverridden)
    return units === undefined
      ? "Must override ProvisionedThroughput if BillingMode is overridden to PROVISIONED"
      : refusedLimit("when BillingMode is PROVISIONED");
  if (units === undefined) {
    if (mode !== "PROVISIONED") return undefined;
    return (
      refusedLimit("unless BillingModeOverride is PAY_PER_REQUEST") ??
      (IndexName && "Must specify provisioned throughput")
    );
  }
  if (limit !== undefined || mode === "PROVISIONED")
    return refusedLimit("when ProvisionedThroughputOverride is present");
  return isOverridden
    ? "Cannot override ProvisionedThroughput if BillingMode is overridden to PAY_PER_REQUEST"
    : "Cannot override ProvisionedThroughput unless BillingMode is PROVISIONED";
}
