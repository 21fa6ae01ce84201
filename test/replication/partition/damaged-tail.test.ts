/**
 * Goal: a damaged last journal record loses no acknowledged write (R39). If replicas have still committed different
 * entries, they detect it and converge (R40). Method: n1 commits writes with n3 while n2 is cut off. Then both stop,
 * and n3 loses those writes.
 */
import { describe, expect, test } from "vitest";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

const [OLD, ACKNOWLEDGED, LATER] = [1, 2, 3];

/**
 * Sets up a cluster in which n3 has lost `writes` committed writes. Beforehand, n1 restarts and acquires a new ballot
 * `elections` times, and n3 loses those promises too.
 */
async function lostOnN3(writes: number, elections = 0) {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
  const [n1, n2, n3] = cluster.nodes as unknown as readonly [ReplicaNode, ReplicaNode, ReplicaNode];
  const pass = (ms: number) => world.run(world.nowMs + ms);
  const put = (through: ReplicaNode, value: number) =>
    world.within(12_000, through.driver.write(0, encodeCommand({ kind: "put", key: "k", value }), {}));
  const read = async (from: ReplicaNode, consistency: "strong" | "eventual" = "strong") =>
    decodeRead(await world.within(12_000, from.driver.read(0, encodeRead(["k"]), { consistency })))[0];
  await cluster.start();
  await pass(200);
  await put(n1, OLD);
  await pass(3_000);
  const everything = { gte: Uint8Array.of(0), lt: Uint8Array.of(0xff), limit: Infinity };
  const before = n3.disk.rowsNow(0, everything);
  n2.crash({ powerCut: false });
  for (let i = 0; i < elections; i++) {
    n1.crash({ powerCut: false });
    await cluster.startNode(n1);
    await pass(2_000);
    await put(n1, ACKNOWLEDGED);
  }
  for (let i = 0; i < writes; i++) await put(n1, ACKNOWLEDGED);
  await pass(200);
  for (const node of [n1, n3]) node.crash({ powerCut: false });
  n3.disk.replaceFamily(0, before);
  const start = async (...nodes: ReplicaNode[]): Promise<void> => {
    for (const node of nodes) await cluster.startNode(node);
    await pass(5_000);
  };
  const quarantines = (): number[] => cluster.nodes.map(({ driver }) => driver.counters.quarantines);
  return { cluster, n1, n2, n3, pass, put, read, start, quarantines };
}

describe("a replica that lost a committed write because its last journal record is damaged", () => {
  test("holds up reads until the replica that has the write is back, and needs no snapshot", async () => {
    const { cluster, n1, n2, n3, read, start, quarantines } = await lostOnN3(1);
    n3.identity.noteOffline("damagedTail");
    await start(n2, n3);
    await expect(read(n2)).rejects.toMatchObject({ code: "ServiceUnavailable" });
    await start(n1);
    for (const node of cluster.nodes) expect(await read(node)).toBe(ACKNOWLEDGED);
    expect(n3.identity.storeState.kind).toBe("trusted");
    expect(n3.driver.handoff.transfersBegun).toBe(0);
    expect(quarantines()).toEqual([0, 0, 0]);
  });

  test("helps elect no leader that lacks the write, even if the replica that has it returns only briefly", async () => {
    const { cluster, n1, n2, n3, pass, read, start } = await lostOnN3(1);
    n3.identity.noteOffline("damagedTail");
    cluster.network.cut("n1", "n2", true);
    for (const node of [n1, n2, n3]) await cluster.startNode(node);
    const { consensus } = n3.driver.replicaOf(0)!;
    await cluster.world.run(cluster.world.nowMs + 5_000, () => consensus.canVote);
    n1.crash({ powerCut: false });
    cluster.network.healAll();
    await pass(2_000);
    expect(consensus.standing.kind).toBe("short");
    await expect(read(n2)).rejects.toMatchObject({ code: "ServiceUnavailable" });
    await start(n1);
    expect(await read(n2)).toBe(ACKNOWLEDGED);
  });

  test("does not ask its voters to take over if it campaigns right after it has recovered", async () => {
    const { cluster, n1, n2, n3, pass, put, start } = await lostOnN3(1);
    n3.identity.noteOffline("damagedTail");
    await start(n1, n2);
    await cluster.startNode(n3);
    const { world, network } = cluster;
    const replica = n3.driver.replicaOf(0)!;
    const { consensus } = replica;
    await put(n1, LATER);
    await world.run(world.nowMs + 5_000, () => consensus.standing.kind === "voting");
    const handOvers = network.delivered["takeOver"];
    replica.receive("n1", { kind: "takeOver", ...consensus.header, ballot: consensus.promised });
    await pass(300);
    expect(network.delivered["takeOver"]).toBe(handOvers);
    expect(consensus.isLeading).toBe(true);
  });

  test("recovers the write although every replica's last record is damaged", async () => {
    const { cluster, n1, n2, n3, pass, read, start } = await lostOnN3(1);
    for (const { identity } of cluster.nodes) identity.noteOffline("damagedTail");
    await start(n2, n3, n1);
    expect(await read(n2)).toBe(ACKNOWLEDGED);
    await pass(3_000);
    expect(cluster.nodes.map(({ identity }) => identity.storeState.kind)).toEqual(Array(3).fill("trusted"));
  });
});

describe("a replica that returns with committed entries that the majority lost and overwrote", () => {
  test.each([
    { lost: 1, later: 0, restarts: false },
    { lost: 1, later: 5, restarts: false },
    { lost: 1, later: 0, restarts: true },
    { lost: 1, later: 5, restarts: true },
    { lost: 20, later: 1, restarts: false },
    { lost: 20, later: 1, restarts: true },
  ])("discards its data and is rebuilt from a peer: %o", async ({ lost, later, restarts }) => {
    const { cluster, n1, n2, n3, pass, put, read, start, quarantines } = await lostOnN3(lost);
    await start(n2, n3);
    expect(await read(n2)).toBe(OLD);
    if (restarts) {
      await pass(200);
      for (const node of [n2, n3]) node.crash({ powerCut: false });
      await start(n2, n3);
      await read(n2);
    }
    for (let i = 0; i < later; i++) await put(n2, LATER);
    await start(n1);
    await pass(5_000);
    expect(quarantines()).toEqual([1, 0, 0]);
    for (const node of cluster.nodes) expect(await read(node, "eventual")).toBe(later > 0 ? LATER : OLD);
    n2.crash({ powerCut: false });
    await put(n1, 4);
    expect(await read(n1, "eventual")).toBe(4);
  });

  test.each([
    { lost: 1, isKilled: false },
    { lost: 20, isKilled: false },
    { lost: 20, isKilled: true },
  ])(
    "never overrides writes made after an operator accepted the data loss: %o",
    async ({ lost, isKilled }) => {
      const { cluster, n1, n2, n3, pass, put, read, start, quarantines } = await lostOnN3(lost, 4);
      n3.identity.noteOffline("acceptLoss");
      // The first start is killed after it has opened the store, and before it has written a promise.
      if (isKilled) n3.identity.noteOffline("opened");
      await start(n2, n3);
      for (let i = 0; i < 15; i++) await put(n2, LATER);
      await start(n1);
      await pass(10_000);
      for (const node of cluster.nodes) expect(await read(node, "eventual")).toBe(LATER);
      expect(quarantines()).toEqual([1, 0, 0]);
    },
  );
});

test("a voter keeps its data when a learner reports a conflicting log from before a forced recovery", async () => {
  const { n1, n2, n3, put, start, quarantines } = await lostOnN3(0);
  await start(n1, n2, n3);
  await put(n1, LATER);
  const replica = n1.driver.replicaOf(0)!;
  const { configuration, commitIndex, commitBallot } = replica.consensus;
  replica.configure({ ...configuration, learners: ["n4"] });
  const newer = { ...commitBallot, round: commitBallot.round + 5 };
  replica.catchUp.peerCommitted("n4", { epoch: configuration.epoch, commitIndex, commitBallot: newer }, 0);
  expect(quarantines()).toEqual([0, 0, 0]);
});
