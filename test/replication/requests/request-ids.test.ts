import { expect, test } from "vitest";
import type { Forward } from "../../../replication/messages.js";
import { SimulatedCluster } from "../../simulator/cluster.js";
import { encodeCommand } from "../../simulator/world/register-machine.js";
import { World } from "../../simulator/world/world.js";

test("two starts with the same boot number share no request id and no operation id (R16)", async () => {
  const world = new World(1);
  const cluster = new SimulatedCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
  await cluster.start();
  const forwards: Forward[] = [];
  cluster.network.tap = (_from, _to, message) => {
    if (message.kind === "forward") forwards.push(message);
  };
  const node = cluster.nodes[2]!;
  for (let start = 0; start < 2; start++) {
    node.crash({ powerCut: false });
    node.identity.bootCount = 1;
    await world.within(3_000, node.start());
    await world.run(world.nowMs + 200);
    await world.within(3_000, node.driver.write(0, encodeCommand({ kind: "add", key: "x", value: 1 }), {}));
  }
  expect(forwards).toHaveLength(2);
  expect(forwards[1]!.requestId).not.toBe(forwards[0]!.requestId);
  expect(forwards[1]!.operationId).not.toBe(forwards[0]!.operationId);
});
