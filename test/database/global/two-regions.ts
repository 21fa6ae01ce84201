/** What the tests of the API of global tables share. */
import type { TableDefinition } from "../../../database/tables/table-definition.js";
import { createTable } from "../../support/tables.js";
import { LinkedRegions } from "../../support/linked-regions.js";
import { runUntil } from "../../support/run-clock.js";

export const [US, EU, ASIA] = ["us-east-1", "eu-west-1", "ap-south-1"];
export const TableName = "Things";
export const Item = { p: { S: "a" } };

export function replicaUpdate(action: "Create" | "Update" | "Delete" | "Disassociate", RegionName: string) {
  return {
    TableName,
    ReplicaUpdates: [{ [action]: { RegionName, DisassociationMode: "WAIT_FOR_REPLICATION" } }],
  };
}

/** Starts linked regions, with a table of one item in `US`. */
export async function withTable(others = [EU]): Promise<LinkedRegions> {
  const regions = await LinkedRegions.start([US, ...others]);
  await createTable(regions.node(US), TableName, "p:S");
  await regions.run(US, "PutItem", { TableName, Item });
  return regions;
}

/** Like `withTable`, with a replica in `EU`. */
export async function withReplica(others = [EU]): Promise<LinkedRegions> {
  const regions = await withTable(others);
  await regions.addReplica(TableName, US, EU);
  return regions;
}

export function tableIn(regions: LinkedRegions, region: string): TableDefinition | undefined {
  return regions.node(region).tables.byName(TableName)?.table;
}

export function untilOrdinary(regions: LinkedRegions, ...names: string[]): Promise<void> {
  return runUntil(regions.clock, () =>
    names.every((name) => tableIn(regions, name)?.derived?.global === undefined),
  );
}

/** Resolves to the code and message of the error, or to "ok". */
export function endOf(request: Promise<unknown>): Promise<string> {
  return request.then(() => "ok", String);
}
