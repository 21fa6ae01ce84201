/**
 * Corrupts replication's own records on one node's disk, while the node is up or down. The replica must lose its vote,
 * and may only regain it after copying from a peer that has everything it may have accepted.
 */
import { describe, expect, test, vi } from "vitest";
import { BALLOT_NONE } from "../../../core/ballot.js";
import {
  APPLIED_KEY,
  CorruptRecordError,
  decodeBallot,
  decodeLogEntry,
  encodeBallot,
  encodeLogEntry,
  logKey,
  PROMISE_KEY,
} from "../../../replication/log/records.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import type { Store } from "../../../storage/store.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";
import { flipBit } from "./flip-bit.js";

interface Fixture {
  readonly world: World;
  readonly cluster: ReplicaCluster;
  readonly nodes: readonly [ReplicaNode, ReplicaNode, ReplicaNode];
}

const COUNT = 30;

async function threeNodes(seed: number, settings: Partial<ReplicationSettings> = {}): Promise<Fixture> {
  const world = new World(seed);
  const cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 2,
    replicationFactor: 3,
    settings,
  });
  await cluster.start();
  await world.run(world.nowMs + 200);
  const fixture = { world, cluster, nodes: cluster.nodes as unknown as Fixture["nodes"] };
  for (let i = 0; i < COUNT; i++) await put(fixture, i, i);
  await world.run(world.nowMs + 3_000);
  return fixture;
}

function put({ world, nodes }: Fixture, name: number, value: number, through = 0): Promise<Uint8Array> {
  const command = encodeCommand({ kind: "put", key: `k${name}`, value });
  return world.within(8_000, nodes[through]!.driver.write(0, command, {}));
}

async function readAll({ world }: Fixture, node: ReplicaNode): Promise<(number | null)[]> {
  const names = Array.from({ length: COUNT }, (_, i) => `k${i}`);
  const read = node.driver.read(0, encodeRead(names), { consistency: "eventual" });
  return decodeRead(await world.within(2_000, read));
}

const expected = Array.from({ length: COUNT }, (_, i) => i);
const replicaOf = (node: ReplicaNode) => node.driver.replicaOf(0)!.consensus;

describe("a corrupt record, found when its node starts", () => {
  for (const [what, key] of [
    ["a log entry in the middle", logKey(9)],
    ["the last log entry", logKey(COUNT + 1)],
    ["the applied index", APPLIED_KEY],
    ["the promise", PROMISE_KEY],
  ] as const) {
    test(`${what}: the replica may not vote until a peer's snapshot has replaced its data`, async () => {
      const fixture = await threeNodes(1);
      const { world, cluster, nodes } = fixture;
      const victim = nodes[2];
      const promised = replicaOf(victim).promised;
      victim.crash({ powerCut: false });
      await flipBit(world, victim, { family: 0, key, bit: 37 });
      await cluster.startNode(victim);
      expect(replicaOf(victim).canVote).toBe(false);
      expect(victim.driver.counters.quarantines).toBe(1);
      await world.run(world.nowMs + 8_000);
      expect(replicaOf(victim).canVote).toBe(true);
      expect(replicaOf(victim).promised).toEqual(promised);
      await put(fixture, 0, 0);
      await world.run(world.nowMs + 3_000);
      expect(await readAll(fixture, victim)).toEqual(expected);
      victim.crash({ powerCut: true });
      await cluster.startNode(victim);
      expect(victim.driver.counters.quarantines).toBe(0);
      expect(replicaOf(victim).canVote).toBe(true);
    });
  }

  test("stops the node if the corruption persists after each rebuild from a peer, instead of rebuilding forever", async () => {
    const { world, cluster, nodes } = await threeNodes(1);
    const victim = nodes[2];
    victim.crash({ powerCut: false });
    const opened = vi.spyOn(victim.disk, "open");
    await cluster.startNode(victim);
    const corruption = new Error("block checksum mismatch");
    vi.spyOn((await opened.mock.results[0]!.value) as Store, "scan").mockRejectedValue(corruption);
    victim.driver.replicaOf(0)!.readFailed(corruption);
    await world.run(world.nowMs + 10_000);
    expect(victim.isUp).toBe(false);
  });

  test("keeps the replica from voting until a peer can send a snapshot with every entry that it had accepted", async () => {
    const fixture = await threeNodes(2);
    const { world, cluster, network } = { ...fixture, network: fixture.cluster.network };
    const { nodes } = fixture;
    // n1's proposal reaches only n3. n3 accepts it, but no node learns that it is committed.
    network.cut("n1", "n2", true);
    network.cut("n3", "n1", true);
    const lost = nodes[0].driver.write(0, encodeCommand({ kind: "put", key: "k0", value: 7 }), {});
    lost.catch(() => undefined);
    await world.run(world.nowMs + 100);
    expect(replicaOf(nodes[2]).lastIndex).toBe(COUNT + 2);
    for (const node of [nodes[0], nodes[2]]) node.crash({ powerCut: false });
    network.healAll();
    await flipBit(world, nodes[2], { family: 0, key: logKey(12), bit: 37 });
    await cluster.startNode(nodes[2]);
    await world.run(world.nowMs + 10_000);
    // n2 has applied one entry fewer than n3 may have accepted, so a snapshot from n2 must not restore n3's vote.
    expect(replicaOf(nodes[1]).commitIndex).toBe(COUNT + 1);
    expect(replicaOf(nodes[2]).canVote).toBe(false);
    await cluster.startNode(nodes[0]);
    await world.run(world.nowMs + 10_000);
    expect(nodes.map((node) => replicaOf(node).canVote)).toEqual([true, true, true]);
    expect((await readAll(fixture, nodes[2]))[0]).toBe(7);
  });

  test("keeps the replica from voting while any peer is down, if the record held its Paxos promise", async () => {
    const fixture = await threeNodes(3);
    const { world, cluster, nodes } = fixture;
    for (const node of [nodes[0], nodes[2]]) node.crash({ powerCut: false });
    await flipBit(world, nodes[2], { family: 0, key: PROMISE_KEY, bit: 37 });
    await cluster.startNode(nodes[2]);
    await world.run(world.nowMs + 10_000);
    expect(replicaOf(nodes[2]).canVote).toBe(false);
    await cluster.startNode(nodes[0]);
    await world.run(world.nowMs + 10_000);
    expect(replicaOf(nodes[2]).canVote).toBe(true);
    await put(fixture, 0, 0, 2);
  });
});

test("a corrupt log entry is not sent to a peer, and its replica may not vote until it is rebuilt", async () => {
  const fixture = await threeNodes(4);
  const { world, cluster, nodes } = fixture;
  await flipBit(world, nodes[0], { family: 0, key: logKey(5), bit: 37 });
  const before = cluster.network.delivered["caughtUp"] ?? 0;
  nodes[0].driver.onMessage("n3", { kind: "catchUp", partition: 0, epoch: 1, fromIndex: 3 });
  await world.run(world.nowMs + 100);
  expect(cluster.network.delivered["caughtUp"] ?? 0).toBe(before);
  expect(nodes.map(({ driver }) => driver.counters.quarantines)).toEqual([1, 0, 0]);
  expect(nodes.map((node) => replicaOf(node).canVote)).toEqual([false, true, true]);
  await put(fixture, 0, 0);
  await world.run(world.nowMs + 8_000);
  expect(replicaOf(nodes[0]).canVote).toBe(true);
  for (const node of nodes) expect(await readAll(fixture, node)).toEqual(expected);
});

describe("decoding a stored replication record", () => {
  test("reports a log entry as corrupt if any bit of it or of its index is flipped", () => {
    const ballot = { round: 3, nodeId: "n1", boot: 2 };
    const key = logKey(2 ** 33 + 5);
    const value = encodeLogEntry({ index: 2 ** 33 + 5, ballot, bytes: Buffer.from("an entry") });
    expect(decodeLogEntry(key, value)).toEqual({
      index: 2 ** 33 + 5,
      ballot,
      bytes: Buffer.from("an entry"),
    });
    for (let bit = 0; bit < value.length * 8; bit++)
      expect(() => decodeLogEntry(key, flipped(value, bit))).toThrow(CorruptRecordError);
    for (let bit = 8; bit < key.length * 8; bit++)
      expect(() => decodeLogEntry(flipped(key, bit), value)).toThrow(CorruptRecordError);
  });

  test("reports a Paxos promise as corrupt if any bit of it is flipped, or if it is truncated", () => {
    const value = encodeBallot({ round: 3, nodeId: "n1", boot: 2 });
    for (let bit = 0; bit < value.length * 8; bit++)
      expect(() => decodeBallot(flipped(value, bit))).toThrow(CorruptRecordError);
    for (let length = 0; length < value.length; length++)
      expect(() => decodeBallot(value.subarray(0, length))).toThrow(CorruptRecordError);
    expect(decodeBallot(undefined)).toEqual(BALLOT_NONE);
  });
});

function flipped(bytes: Uint8Array, bit: number): Uint8Array {
  const copy = Uint8Array.from(bytes);
  copy[bit >> 3]! ^= 1 << (bit & 7);
  return copy;
}

test("a partition keeps accepting writes when its leader is quarantined as corrupt, and that replica is rebuilt", async () => {
  const fixture = await threeNodes(3);
  const { world, nodes } = fixture;
  const leader = nodes.find((node) => replicaOf(node).isLeading)!;
  const others = [0, 1, 2].filter((i) => nodes[i] !== leader);
  // Make the replica believe that it accepted entries that no other node has, so that only new writes can unblock it.
  const { lastIndex, lastBallot } = replicaOf(leader);
  leader.driver.replicaOf(0)!.catchUp.receiver.needTransfer({ index: lastIndex + 2, ballot: lastBallot });
  leader.driver.replicaOf(0)!.recovery.quarantine(new Error("for a test"));
  for (let i = 0; i < 4; i++) await put(fixture, i, i, others[i % 2]);
  await world.run(world.nowMs + 8_000);
  expect(replicaOf(leader).canVote).toBe(true);
});

test("a corrupt replica that had accepted entries that no peer has is rebuilt even if the partition is idle", async () => {
  const { world, nodes } = await threeNodes(5);
  const leader = nodes.find((node) => replicaOf(node).isLeading)!;
  const { lastIndex, lastBallot } = replicaOf(leader);
  leader.driver.replicaOf(0)!.catchUp.receiver.needTransfer({ index: lastIndex + 40, ballot: lastBallot });
  leader.driver.replicaOf(0)!.recovery.quarantine(new Error("for a test"));
  await world.run(world.nowMs + 12_000);
  expect(replicaOf(leader).canVote).toBe(true);
  expect(replicaOf(leader).lastIndex).toBeLessThan(lastIndex + 10);
});

test("a replica that lost its data takes its peers' log, even if its own is longer but older", async () => {
  const { world, cluster, nodes } = await threeNodes(6);
  const leader = nodes.find((node) => replicaOf(node).isLeading)!;
  const others = nodes.filter((node) => node !== leader);
  const cutOff = (cut: boolean): void => {
    for (const { nodeId } of others) {
      cluster.network.cut(leader.nodeId, nodeId, cut);
      cluster.network.cut(nodeId, leader.nodeId, cut);
    }
  };
  cutOff(true);
  const lost = Array.from({ length: 20 }, (_, i) =>
    leader.driver.write(0, encodeCommand({ kind: "put", key: "x", value: i }), {
      deadlineMs: leader.clock.monotonicMs() + 2_000,
    }),
  );
  const ends = Promise.allSettled(lost);
  await world.run(world.nowMs + 4_000);
  await world.within(100, ends);
  const { lastIndex } = replicaOf(leader);
  await world.within(
    8_000,
    others[0]!.driver.write(0, encodeCommand({ kind: "put", key: "x", value: 100 }), {}),
  );
  leader.driver.replicaOf(0)!.recovery.quarantine(new Error("for a test"));
  const before = replicaOf(others[0]!).promised;
  cutOff(false);
  await world.run(world.nowMs + 8_000);
  expect(replicaOf(leader).canVote).toBe(true);
  expect(replicaOf(leader).lastIndex).toBeLessThan(lastIndex);
  // The recovery did not require a new ballot.
  expect(replicaOf(others[0]!).promised).toEqual(before);
});

test("a replica that is found corrupt while it fetches missed log entries switches to a snapshot transfer", async () => {
  const fixture = await threeNodes(4, { chunkBytesMax: 200 });
  const { world, cluster, nodes } = fixture;
  const victim = nodes[2];
  victim.crash({ powerCut: false });
  await world.run(world.nowMs + 1_000);
  for (let i = 0; i < COUNT; i++) await put(fixture, i, i);
  // Keep the leader from updating the replica, so that it has to request the entries itself.
  for (const { nodeId } of nodes.slice(0, 2)) cluster.network.cut(nodeId, victim.nodeId, true);
  await cluster.startNode(victim);
  for (const node of nodes) if (node !== victim) node.crash({ powerCut: false });
  for (const { nodeId } of nodes.slice(0, 2)) cluster.network.cut(nodeId, victim.nodeId, false);
  await Promise.all(nodes.slice(0, 2).map((node) => cluster.startNode(node)));
  await world.run(world.nowMs + 60_000, () => (cluster.network.delivered["caughtUp"] ?? 0) > 3);
  victim.driver.replicaOf(0)!.recovery.quarantine(new Error("for a test"));
  await world.run(world.nowMs + 8_000);
  expect(replicaOf(victim).canVote).toBe(true);
  expect(await readAll(fixture, victim)).toEqual(expected);
});
