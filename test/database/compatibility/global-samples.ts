/** The samples of global tables; see samples.ts. */
import { addFakeReplica, PEER } from "../../support/fake-region.js";
import type { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const TableName = "Global";
const RegionName = PEER.name;
const Create = { RegionName, GlobalSecondaryIndexes: [{ IndexName: "global" }] };
const Disassociate = { RegionName: "us-east-1", DisassociationMode: "WAIT_FOR_REPLICATION" };

export async function addGlobalTable(node: SingleNode): Promise<SingleNode> {
  await createTable(node, TableName, "p:S");
  await addFakeReplica(node, TableName);
  await node.run("UpdateTable", { TableName, DisassociationProtectionEnabled: false });
  return node;
}

export const GLOBAL_SAMPLES: readonly (readonly [operation: string, request: Record<string, unknown>])[] = [
  ["UpdateTable", { TableName: "Others", ReplicaUpdates: [{ Create }], MultiRegionConsistency: "EVENTUAL" }],
  ["UpdateTable", { TableName, ReplicaUpdates: [{ Delete: { RegionName } }] }],
  ["UpdateTable", { TableName, ReplicaUpdates: [{ Disassociate }] }],
  ["UpdateTable", { TableName, DisassociationProtectionEnabled: true }],
  ["DescribeTable", { TableName }],
  ["CreateGlobalTable", { GlobalTableName: TableName, ReplicationGroup: [{ RegionName }] }],
  ["UpdateGlobalTable", { GlobalTableName: TableName, ReplicaUpdates: [{ Create: { RegionName } }] }],
  [
    "UpdateGlobalTableSettings",
    {
      GlobalTableName: TableName,
      GlobalTableBillingMode: "PROVISIONED",
      GlobalTableProvisionedWriteCapacityUnits: 5,
      GlobalTableProvisionedWriteCapacityAutoScalingSettingsUpdate: { MinimumUnits: 5 },
      GlobalTableGlobalSecondaryIndexSettingsUpdate: [{ IndexName: "global" }],
      ReplicaSettingsUpdate: [{ RegionName }],
    },
  ],
];
