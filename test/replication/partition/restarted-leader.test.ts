import { expect, test } from "vitest";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { encodeCommand } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

/** Enough simulated time for two maintenance rounds and an election. */
const COMMITTED_MS = 2_300;

const CASES = [1, 2, 3, 4, 5, 6].flatMap((seed) => [true, false].map((powerCut) => ({ seed, powerCut })));

test.each(CASES)(
  "an entry is committed soon when its leader restarts immediately (T8; seed $seed, power cut: $powerCut)",
  async ({ seed, powerCut }) => {
    const world = new World(seed);
    const settings = { scrubIntervalMs: 0 };
    const cluster = new ReplicaCluster(world, {
      nodeCount: 3,
      partitionCount: 1,
      replicationFactor: 3,
      settings,
    });
    await cluster.start();
    await world.run(world.nowMs + 200);
    const command = encodeCommand({ kind: "put", key: "x", value: 1 });
    await world.within(2_000, cluster.nodes[0]!.driver.write(0, command, {}));
    await world.run(world.nowMs + 3_000 + 150 * seed);
    const leader = cluster.nodes.find(({ driver }) => driver.replicaOf(0)!.consensus.isLeading)!;
    const [absent, follower] = cluster.nodes.filter((node) => node !== leader);
    const { consensus } = follower!.driver.replicaOf(0)!;
    const index = consensus.lastIndex + 1;

    cluster.network.cut(leader.nodeId, absent!.nodeId, true);
    leader.disk.slowness = 1_000;
    void leader.driver.write(0, command, {});
    await world.run(world.nowMs + 10);
    expect([consensus.commitIndex, consensus.lastIndex]).toEqual([index - 1, index]);
    leader.crash({ powerCut });
    const crashedMs = world.nowMs;
    leader.disk.slowness = 1;
    await world.within(200, leader.start());

    await world.run(crashedMs + COMMITTED_MS);
    expect(consensus.commitIndex).toBeGreaterThanOrEqual(index);
  },
);
