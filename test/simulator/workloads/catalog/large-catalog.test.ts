/** An unsafe recovery of a system group whose tables do not fit in one command (R33). All times are virtual. */
import { expect, it } from "vitest";
import { topologyRecordsIn } from "../../../../cluster/topology/topology-record.js";
import { encodeTable, TABLE_PREFIX } from "../../../../database/tables/table-record.js";
import { MEBIBYTE } from "../../../../replication/message-limits.js";
import { tableRequest } from "../../../support/tables.js";
import { startCluster } from "../../cluster.js";

const TABLE_COUNT = 34;

it("an unsafe recovery skips each number of a large catalog once, even if the survivor restarts halfway", async () => {
  const cluster = await startCluster({ nodeCount: 3, partitionCount: 1 });
  const { world } = cluster;
  const run = <T>(work: Promise<T>): Promise<T> => world.within(200_000, work);
  const [survivor, victims] = [cluster.nodes[0]!, cluster.nodes.slice(1)];
  for (let i = 0; i < TABLE_COUNT; i++) {
    await run(cluster.createTable(tableRequest(`Table${i}`, "pk:S")));
    const { table, version } = survivor.tables.byName(`Table${i}`)!;
    const value = encodeTable({ ...table, tags: [{ Key: "large", Value: "x".repeat(MEBIBYTE) }] });
    const change = { key: TABLE_PREFIX + table.name, expectedVersion: version, value };
    await run(survivor.services.systemGroup.compareAndSet([change]));
  }
  for (const victim of victims) {
    victim.crash({ powerCut: true });
    victim.isGone = true;
  }
  await world.run(world.nowMs + 60_000);
  const lost = victims.map(({ nodeId }) => nodeId);
  void survivor.call(async ({ services: { admin } }) => {
    const plan = await admin.planRecovery(lost);
    if ("planId" in plan) await admin.commitRecovery(lost, plan);
  });

  const skips = (): number[] => survivor.tables.all().map(({ revision }) => Math.floor(revision / 10_000));
  await world.run(world.nowMs + 3_000, () => skips().includes(1));
  expect(new Set(skips())).toEqual(new Set([0, 1]));
  expect(survivor.tables.lastId).toBe(TABLE_COUNT + 10_000);
  survivor.crash({ powerCut: true });
  void survivor.start();
  await run(cluster.until("the cluster settles", () => cluster.isSettled, 10_000));
  expect(skips()).toEqual(new Array(TABLE_COUNT).fill(1));
  expect(survivor.tables.lastId).toBe(TABLE_COUNT + 10_000);
  expect(topologyRecordsIn(survivor.services.systemGroup).topology?.lineage).toBeDefined();
});
