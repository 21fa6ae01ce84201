import { expect, test } from "vitest";
import { ReplicaCluster } from "../log/replica-cluster.js";
import { World } from "../world/world.js";
import { describeFault } from "./faults.js";
import { Nemesis } from "./nemesis.js";

test("the fault injector cancels its scheduled restart if a crash is ended early, so a node killed later stays down", async () => {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
  await cluster.start();
  const node = cluster.nodes[0]!;
  const nemesis = new Nemesis(cluster, [], () => undefined);
  nemesis.start(
    [{ number: 1, kind: "crash", atMs: 0, durationMs: 3_000, nodes: [0, 1, 2], strength: 0 }],
    describeFault,
  );
  await world.run(world.nowMs + 100);
  nemesis.heal();
  await world.run(world.nowMs + 1_000);
  expect(node.isUp).toBe(true);
  node.crash({ powerCut: false });
  await world.run(world.nowMs + 5_000);
  expect(node.isUp).toBe(false);
});
