import { expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { runFor } from "../../support/run-clock.js";
import {
  ASIA,
  endOf,
  EU,
  Item,
  replicaUpdate,
  tableIn,
  TableName,
  untilOrdinary,
  US,
  withReplica,
  withTable,
} from "./two-regions.js";
import { createTable } from "../../support/tables.js";

const CREATE = replicaUpdate("Create", EU);

it.each([
  ["the local region", replicaUpdate("Create", US), "local region"],
  ["deleting the local region", replicaUpdate("Delete", US), "local region"],
  ["a region without a link", replicaUpdate("Create", ASIA), "covey region link"],
  ["deleting a replica that does not exist", replicaUpdate("Delete", EU), "not found"],
  ["disassociating another region", replicaUpdate("Disassociate", EU), "send the request to"],
  ["disassociating an ordinary table", replicaUpdate("Disassociate", US), "not a global table"],
  ["strong consistency", { ...CREATE, MultiRegionConsistency: "STRONG" }, "STRONG is not supported"],
  ["a consistency without a replica", { MultiRegionConsistency: "EVENTUAL" }, "only be specified"],
  ["a replica with another change", { ...CREATE, DeletionProtectionEnabled: true }, "cannot be combined"],
  ["two replicas", { ReplicaUpdates: [...CREATE.ReplicaUpdates, ...CREATE.ReplicaUpdates] }, "one at a time"],
  ["an update without an action", { ReplicaUpdates: [{ Create: null }] }, "exactly one action"],
])("UpdateTable refuses %s, and changes nothing", async (_what, request, reason) => {
  const regions = await withTable();
  const before = tableIn(regions, US);
  expect(await endOf(regions.run(US, "UpdateTable", { TableName, ...request }))).toMatch(
    new RegExp(`^ValidationException.*${reason}`),
  );
  expect(tableIn(regions, US)).toBe(before);
  expect(regions.calls).toEqual([]);
});

it("both tables stay as they are if the other region has one of that name", async () => {
  const regions = await withTable();
  await createTable(regions.node(EU), TableName, "p:S");
  await expect(regions.run(US, "UpdateTable", CREATE)).rejects.toThrow(
    `${EU}: A table named Things already exists`,
  );
  for (const region of [US, EU]) expect(tableIn(regions, region)).toMatchObject({ revision: 1 });
});

it("a retry after a lost reply adopts the replica that the first attempt created", async () => {
  const regions = await withTable();
  regions.intercept = async ({ to, operation, input }) => {
    regions.intercept = undefined;
    await regions.node(to).run(operation, input);
    throw new CoveyError("InternalServerError", "timed out", { outcome: "unknown" });
  };
  await expect(regions.run(US, "UpdateTable", CREATE)).rejects.toMatchObject({ outcome: "unknown" });
  const { uuid } = tableIn(regions, EU)!;
  await runFor(regions.clock, 10_000);
  await regions.addReplica(TableName, US, EU);
  expect(tableIn(regions, EU)!.uuid).toBe(uuid);
  expect((await regions.run(EU, "Scan", { TableName })).Items).toEqual([Item]);
});

it("a global table describes its other region, and refuses a second replica there and the end of its stream", async () => {
  const regions = await withReplica();
  expect((await regions.run(US, "DescribeTable", { TableName })).Table).toMatchObject({
    GlobalTableVersion: "2019.11.21",
    StreamSpecification: { StreamViewType: "NEW_AND_OLD_IMAGES" },
    Replicas: [{ RegionName: EU, ReplicaStatus: "ACTIVE" }],
  });
  await expect(regions.run(US, "UpdateTable", CREATE)).rejects.toThrow("already exists");
  await expect(
    regions.run(EU, "UpdateTable", { TableName, StreamSpecification: { StreamEnabled: false } }),
  ).rejects.toThrow("cannot be disabled");
});

it("a new region must be linked with every region of the table", async () => {
  const regions = await withReplica([EU, ASIA]);
  await regions.admin(ASIA).unlink(EU);
  await expect(regions.addReplica(TableName, US, ASIA)).rejects.toThrow(`no link to the region ${EU}`);
  expect(tableIn(regions, ASIA)).toBeUndefined();
});

it("a sixth region is refused", async () => {
  const regions = await withReplica([EU, "c", "d", "e", "f"]);
  for (const region of ["c", "d", "e"]) await regions.addReplica(TableName, US, region);
  expect(await endOf(regions.addReplica(TableName, US, "f"))).toMatch(/^LimitExceededException/);
});

it("a replica is deleted only without deletion protection, and can then be created again", async () => {
  const regions = await withReplica();
  await regions.run(EU, "UpdateTable", { TableName, DeletionProtectionEnabled: true });
  await expect(regions.run(US, "UpdateTable", replicaUpdate("Delete", EU))).rejects.toThrow(
    "protected against deletion",
  );
  await regions.run(EU, "UpdateTable", { TableName, DeletionProtectionEnabled: false });
  const { TableDescription } = await regions.run(US, "UpdateTable", replicaUpdate("Delete", EU));
  expect(TableDescription.Replicas).toMatchObject([{ ReplicaStatus: "DELETING" }]);
  await untilOrdinary(regions, US, EU);
  expect(tableIn(regions, EU)).toBeUndefined();
  await regions.addReplica(TableName, US, EU);
  expect((await regions.run(EU, "Scan", { TableName })).Items).toEqual([Item]);
});

it("a replica is disassociated only without its protection, and both tables then keep their items and take writes", async () => {
  const regions = await withReplica();
  await expect(regions.run(EU, "UpdateTable", replicaUpdate("Disassociate", EU))).rejects.toThrow(
    "protected against disassociation",
  );
  await regions.run(EU, "UpdateTable", { TableName, DisassociationProtectionEnabled: false });
  await regions.run(EU, "UpdateTable", replicaUpdate("Disassociate", EU));
  await untilOrdinary(regions, US, EU);
  for (const region of [US, EU])
    expect(
      await regions.run(region, "DeleteItem", { TableName, Key: Item, ReturnValues: "ALL_OLD" }),
    ).toEqual({ Attributes: Item });
});
