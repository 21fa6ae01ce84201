/**
 * Goal: a replica whose disk lost synced data has no vote until it has asked all other replicas how much it may have
 * lost, and has recovered that much (R16). Method: remove rows from a node's disk while it is down. As a control, each
 * scenario also runs with a node that is unaware of the loss, which must lose an acknowledged write.
 */
import { describe, expect, test } from "vitest";
import { BALLOT_NONE, type Ballot } from "../../../core/ballot.js";
import { VoterStateQuery, type VoterState } from "../../../replication/partition/voter-state-query.js";
import { logKey, type Applied } from "../../../replication/log/records.js";
import type { PeerMessage } from "../../../replication/messages.js";
import type { Configuration } from "../../../ring/configuration.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";
import { replaceRow } from "../scrub/flip-bit.js";
import { EMPTY_LOG } from "../../../replication/consensus/messages.js";

const WRITES = 20;
const replicaOf = (node: ReplicaNode) => node.driver.replicaOf(0)!.consensus;

/** n1 and n3 commit a write that n2 never sees. Then both stop, and n3's disk loses the write. */
async function forgottenWrite(seed: number, options: { readonly distrusted: boolean }) {
  const world = new World(seed);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 2, replicationFactor: 3 });
  await cluster.start();
  await world.run(world.nowMs + 200);
  const [n1, n2, n3] = cluster.nodes as unknown as readonly [ReplicaNode, ReplicaNode, ReplicaNode];
  const put = (through: ReplicaNode, value: number): Promise<Uint8Array> =>
    through.driver.write(0, encodeCommand({ kind: "put", key: "k", value }), {});
  for (let i = 0; i < WRITES; i++) await world.within(8_000, put(n1, i));
  await world.run(world.nowMs + 3_000);
  cluster.network.cut("n1", "n2", true);
  cluster.network.cut("n2", "n1", true);
  await world.within(8_000, put(n1, 1_000));
  for (const node of [n1, n3]) node.crash({ powerCut: false });
  cluster.network.healAll();
  const lastIndex = WRITES + 2;
  await replaceRow(world, n3, { family: 0, key: logKey(lastIndex) });
  if (options.distrusted) n3.identity.noteOffline("lacksWrites", "as the test says");
  await cluster.startNode(n3);
  const read = async (from: ReplicaNode): Promise<number | null> =>
    decodeRead(
      await world.within(12_000, from.driver.read(0, encodeRead(["k"]), { consistency: "strong" })),
    )[0]!;
  return { world, cluster, nodes: [n1, n2, n3] as const, put, read, lastIndex };
}

describe("a replica whose disk lost a committed write that only one other replica has", () => {
  test("may not vote while the other replica is down, and is rebuilt when that one returns", async () => {
    const { world, cluster, nodes, read, lastIndex } = await forgottenWrite(1, { distrusted: true });
    const [n1, n2, n3] = nodes;
    await world.run(world.nowMs + 10_000);
    expect(replicaOf(n3).canVote).toBe(false);
    await expect(read(n2)).rejects.toThrow();
    await cluster.startNode(n1);
    await world.run(world.nowMs + 10_000);
    expect(replicaOf(n3).canVote).toBe(true);
    expect(replicaOf(n3).lastIndex).toBeGreaterThanOrEqual(lastIndex);
    expect(await read(n3)).toBe(1_000);
    // n3 can now be part of a majority again.
    n1.crash({ powerCut: true });
    expect(n3.distrusted).toBe(false);
    await world.run(world.nowMs + 3_000);
    expect(await read(n2)).toBe(1_000);
  });

  test("causes the write to be lost if the data loss goes undetected", async () => {
    const { nodes, read } = await forgottenWrite(1, { distrusted: false });
    expect(await read(nodes[1])).toBe(WRITES - 1);
  });

  test("does not regain its vote if a second of the three replicas has also lost data", async () => {
    const { world, cluster, nodes, read } = await forgottenWrite(2, { distrusted: true });
    const [n1, n2, n3] = nodes;
    n2.crash({ powerCut: false });
    n2.identity.noteOffline("lacksWrites", "as the test says");
    await cluster.startNode(n1);
    await cluster.startNode(n2);
    await world.run(world.nowMs + 20_000);
    // Two of the three nodes have lost their promises, and neither may vote. Together they form a majority, so the
    // third node may never have seen what they promised.
    expect([n1, n2, n3].map((node) => replicaOf(node).canVote)).toEqual([true, false, false]);
    await expect(read(n1)).rejects.toThrow();
  });
});

test("a leader that has lost data steps down, although its links are up, and gets a new copy", async () => {
  const world = new World(3);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 2, replicationFactor: 3 });
  await cluster.start();
  await world.run(world.nowMs + 200);
  const [n1, n2] = cluster.nodes as unknown as readonly [ReplicaNode, ReplicaNode];
  const put = (through: ReplicaNode, value: number): Promise<Uint8Array> =>
    through.driver.write(0, encodeCommand({ kind: "put", key: "k", value }), {});
  for (let i = 0; i < WRITES; i++) await world.within(8_000, put(n1, i));
  // The other nodes accept one more entry, but n1 never gets their replies. The entry is only committed once one of
  // them becomes leader.
  for (const other of ["n2", "n3"]) cluster.network.cut(other, "n1", true);
  put(n1, 1_000).catch(() => undefined);
  await world.run(world.nowMs + 100);
  n1.crash({ powerCut: false });
  cluster.network.healAll();
  n1.identity.noteOffline("lacksWrites", "as the test says");
  await cluster.startNode(n1);
  await world.run(world.nowMs + 15_000);
  expect(replicaOf(n2).commitIndex).toBeGreaterThan(WRITES + 2);
  expect(cluster.nodes.map((node) => replicaOf(node).canVote)).toEqual([true, true, true]);
  await world.within(2_000, put(n1, 2_000));
});

test("two of five replicas that both lost their Paxos promises recover without waiting for each other", async () => {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, { nodeCount: 5, partitionCount: 1, replicationFactor: 5 });
  await cluster.start();
  await world.run(world.nowMs + 200);
  const [n1, n2, , n4] = cluster.nodes;
  const command = encodeCommand({ kind: "put", key: "x", value: 1 });
  await world.within(2_000, n1!.driver.write(0, command, {}));
  for (const node of [n2!, n4!]) {
    node.crash({ powerCut: false });
    node.identity.noteOffline("lacksWrites", "as the test says");
  }
  for (const node of [n2!, n4!]) await cluster.startNode(node);
  await world.run(world.nowMs + 15_000);
  expect(cluster.nodes.map(({ driver }) => driver.replicaOf(0)!.consensus.canVote)).toEqual(
    Array(5).fill(true),
  );
});

/** A replica on node `a` that has lost its state. Records the messages that it sends. */
class Forgetful {
  readonly sent: { readonly to: string; readonly message: PeerMessage }[] = [];
  voters: readonly string[] = ["a", "b", "c"];
  readonly #memory: VoterStateQuery;
  readonly #queryBallot: Ballot;

  constructor(boot: number, fenced: readonly string[] = []) {
    const transport = {
      send: (to: string, message: PeerMessage): void => void this.sent.push({ to, message }),
      sendBulk: (): void => undefined,
      isLinked: (): boolean => true,
      waitingBytes: (): number => 0,
    };
    const configuration = (): Configuration => ({ epoch: 1, voters: [this.voters], learners: [] });
    this.#memory = new VoterStateQuery(
      { self: "a", boot, transport, isFenced: (nodeId) => fenced.includes(nodeId) },
      {
        partition: 0,
        hasForgotten: true,
        get configuration() {
          return configuration();
        },
      },
    );
    this.#queryBallot = { round: 0, nodeId: "a", boot };
  }

  recovered(voters = this.voters): VoterState | undefined {
    this.voters = voters;
    return this.#memory.recover();
  }

  /** Delivers a voter's reply to `query`, which defaults to the query that this replica sent. */
  hear(from: string, promised: Ballot, end: Applied, query = this.#queryBallot): void {
    const about = { kind: "promised", partition: 0, epoch: 1, ballot: query, granted: false } as const;
    const log = { lastBallot: end.ballot, lastIndex: end.index, commitIndex: 0 };
    this.#memory.heard(from, { ...about, promised, ...log });
  }

  /** Delivers a message from a voter that has also lost its state. */
  hearForgetful(from: string): void {
    this.#memory.asked(from, {
      kind: "prepare",
      partition: 0,
      epoch: 1,
      ...EMPTY_LOG,
      ballot: this.#queryBallot,
    });
    const { message } = this.sent.at(-1)!;
    if (message.kind !== "promised") throw new Error("expected a promise");
    this.#memory.heard(from, message);
  }
}

describe("recovering a replica's lost Paxos promise from the other replicas", () => {
  const ballot = (round: number): Ballot => ({ round, nodeId: "b", boot: 1 });

  test("takes the highest promise and the most advanced log end, once all of them have replied", () => {
    const replica = new Forgetful(7);
    expect(replica.recovered()).toBeUndefined();
    const query = { round: 0, nodeId: "a", boot: 7 };
    const prepare = { kind: "prepare", partition: 0, epoch: 1, ...EMPTY_LOG, ballot: query };
    expect(replica.sent).toEqual(["b", "c"].map((to) => ({ to, message: prepare })));
    replica.hear("b", ballot(5), { index: 9, ballot: ballot(3) });
    expect(replica.recovered()).toBeUndefined();
    replica.hear("c", ballot(9), { index: 90, ballot: ballot(9) }, ballot(9));
    replica.hear("c", ballot(8), { index: 80, ballot: ballot(8) }, { ...query, boot: 6 });
    expect(replica.recovered()).toBeUndefined();
    replica.hear("c", ballot(4), { index: 11, ballot: ballot(2) });
    expect(replica.recovered()).toEqual({ promised: ballot(5), accepted: { index: 9, ballot: ballot(3) } });
  });

  test("waits for a voter that is banned from the cluster only if the recovering replica is itself a voter", () => {
    const known = { promised: ballot(5), accepted: { index: 9, ballot: ballot(5) } };
    const replica = new Forgetful(7, ["d"]);
    replica.hear("b", known.promised, known.accepted);
    expect(replica.recovered(["b", "c", "d"])).toBeUndefined();
    replica.hear("c", known.promised, known.accepted);
    expect(replica.recovered(["a", "b", "c", "d"])).toBeUndefined();
    expect(replica.recovered(["b", "c", "d"])).toEqual(known);
  });

  test("ignores replicas that have also lost theirs, unless they and this replica form a majority", () => {
    const five = ["a", "b", "c", "d", "e"];
    const known = { promised: ballot(5), accepted: { index: 9, ballot: ballot(5) } };
    const replica = new Forgetful(7);
    replica.hearForgetful("b");
    replica.hear("c", known.promised, known.accepted);
    expect(replica.recovered(["a", "b", "c"])).toBeUndefined();
    replica.hear("d", known.promised, known.accepted);
    expect(replica.recovered(five)).toBeUndefined();
    replica.hear("e", known.promised, known.accepted);
    expect(replica.recovered(five)).toEqual(known);
    const other = new Forgetful(8);
    for (const from of ["b", "c"]) other.hearForgetful(from);
    for (const from of ["d", "e"]) other.hear(from, known.promised, known.accepted);
    expect(other.recovered(five)).toBeUndefined();
  });

  test("recovers nothing if there are no other replicas", () => {
    expect(new Forgetful(1).recovered(["a"])).toEqual({
      promised: BALLOT_NONE,
      accepted: { index: 0, ballot: BALLOT_NONE },
    });
  });
});
