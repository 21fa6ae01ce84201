import { expect, test } from "vitest";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { encodeCommand } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

test("an idle partition's replicas are still compared periodically after its leader, not the preferred one, restarts", async () => {
  const world = new World(1);
  const settings = { scrubIntervalMs: 1_000 };
  const cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 1,
    replicationFactor: 3,
    settings,
  });
  const pass = (ms: number) => world.run(world.nowMs + ms);
  const [n1, n2] = [cluster.nodeOf("n1"), cluster.nodeOf("n2")];
  await cluster.start();
  n1.crash({ powerCut: false });
  await pass(200);
  await world.within(8_000, n2.driver.write(0, encodeCommand({ kind: "put", key: "k", value: 1 }), {}));
  await cluster.startNode(n1);
  await pass(3_000);
  expect(n1.driver.replicaOf(0)!.consensus.leader).toBe("n2");
  n2.crash({ powerCut: false });
  await cluster.startNode(n2);
  await pass(2_000);

  // The system group is empty, so only the partition has rows to hash.
  const before = n2.driver.counters.rowsHashed;
  await pass(5_000);
  expect(n2.driver.counters.rowsHashed).toBeGreaterThan(before);
});
