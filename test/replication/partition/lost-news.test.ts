import { expect, test } from "vitest";
import {
  APPLIED_KEY,
  encodeApplied,
  INSTALLING_KEY,
  LOG_END,
  LOG_START,
} from "../../../replication/log/records.js";
import { BALLOT_NONE } from "../../../core/ballot.js";
import { SimulatedClock } from "../../simulator/world/clock.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { CALM } from "../../simulator/world/network.js";
import { encodeCommand } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

async function threeNodes(seed: number): Promise<{ world: World; cluster: ReplicaCluster }> {
  const world = new World(seed);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 4, replicationFactor: 3 });
  await cluster.start();
  await world.run(world.nowMs + 200);
  return { world, cluster };
}

const put = (value: number): Uint8Array => encodeCommand({ kind: "put", key: "x", value });

test("replicas learn of an idle partition's last commit even if messages were dropped without a disconnect", async () => {
  const { world, cluster } = await threeNodes(1);
  await world.within(2_000, cluster.nodes[0]!.driver.write(0, put(1), {}));
  cluster.network.faults = { ...CALM, lossRate: 1 };
  await world.run(world.nowMs + 1_500);
  cluster.network.faults = CALM;
  await world.run(world.nowMs + 8_000);
  for (const { driver } of cluster.nodes) {
    expect(driver.replicaOf(0)!.visibleIndex).toBe(2);
    expect([...driver.hints().values()].map(({ entries }) => entries)).toEqual([0, 0]);
  }
});

test("a node that crashed during a snapshot transfer still serves writes, even if the last leader it knew is down", async () => {
  const { world, cluster } = await threeNodes(2);
  const [a, b] = cluster.nodes as [never, never] as unknown as typeof cluster.nodes;
  await world.within(2_000, a!.driver.write(1, put(1), {}));
  expect(a!.driver.leaderOf(1)).toBe("n2");
  // Let the third replica apply the write. Node `a` cannot vote again until it installs a snapshot containing every
  // entry it might have accepted.
  await world.run(world.nowMs + 3_000);
  a!.crash({ powerCut: false });
  b!.crash({ powerCut: false });
  // Recreate the disk state left by a crash in the middle of a transfer.
  const disk = a!.disk.open(new SimulatedClock(world, a!.skew));
  const installing = encodeApplied({ index: 2, ballot: BALLOT_NONE });
  const left = [
    { family: 1, key: INSTALLING_KEY, value: installing },
    { family: 1, key: APPLIED_KEY },
    { family: 1, key: LOG_START, end: LOG_END },
  ];
  await world.within(1_000, disk.write(left, { sync: "always" }));
  await cluster.startNode(a!);
  await world.within(8_000, a!.driver.write(1, put(2), { deadlineMs: a!.clock.monotonicMs() + 8_000 }));
});
