/** What the two restore operations share: the new table's definition with its overrides, and the start of the job. */
import { CoveyError } from "../../../core/errors.js";
import type { BackedUpTable } from "../../backup/records/backup-record.js";
import type { Commit } from "../../jobs/bulk/bulk-jobs.js";
import type { RestoreState } from "../../backup/records/load-jobs.js";
import type { RequestContext } from "../../database.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { secondaryIndexesOf, vectorIndexesOf, type GlobalIndex } from "../../tables/derived-data.js";
import type { OnDemandThroughput, Throughput } from "../../tables/index-settings.js";
import {
  statusOf,
  usedAttributes,
  type BillingMode,
  type RestoreOrigin,
  type TableProperties,
} from "../../tables/table-definition.js";
import {
  describeIndexSchema,
  describeTable,
  describeVectorSchema,
  tableArn,
  tableKeySchema,
} from "../../tables/table-description.js";
import type { OnDemandSpec, ProvisionedThroughput } from "../../validation/billing.js";
import type { GlobalIndexSpec, IndexSpec } from "../../validation/index-spec.js";
import * as members from "../../validation/members.js";
import { invalid } from "../../validation/problems.js";
import type { Shape } from "../../validation/shape.js";
import * as tableMembers from "../../validation/table-members.js";
import { schemaAttributes } from "../../validation/table-spec.js";
import type { VectorIndexSpec } from "../../validation/vector-spec.js";
import type { OperationPermission, Services } from "../operation.js";
import { newTable, type CreateTableRequest } from "../tables/create-table.js";
import { beforeDeadline } from "./deadline.js";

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

export const OVERRIDES: Readonly<Record<string, Shape>> = {
  BillingModeOverride: tableMembers.BILLING_MODE,
  GlobalSecondaryIndexOverride: tableMembers.GLOBAL_INDEXES,
  LocalSecondaryIndexOverride: tableMembers.LOCAL_INDEXES,
  ProvisionedThroughputOverride: members.PROVISIONED_THROUGHPUT,
  OnDemandThroughputOverride: tableMembers.ON_DEMAND_THROUGHPUT,
  SSESpecificationOverride: tableMembers.SSE_SPECIFICATION,
  VectorIndexOverride: tableMembers.VECTOR_INDEXES,
};

const TARGET_ACTIONS = ["Scan", "Query", "UpdateItem", "PutItem", "GetItem", "DeleteItem", "BatchWriteItem"];

/** As in DynamoDB, the caller must be allowed to read and write the items of the new table. */
export function targetPermissions(request: RestoreRequest, { config }: Services): OperationPermission[] {
  const resource = tableArn(config, request.TargetTableName);
  return TARGET_ACTIONS.map((action) => ({ action: `dynamodb:${action}`, resource }));
}

export interface RestoreSource {
  readonly definition: BackedUpTable;
  readonly origin: RestoreOrigin;
  readonly backup?: RestoreState["backup"];
  /** Commits the changes together with whatever keeps the source's objects until the job ends. */
  readonly commit: Commit;
}

/**
 * Creates the new table and its job in one write, and resolves to the response. `find` is called with the job's id and a
 * fresh catalog, again after a conflict, and not at all if an earlier attempt of the request has succeeded.
 */
export async function startRestore(
  request: RestoreRequest,
  context: RequestContext,
  services: Services,
  find: (jobId: string) => Promise<RestoreSource>,
): Promise<Uint8Array> {
  const { tables, backup, config } = services;
  const name = request.TargetTableName;
  let table: TableProperties | undefined;
  const { state } = await backup.restores.start({
    token: context.operationId,
    parameters: request,
    tenant: context.tenant,
    prepare: async (id) => {
      const source = await find(id);
      await beforeDeadline(context, services, (signal) => backup.stores.requireEverywhere(signal));
      const defined = await newTable(creationRequest(source.definition, request), services);
      refuseTakenName(name, services);
      table = { ...defined, isLoading: true, restoredFrom: source.origin };
      const creation = tables.creation(table);
      const target = { tableName: name, tableUuid: table.uuid, recoveryEpoch: services.lastRecovery() };
      return {
        state: { ...target, isLoaded: false, backup: source.backup },
        commit: (changes) => source.commit([...changes, creation]),
      };
    },
  });
  if (table?.uuid !== state.tableUuid) table = tables.byName(name)?.table;
  if (table?.uuid !== state.tableUuid)
    throw new CoveyError(
      "TableNotFoundException",
      `The restore had started, but its table was deleted: ${name}`,
    );
  return jsonResponse({ TableDescription: describeTable(config, table, statusOf(table)) });
}

function refuseTakenName(name: string, { tables }: Services): void {
  const table = tables.byName(name)?.table;
  if (table === undefined) return;
  if (statusOf(table) === "ACTIVE")
    throw new CoveyError("TableAlreadyExistsException", `Table already exists: ${name}`);
  throw new CoveyError("TableInUseException", `Table is being created or deleted: ${name}`);
}

/** Returns the CreateTable request for a copy of `source`. It has no tags, TTL, stream, policy or deletion protection. */
function creationRequest(source: BackedUpTable, request: RestoreRequest): CreateTableRequest {
  const mode = request.BillingModeOverride ?? source.billingMode;
  /** The source's capacity settings apply only if its billing mode does. */
  const capacityOf = (from: Pick<GlobalIndex, "throughput" | "onDemandThroughput"> | undefined) =>
    from === undefined || mode !== source.billingMode ? {} : capacityMembers(mode, from);
  const sourceIndexes = secondaryIndexesOf(source).filter(({ state }) => state !== "closing");
  const global = (
    request.GlobalSecondaryIndexOverride ?? sourceIndexes.map((index) => describeIndexSchema(source, index))
  ).map((index) => ({ ...capacityOf(sourceIndexes.find(({ name }) => name === index.IndexName)), ...index }));
  const local = localIndexesOf(source, request);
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
    BillingMode: mode,
    ...capacityOf(source),
    ...(provisioned && { ProvisionedThroughput: provisioned }),
    ...(onDemand && { OnDemandThroughput: onDemand }),
    ...(encryption && { SSESpecification: encryption }),
    ...(source.tableClass !== undefined && { TableClass: source.tableClass }),
  };
}

/** A local index must be one of the source's, because only those keys are known to be valid in every item. */
function localIndexesOf(source: BackedUpTable, request: RestoreRequest): readonly IndexSpec[] {
  const indexes = request.LocalSecondaryIndexOverride;
  for (const { IndexName: name, KeySchema: keys } of indexes ?? [])
    if (!source.localIndexes.some(({ sort }) => sort.name === keys[1]?.AttributeName))
      throw invalid(`Index ${name} does not match a local secondary index of the source table`);
  return indexes ?? source.localIndexes.map((index) => describeIndexSchema(source, index));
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
