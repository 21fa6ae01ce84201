/** Goal: the preferred leader gets its partition although writes never stop, and none of them fails (R12). */
import { expect, test } from "vitest";
import { encodeCommand } from "../../simulator/log/register-machine.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { World } from "../../simulator/world/world.js";

test("a leader that always has writes in flight hands over to the preferred one", async () => {
  const world = new World(1);
  const shape = { nodeCount: 3, partitionCount: 1, replicationFactor: 3, settings: { handOverAfterMs: 500 } };
  const cluster = new ReplicaCluster(world, shape);
  for (const node of cluster.nodes) await cluster.startNode(node);
  await world.run(world.nowMs + 1_000);
  const [first, second] = cluster.nodes;
  const put = () => second!.driver.write(0, encodeCommand({ kind: "put", key: "k", value: 1 }), {});
  await world.within(5_000, put());
  await world.run(world.nowMs + 100);
  first!.driver.replicaOf(0)!.handOver(second!.nodeId);
  await world.run(world.nowMs + 100);
  expect(cluster.leaderOf(0)).toBe(second);

  const writes: Promise<unknown>[] = [];
  for (const endMs = world.nowMs + 4_000; world.nowMs < endMs && cluster.leaderOf(0) !== first;) {
    writes.push(put());
    await world.run(world.nowMs + 0.5);
  }
  expect(cluster.leaderOf(0)).toBe(first);
  await world.within(5_000, Promise.all(writes));
});
