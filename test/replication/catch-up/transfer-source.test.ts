/**
 * A node serves at most two snapshots concurrently. In these tests, two receivers request their first chunk and go
 * silent, and then a third receiver requests a snapshot.
 */
import { beforeEach, expect, test } from "vitest";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { encodeCommand } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

let world: World;
let cluster: ReplicaCluster;

beforeEach(async () => {
  world = new World(1);
  const settings = { chunkBytesMax: 5, scrubIntervalMs: 0 };
  cluster = new ReplicaCluster(world, { nodeCount: 4, partitionCount: 1, replicationFactor: 3, settings });
  await cluster.start();
  await world.run(world.nowMs + 200);
  const command = encodeCommand({ kind: "putAll", keys: ["a", "b", "c"], value: 1 });
  await world.within(8_000, cluster.nodeOf("n1").driver.write(0, command, {}));
  await configureSource(2, ["n4"]);
  expect([await isServed("n4"), await isServed("n2")]).toEqual([true, true]);
});

async function configureSource(epoch: number, learners: readonly string[]): Promise<void> {
  const configurations = cluster.configurations.with(0, { epoch, voters: [["n1", "n2", "n3"]], learners });
  await world.within(1_000, cluster.nodeOf("n1").driver.reconfigure(configurations));
}

/** Requests a first chunk from n1, drops the reply, and returns whether the request was accepted. */
async function isServed(receiver: string): Promise<boolean | undefined> {
  let served: boolean | undefined;
  cluster.network.intercept = ({ to, message }) => {
    if (to !== receiver || message.kind !== "transferChunk") return false;
    served = !message.refused;
    return true;
  };
  const { catchUp, consensus } = cluster.nodeOf("n1").driver.replicaOf(0)!;
  catchUp.receive(receiver, {
    kind: "transferRequest",
    ...consensus.header,
    transferId: 1,
    afterKey: undefined,
  });
  await world.run(world.nowMs + 1_000, () => served !== undefined);
  return served;
}

test("a replica that is already sending snapshots to two peers refuses a third", async () => {
  expect(await isServed("n3")).toBe(false);
});

test("canceling a replica move frees its snapshot transfer slot, so that another replica can get a snapshot", async () => {
  await configureSource(3, []);
  expect(await isServed("n3")).toBe(true);
});
