import { validationError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { withDerivedData } from "../../tables/derived-data.js";
import { describeTable } from "../../tables/table-description.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { changedThroughput, checkBilling, checkThroughputBounds } from "../../validation/billing.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import * as tableMembers from "../../validation/table-members.js";
import { changedStream, checkStreamChange } from "../../validation/stream-specification.js";
import { checkVectorIndexes } from "../../validation/vector-spec.js";
import { refuseMissingName } from "./create-table.js";
import { checkIndexUpdates, withIndexUpdates, type IndexUpdates } from "./index-updates.js";
import { onTable } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { definedSettings, type TableSettings } from "./table-settings.js";
import { withWarmThroughput } from "./warm-throughput.js";

type UpdateTableRequest = TableSettings & IndexUpdates;

export const updateTable: Operation<UpdateTableRequest> = {
  name: "UpdateTable",
  api: "DynamoDB",
  effect: "definition",
  audit: {
    request: {
      tableName: "TableName",
      createdIndexes: "GlobalSecondaryIndexUpdates.Create.IndexName",
      deletedIndexes: "GlobalSecondaryIndexUpdates.Delete.IndexName",
      createdVectorIndexes: "VectorIndexUpdates.Create.IndexName",
      deletedVectorIndexes: "VectorIndexUpdates.Delete.IndexName",
    },
  },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  // The other settings have a fixed size.
  removes: ({
    GlobalSecondaryIndexUpdates: updates = [],
    VectorIndexUpdates: vectorUpdates = [],
    StreamSpecification: stream,
    SSESpecification: sse,
  }) =>
    [...updates, ...vectorUpdates].every(({ Create }) => Create === undefined) &&
    stream?.StreamEnabled !== true &&
    sse?.KMSMasterKeyId === undefined,
  shape: structure("UpdateTableInput", {
    TableName: members.TABLE_NAME,
    AttributeDefinitions: { kind: "list", of: tableMembers.ATTRIBUTE_DEFINITIONS_ELEMENT },
    ProvisionedThroughput: members.PROVISIONED_THROUGHPUT,
    BillingMode: tableMembers.BILLING_MODE,
    GlobalSecondaryIndexUpdates: tableMembers.GLOBAL_INDEX_UPDATES,
    WarmThroughput: tableMembers.WARM_THROUGHPUT,
    ReplicaUpdates: tableMembers.GLOBAL_TABLES,
    MultiRegionConsistency: tableMembers.GLOBAL_TABLES,
    GlobalTableWitnessUpdates: tableMembers.GLOBAL_TABLES,
    GlobalTableSettingsReplicationMode: tableMembers.GLOBAL_TABLES,
    DisassociationProtectionEnabled: tableMembers.GLOBAL_TABLES,
    VectorIndexUpdates: tableMembers.VECTOR_INDEX_UPDATES,
    ...tableMembers.SETTINGS,
  }),
  checkFirst: refuseMissingName,
  permissions: onTable("dynamodb:UpdateTable"),

  async run(request, context, services) {
    refuseNothing(request);
    if (request.BillingMode === "PROVISIONED" && request.ProvisionedThroughput === undefined) {
      throw validationError(
        "One or more parameter values were invalid: ProvisionedThroughput must be specified when BillingMode is PROVISIONED",
      );
    }
    if (request.ProvisionedThroughput !== undefined) checkThroughputBounds(request.ProvisionedThroughput);
    checkStreamChange(request.StreamSpecification);
    checkIndexUpdates(request);

    const { table } = await services.tables.change(
      request.TableName,
      (current) => {
        return changed(current.table, request, services);
      },
      context,
    );
    const stats = await services.statistics.of(table);
    const description = describeTable(services.config, table, "UPDATING", stats);
    return jsonResponse({ TableDescription: description });
  },
};

function refuseNothing(request: UpdateTableRequest): void {
  const changes = Object.entries(request)
    .filter(([name, value]) => value !== undefined && name !== "TableName" && name !== "AttributeDefinitions")
    .map(([name]) => name);
  const emptyIndexes = changes.length === 1 && request.GlobalSecondaryIndexUpdates?.length === 0;
  if (changes.length > 0 && !emptyIndexes) return;
  throw validationError(
    "At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates or " +
      "SSESpecification or ReplicaUpdates is required",
  );
}

function changed(table: TableDefinition, request: UpdateTableRequest, services: Services): TableDefinition {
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
  checkVectorIndexes(withIndexes, services.clusterVersion());
  return withWarmThroughput(withIndexes, request);
}

function changedBilling(
  table: TableDefinition,
  request: UpdateTableRequest,
  nowMs: number,
): Partial<TableDefinition> {
  const mode = request.BillingMode ?? table.billingMode;
  const asked = request.ProvisionedThroughput;
  if (mode === "PAY_PER_REQUEST") {
    checkBilling(mode, asked);
    if (table.billingMode === mode) return {};
    return { billingMode: mode, onDemandSinceMs: nowMs, throughput: { readUnits: 0, writeUnits: 0 } };
  }
  if (asked === undefined) return {};
  checkBilling(mode, asked);
  return { billingMode: mode, throughput: changedThroughput(table.throughput, asked, undefined, nowMs) };
}
