import { describe, expect, test } from "vitest";
import { sourceFor } from "../../../ring/configuration.js";
import type { MembershipChange } from "../../../cluster/changes/membership-change.js";
import { commitChangesOf, planMoves } from "../../../cluster/changes/move-plan.js";
import type { Topology } from "../../../ring/topology.js";
import { decodeRead, encodeCommand, encodeRead } from "../log/register-machine.js";
import { TopologyCluster, type TopologyNode } from "./topology-cluster.js";
import { World } from "../world/world.js";

const PARTITIONS = 8;

describe("a cluster whose topology changes", () => {
  test("grows from 3 nodes to 5, and each gets its share", async () => {
    const { world, cluster } = await bootstrapped(1);
    await addToAll(world, cluster, 5);
    cluster.add("node-4").start();
    cluster.add("node-5").start();
    await settled(world, cluster, 5);
    for (const { parts } of cluster.serving) {
      const held = [...parts.replication.replicas()].length - 1;
      expect(held).toBeGreaterThanOrEqual(4);
      expect(held).toBeLessThanOrEqual(5);
    }
    expect(cluster.newest.members.map(({ state }) => state)).toEqual(Array(5).fill("active"));
    expect(await sums(world, cluster)).toEqual(Array(PARTITIONS).fill(5));
  });

  test.each([3, 1])(
    "grows from one node with a factor of %d to four with 3, and survives the first",
    async (factor) => {
      const { world, cluster } = await bootstrapped(5, 1, factor);
      await addToAll(world, cluster, 2);
      for (const size of [2, 3, 4]) {
        cluster.add(`node-${size}`).start();
        await settled(world, cluster, size);
      }
      if (factor !== 3)
        await change(world, cluster, [{ kind: "setReplicationFactor", replicationFactor: 3 }]);
      await settled(world, cluster, 4);
      expect(cluster.newest.partitions.map(({ replicas }) => replicas.length)).toEqual(
        Array(PARTITIONS).fill(3),
      );
      cluster.nodes[0]!.crash({ powerCut: true });
      await world.run(world.nowMs + 3_000);
      await change(world, cluster, [{ kind: "removeDead", nodeId: "n1" }]);
      await settled(world, cluster, 3);
      expect(await sums(world, cluster)).toEqual(Array(PARTITIONS).fill(2));
    },
  );

  test("has newcomers copy from the replicas that the schedule counts, which spares the leaders", async () => {
    const { world, cluster } = await bootstrapped(4);
    await addToAll(world, cluster, 5);
    const sources: { asked: string; named: string | undefined }[] = [];
    cluster.network.tap = (from, to, message) => {
      if (message.kind !== "transferRequest" || message.afterKey !== undefined) return;
      if (message.partition === PARTITIONS) return;
      const { replication } = cluster.nodes.find(({ nodeId }) => nodeId === from)!.parts!;
      const named = sourceFor(from, replication.configurationOf(message.partition), () => true);
      sources.push({ asked: to, named });
    };
    cluster.add("node-4").start();
    await settled(world, cluster, 4);
    expect(sources.length).toBeGreaterThanOrEqual(PARTITIONS / 2);
    expect(sources.filter(({ asked, named }) => asked !== named)).toEqual([]);
  });

  test("has a newcomer ask for a copy as soon as it is a learner (S26)", async () => {
    const { world, cluster } = await bootstrapped(4);
    const newcomer = cluster.add("node-4");
    const asked = new Set<number>();
    cluster.network.tap = (_from, _to, message) => {
      if (message.kind === "transferRequest") asked.add(message.partition);
    };
    newcomer.start();
    const learning = () =>
      [...(newcomer.parts?.replication.replicas() ?? [])].filter(({ partition }) => partition < PARTITIONS);
    await world.run(world.nowMs + 10_000, () => learning().length > 0);
    const partitions = learning().map(({ partition }) => partition);
    await world.run(world.nowMs + 20);
    expect(partitions.length).toBeGreaterThan(0);
    expect([...asked]).toEqual(expect.arrayContaining(partitions));
  });

  test("gives everything of a decommissioned member away, deletes it there and drops the member", async () => {
    const { world, cluster } = await bootstrapped(2, 4);
    await addToAll(world, cluster, 3);
    const leaving = cluster.nodes[1]!;
    await change(world, cluster, [{ kind: "decommission", nodeId: leaving.nodeId }]);
    await settled(world, cluster, 3);
    expect(cluster.newest.members.map(({ nodeId }) => nodeId)).not.toContain(leaving.nodeId);
    expect(cluster.newest.fenced).toEqual([leaving.member.storeId]);
    expect(cluster.newest.voters).not.toContain(leaving.nodeId);
    expect(await sums(world, cluster)).toEqual(Array(PARTITIONS).fill(3));
  });

  test("replaces a member that lost its disk by the node that comes back under its name", async () => {
    const { world, cluster } = await bootstrapped(3);
    await addToAll(world, cluster, 3);
    cluster.nodes[0]!.crash({ powerCut: true });
    await world.run(world.nowMs + 3_000);
    const successor = cluster.add("node-1");
    successor.start();
    await settled(world, cluster, 3);
    expect(cluster.newest.fenced).toEqual(["store-n1"]);
    expect(cluster.newest.voters.toSorted()).toEqual(["n2", "n3", "n4"]);
    expect([...successor.parts!.replication.replicas()]).toHaveLength(PARTITIONS + 1);
    expect(await sums(world, cluster)).toEqual(Array(PARTITIONS).fill(3));
  });
});

async function bootstrapped(
  seed: number,
  initialMembers = 3,
  replicationFactor = 3,
): Promise<{ world: World; cluster: TopologyCluster }> {
  const world = new World(seed);
  const cluster = new TopologyCluster(world, {
    initialMembers,
    partitionCount: PARTITIONS,
    replicationFactor,
  });
  if (process.env["SIM_LOG"] !== undefined)
    cluster.log = (nodeId, message, what) =>
      console.log(world.nowMs.toFixed(0), nodeId, message, JSON.stringify(what).slice(0, 400));
  for (const node of cluster.nodes) node.start();
  await world.run(world.nowMs + 1_000);
  return { world, cluster };
}

/** Runs until the topology has `members` members, all of them have adopted it, and no moves remain. */
async function settled(world: World, cluster: TopologyCluster, members: number): Promise<void> {
  const isSettled = (): boolean => {
    const { newest, serving } = cluster;
    const there = serving.filter(({ nodeId }) => newest.members.some((member) => member.nodeId === nodeId));
    return (
      newest.members.length === members &&
      there.length === members &&
      newest.members.every(({ state }) => state === "active") &&
      isAtRest(newest) &&
      there.every(({ parts }) => parts.topology.topology.epoch === newest.epoch)
    );
  };
  await world.run(world.nowMs + 60_000, isSettled);
  expect({ settled: isSettled(), newest: isSettled() || cluster.newest }).toEqual({
    settled: true,
    newest: true,
  });
  await world.run(world.nowMs + 3_000);
}

function isAtRest({ partitions }: Topology): boolean {
  return partitions.every(({ phase, target }) => phase === "stable" && target === undefined);
}

async function change(world: World, cluster: TopologyCluster, changes: MembershipChange[]): Promise<void> {
  const { topology } = cluster.serving[0]!.parts;
  const outcome = topology.writer.change((newest) => {
    const plan = planMoves(newest, changes, () => 1);
    return plan.kind === "plan" ? commitChangesOf(plan) : plan;
  });
  expect((await within(world, outcome)).kind).toBe("changed");
}

/** Increments one register in every partition `times` times. */
async function addToAll(world: World, cluster: TopologyCluster, times: number): Promise<void> {
  const adds = Array.from({ length: PARTITIONS * times }, (_, i) => {
    const { serving } = cluster;
    const node = serving[i % serving.length]!;
    const partition = i % PARTITIONS;
    const command = encodeCommand({ kind: "add", key: `p${partition}`, value: 1 });
    return node.parts.replication.write(partition, command, {});
  });
  await within(world, Promise.all(adds));
}

async function sums(world: World, cluster: TopologyCluster): Promise<(number | null)[]> {
  const member = cluster.serving.find(({ nodeId }) =>
    cluster.newest.members.some((one) => one.nodeId === nodeId),
  ) as TopologyNode & { parts: NonNullable<TopologyNode["parts"]> };
  const reads = Array.from({ length: PARTITIONS }, (_, partition) =>
    member.parts.replication.read(partition, encodeRead([`p${partition}`]), { consistency: "strong" }),
  );
  return (await within(world, Promise.all(reads))).map((bytes) => decodeRead(bytes)[0]!);
}

async function within<T>(world: World, promise: Promise<T>): Promise<T> {
  let settledNow = false;
  const mark = (): void => {
    settledNow = true;
  };
  promise.then(mark, mark);
  await world.run(world.nowMs + 20_000, () => settledNow);
  if (!settledNow) throw new Error("nothing came back within 20 s");
  return promise;
}
