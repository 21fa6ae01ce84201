/** Defines a new table like an existing one, for a restore or a replica. */
import type { BackedUpTable } from "../../backup/records/backup-record.js";
import { secondaryIndexesOf, vectorIndexesOf, type GlobalIndex } from "../../tables/derived-data.js";
import { turnsDictionaryOff } from "../../tables/dictionary-tag.js";
import type { OnDemandThroughput, Throughput } from "../../tables/index-settings.js";
import { usedAttributes, type BillingMode } from "../../tables/table-definition.js";
import { describeIndexSchema, describeVectorSchema, tableKeySchema } from "../../tables/table-description.js";
import type { OnDemandSpec, ProvisionedThroughput } from "../../validation/billing.js";
import type { GlobalIndexSpec, IndexSpec } from "../../validation/index-spec.js";
import { schemaAttributes } from "../../validation/table-spec.js";
import type { VectorIndexSpec } from "../../validation/vector-spec.js";
import type { CreateTableRequest } from "./create-table.js";

export interface RestoreRequest {
  readonly TargetTableName: string;
  readonly BillingModeOverride?: BillingMode;
  readonly GlobalSecondaryIndexOverride?: readonly GlobalIndexSpec[];
  readonly LocalSecondaryIndexOverride?: readonly IndexSpec[];
  readonly VectorIndexOverride?: readonly VectorIndexSpec[];
  readonly ProvisionedThroughputOverride?: ProvisionedThroughput;
  readonly OnDemandThroughputOverride?: OnDemandSpec;
  readonly SSESpecificationOverride?: CreateTableRequest["SSESpecification"];
}

/**
 * Returns the CreateTable request for a copy of `source`. It has no TTL, stream, policy or deletion protection, and no
 * tag but `covey:dictionary`. Overrides must have passed `checkOverrides`.
 */
export function creationRequest(source: BackedUpTable, request: RestoreRequest): CreateTableRequest {
  const mode = request.BillingModeOverride ?? source.billingMode;
  /** The source's capacity settings apply only if its billing mode does. */
  const capacityOf = (from: Pick<GlobalIndex, "throughput" | "onDemandThroughput"> | undefined) =>
    from === undefined || mode !== source.billingMode ? {} : capacityMembers(mode, from);
  const sourceIndexes = secondaryIndexesOf(source).filter(({ state }) => state !== "closing");
  const global = (
    request.GlobalSecondaryIndexOverride ?? sourceIndexes.map((index) => describeIndexSchema(source, index))
  ).map((index) => ({ ...capacityOf(sourceIndexes.find(({ name }) => name === index.IndexName)), ...index }));
  const local =
    request.LocalSecondaryIndexOverride ??
    source.localIndexes.map((index) => describeIndexSchema(source, index));
  const KeySchema = tableKeySchema(source);
  const vector =
    request.VectorIndexOverride ??
    vectorIndexesOf(source)
      .filter(({ state }) => state !== "closing")
      .map(describeVectorSchema);
  const needed = schemaAttributes([{ KeySchema }, ...local, ...global, ...vector]);
  const { ProvisionedThroughputOverride: provisioned, OnDemandThroughputOverride: onDemand } = request;
  const encryption = request.SSESpecificationOverride ?? encryptionOf(source);
  return {
    TableName: request.TargetTableName,
    KeySchema,
    AttributeDefinitions: usedAttributes(source)
      .filter(({ name }) => needed.has(name))
      .map(({ name, type }) => ({ AttributeName: name, AttributeType: type })),
    ...(local.length > 0 && { LocalSecondaryIndexes: local }),
    ...(global.length > 0 && { GlobalSecondaryIndexes: global }),
    ...(vector.length > 0 && { VectorIndexes: vector }),
    ...(source.tags.some(turnsDictionaryOff) && { Tags: source.tags.filter(turnsDictionaryOff) }),
    BillingMode: mode,
    ...capacityOf(source),
    ...(provisioned && { ProvisionedThroughput: provisioned }),
    ...(onDemand && mode === "PAY_PER_REQUEST" && { OnDemandThroughput: onDemand }),
    ...(encryption && { SSESpecification: encryption }),
    ...(source.tableClass !== undefined && { TableClass: source.tableClass }),
  };
}

function capacityMembers(
  mode: BillingMode,
  from: { readonly throughput: Throughput; readonly onDemandThroughput?: OnDemandThroughput | undefined },
): Pick<GlobalIndexSpec, "ProvisionedThroughput" | "OnDemandThroughput"> {
  const { readUnits = 0, writeUnits = 0 } =
    (mode === "PROVISIONED" ? from.throughput : from.onDemandThroughput) ?? {};
  if (mode === "PROVISIONED")
    return { ProvisionedThroughput: { ReadCapacityUnits: readUnits, WriteCapacityUnits: writeUnits } };
  const limits = {
    ...(readUnits > 0 && { MaxReadRequestUnits: readUnits }),
    ...(writeUnits > 0 && { MaxWriteRequestUnits: writeUnits }),
  };
  return readUnits > 0 || writeUnits > 0 ? { OnDemandThroughput: limits } : {};
}

function encryptionOf({ describedEncryption }: BackedUpTable): CreateTableRequest["SSESpecification"] {
  if (describedEncryption?.isEnabled !== true) return undefined;
  const { kmsKeyId } = describedEncryption;
  return { Enabled: true, ...(kmsKeyId !== undefined && { SSEType: "KMS", KMSMasterKeyId: kmsKeyId }) };
}
