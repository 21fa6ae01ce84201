import { validationError } from "../../../core/errors.js";
import type { RequestContext } from "../../database.js";
import { describeReplicas } from "../../global/replica-description.js";
import { settingsOf, withSettingsShared } from "../../global/settings.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { withDerivedData } from "../../tables/derived-data.js";
import type { CatalogEntry } from "../../tables/table-catalog.js";
import { describeTable } from "../../tables/table-description.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import {
  changedThroughput,
  checkBilling,
  checkOnDemand,
  checkThroughputBounds,
} from "../../validation/billing.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import * as tableMembers from "../../validation/table-members.js";
import { changedStream, checkStreamChange } from "../../validation/stream-specification.js";
import { checkVectorIndexes } from "../../validation/vector-spec.js";
import { refuseMissingName } from "./create-table.js";
import { checkIndexUpdates, withIndexUpdates, type IndexUpdates } from "./index-updates.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import {
  REPLICA_UPDATE_MEMBERS,
  replicaPermissions,
  updateReplicas,
  type ReplicaUpdates,
} from "./replica-updates.js";
import { definedSettings, type TableSettings } from "./table-settings.js";
import { askedThroughput, withWarmThroughput } from "./warm-throughput.js";

type UpdateTableRequest = TableSettings & IndexUpdates & ReplicaUpdates;

export const updateTable: Operation<UpdateTableRequest> = {
  name: "UpdateTable",
  api: "DynamoDB",
  isForwarded: true,
  effect: "definition",
  audit: {
    request: {
      tableName: "TableName",
      createdIndexes: "GlobalSecondaryIndexUpdates.Create.IndexName",
      deletedIndexes: "GlobalSecondaryIndexUpdates.Delete.IndexName",
      createdVectorIndexes: "VectorIndexUpdates.Create.IndexName",
      deletedVectorIndexes: "VectorIndexUpdates.Delete.IndexName",
      createdReplicas: "ReplicaUpdates.Create.RegionName",
      deletedReplicas: "ReplicaUpdates.Delete.RegionName",
      disassociatedReplicas: "ReplicaUpdates.Disassociate.RegionName",
    },
  },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  // The other settings have a fixed size.
  removes: ({
    GlobalSecondaryIndexUpdates: updates = [],
    VectorIndexUpdates: vectorUpdates = [],
    ReplicaUpdates: replicaUpdates = [],
    StreamSpecification: stream,
    SSESpecification: sse,
  }) =>
    [...updates, ...vectorUpdates, ...replicaUpdates].every(({ Create }) => Create === undefined) &&
    stream?.StreamEnabled !== true &&
    sse?.KMSMasterKeyId === undefined,
  shape: structure("UpdateTableInput", {
    TableName: members.TABLE_NAME,
    AttributeDefinitions: { kind: "list", of: tableMembers.ATTRIBUTE_DEFINITIONS_ELEMENT },
    ProvisionedThroughput: members.PROVISIONED_THROUGHPUT,
    BillingMode: tableMembers.BILLING_MODE,
    GlobalSecondaryIndexUpdates: tableMembers.GLOBAL_INDEX_UPDATES,
    WarmThroughput: tableMembers.WARM_THROUGHPUT,
    ...REPLICA_UPDATE_MEMBERS,
    GlobalTableWitnessUpdates: {
      kind: "unsupported",
      feature: "Witnesses and MultiRegionConsistency STRONG",
    },
    GlobalTableSettingsReplicationMode: tableMembers.ACROSS_ACCOUNTS,
    VectorIndexUpdates: tableMembers.VECTOR_INDEX_UPDATES,
    ...tableMembers.SETTINGS,
  }),
  checkFirst: refuseMissingName,
  permissions: (request, services) => [
    ...onTable("dynamodb:UpdateTable")(request, services),
    ...replicaPermissions(request, services),
  ],

  async run(request, context, services) {
    const changes = changesIn(request);
    const table = changes.some((name) => name in REPLICA_UPDATE_MEMBERS)
      ? await updateReplicas(request, changes, context, services)
      : await updateSettings(request, context, services);
    const { config, regions, statistics } = services;
    const stats = await statistics.of(table);
    const description = describeTable(config, table, "UPDATING", stats, askedThroughput(request));
    return jsonResponse({
      TableDescription: { ...description, ...describeReplicas(regions, config, table) },
    });
  },
};

async function updateSettings(
  request: UpdateTableRequest,
  context: RequestContext,
  services: Services,
): Promise<TableDefinition> {
  if (request.BillingMode === "PROVISIONED" && request.ProvisionedThroughput === undefined) {
    throw validationError(
      "One or more parameter values were invalid: ProvisionedThroughput must be specified when BillingMode is PROVISIONED",
    );
  }
  if (request.ProvisionedThroughput !== undefined) checkThroughputBounds(request.ProvisionedThroughput);
  checkStreamChange(request.StreamSpecification);
  checkIndexUpdates(request);

  const change = ({ table }: CatalogEntry): TableDefinition =>
    withSettingsShared(services.regions, settingsOf(table), updatedTable(table, request, services));
  return (await services.tables.change(request.TableName, change, context)).table;
}

/** Returns the names of the members that change something. Throws ValidationException if there are none. */
function changesIn(request: UpdateTableRequest): string[] {
  const changes = Object.entries(request)
    .filter(([name, value]) => value !== undefined && name !== "TableName" && name !== "AttributeDefinitions")
    .map(([name]) => name);
  const emptyIndexes = changes.length === 1 && request.GlobalSecondaryIndexUpdates?.length === 0;
  if (changes.length > 0 && !emptyIndexes) return changes;
  throw validationError(
    "At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates or " +
      "SSESpecification or ReplicaUpdates is required",
  );
}

/** Returns the table with the changes of a valid request. Throws CoveyError if they do not fit it. */
export function updatedTable(
  table: TableDefinition,
  request: UpdateTableRequest,
  services: Services,
): TableDefinition {
  // A stream's records are deleted a day after the time at which it was disabled (X21).
  const nowMs = services.time.latest(services.clock.wallMs());
  const { StreamSpecification: stream } = request;
  const changedTable: TableDefinition = {
    ...(stream ? withDerivedData(table, changedStream(table, stream, nowMs)) : table),
    ...changedBilling(table, request, nowMs),
    replacedThroughput: { atRevision: table.revision + 1, ...table.throughput },
    ...definedSettings(request, services.config, table.keyring !== undefined, table),
  };
  const withIndexes = withIndexUpdates(table, changedTable, request, nowMs);
  checkVectorIndexes(withIndexes);
  return withWarmThroughput(withIndexes, request);
}

function changedBilling(
  table: TableDefinition,
  request: UpdateTableRequest,
  nowMs: number,
): Partial<TableDefinition> {
  const mode = request.BillingMode ?? table.billingMode;
  const asked = request.ProvisionedThroughput;
  checkOnDemand(undefined, request.OnDemandThroughput ?? {}, mode, { isNew: false });
  if (mode === "PAY_PER_REQUEST") {
    checkBilling(mode, asked);
    if (table.billingMode === mode) return {};
    return { billingMode: mode, onDemandSinceMs: nowMs, throughput: { readUnits: 0, writeUnits: 0 } };
  }
  if (asked === undefined) return {};
  checkBilling(mode, asked);
  const throughput = changedThroughput(table.throughput, asked, undefined, nowMs);
  return { billingMode: mode, throughput, onDemandThroughput: undefined };
}
