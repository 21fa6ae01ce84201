import { expect, test } from "vitest";
import { ReplicaCluster } from "../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../simulator/log/replica-node.js";
import { encodeCommand } from "../simulator/log/register-machine.js";
import { World } from "../simulator/world/world.js";

test("a replica takes no entries from a leader of another configuration, until it has that one too (R31)", async () => {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
  await cluster.start();
  const [n1, n2, n3] = [cluster.nodeOf("n1"), cluster.nodeOf("n2"), cluster.nodeOf("n3")];
  const next = [{ ...cluster.configurations[0]!, epoch: 2 }, cluster.configurations.at(-1)!];
  const reconfigure = ({ driver }: ReplicaNode) => world.within(8_000, driver.reconfigure(next));
  const lastIndexOf = ({ driver }: ReplicaNode) => driver.replicaOf(0)!.consensus.lastIndex;
  await reconfigure(n1);
  await reconfigure(n2);
  await world.within(8_000, n1.driver.write(0, encodeCommand({ kind: "put", key: "x", value: 1 }), {}));
  await world.run(world.nowMs + 3_000);
  expect(lastIndexOf(n3)).toBe(0);
  await reconfigure(n3);
  await world.run(world.nowMs + 3_000);
  expect(lastIndexOf(n3)).toBe(lastIndexOf(n1));
});
