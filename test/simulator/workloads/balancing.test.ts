/** A replica's move for the load, which few seeds of `balancing` reach: it arrives, or is abandoned when its node dies. */
import { expect, test } from "vitest";
import { tableRequest } from "../../support/tables.js";
import { SimulatedCluster } from "../cluster.js";
import { misplacement } from "../topology/final-placement.js";
import { World } from "../world/world.js";
import { measure } from "./balancing.js";
import { keyIn } from "./indexes/simulated-table.js";

const TableName = "Hot";

/** Reads two partitions at a node that follows them, until the cluster begins to move one of these replicas. */
async function untilCopying() {
  const world = new World(1);
  const cluster = new SimulatedCluster(world, { nodeCount: 6, machineCount: 3, partitionCount: 8 });
  cluster.tunings.push(() => ({ balancing: { sampleMs: 200 } }));
  cluster.onServices.push(measure);
  await cluster.start();
  const run = <T>(work: Promise<T>) => world.within(200_000, work);
  await run(cluster.createTable(tableRequest(TableName, "pk:S")));
  const before = cluster.newest;
  const followedBy = (nodeId: string) =>
    [...before.partitions.keys()].filter((id) => before.partitions[id]!.replicas.indexOf(nodeId) > 0);
  const busy = cluster.nodes.find(({ nodeId }) => followedBy(nodeId).length >= 2)!;
  const keys = followedBy(busy.nodeId)
    .slice(0, 2)
    .map((id) => ({ pk: { S: keyIn(id, cluster) } }));
  for (const Item of keys) await run(cluster.insist("PutItem", { TableName, Item }));
  const hasMoved = () => cluster.newest.balancing !== undefined;
  for (const endMs = world.nowMs + 10_000; world.nowMs < endMs && !hasMoved();) {
    for (const Key of keys) void busy.send("GetItem", { TableName, Key, ConsistentRead: true });
    await world.run(world.nowMs + 25, hasMoved);
  }
  expect(cluster.newest.balancing?.moves).toMatchObject([{ kind: "replica", from: busy.nodeId }]);
  const expectItems = async () => {
    for (const Key of keys)
      expect(await run(cluster.insist("GetItem", { TableName, Key, ConsistentRead: true }))).toEqual({
        Item: Key,
      });
  };
  return { cluster, before, run, expectItems, move: cluster.newest.balancing!.moves[0]! };
}

test("a replica that is read too much moves to the only node that keeps the machines apart", async () => {
  const { cluster, before, run, expectItems, move } = await untilCopying();
  await run(cluster.until("the move is done", () => cluster.isSettled));
  expect(cluster.newest.partitions[move.partition]!.replicas).toEqual(
    before.partitions[move.partition]!.replicas.map((nodeId) => (nodeId === move.from ? move.to : nodeId)),
  );
  expect(misplacement(cluster.newest)).toBeUndefined();
  await expectItems();
});

test("its move is undone without an operator if that node dies", async () => {
  const { cluster, before, run, expectItems, move } = await untilCopying();
  cluster.nodeOf(move.to).crash({ powerCut: true });
  const partition = () => cluster.newest.partitions[move.partition]!;
  await run(
    cluster.until(
      "the move is undone",
      () => partition().target === undefined && partition().phase === "stable",
    ),
  );
  expect(partition().replicas).toEqual(before.partitions[move.partition]!.replicas);
  await expectItems();
});
