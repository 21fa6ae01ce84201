import { describe, expect, it } from "vitest";
import { BALLOT_NONE, sameBallot, type Ballot } from "../../../core/ballot.js";
import { bootIdOf } from "../../../core/ids.js";
import type { Digest, PeerMessage, TransferChunk } from "../../../replication/messages.js";
import {
  APPLIED_KEY,
  INSTALLING_KEY,
  OPERATIONS_END,
  OPERATIONS_START,
} from "../../../replication/log/records.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../../replication/consensus/replica-settings.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import {
  decodeRead,
  encodeCommand,
  encodeRead,
  type RegisterCommand,
} from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

/** Settings that keep so little log that even a short outage requires a snapshot, sent in many chunks. */
const SHORT_LOG: Partial<ReplicationSettings> = {
  logBytesKept: 500,
  hintBytesMax: 1_000,
  chunkBytesMax: 100,
  consensus: { ...DEFAULT_REPLICA_SETTINGS, tailBytesMax: 500 },
};

/** Three nodes, by default with one partition. The third node goes down and comes back. */
class Scene {
  readonly world = new World(1);
  readonly cluster: ReplicaCluster;

  constructor(settings: Partial<ReplicationSettings>, backgroundPercent?: number, partitionCount = 1) {
    const options = { nodeCount: 3, partitionCount, replicationFactor: 3, settings, backgroundPercent };
    this.cluster = new ReplicaCluster(this.world, options);
  }

  get leader(): ReplicaNode {
    return this.cluster.nodes[0]!;
  }

  get away(): ReplicaNode {
    return this.cluster.nodes[2]!;
  }

  /** Whether the third node's disk has this local key. */
  local(key: Uint8Array): boolean {
    return this.away.disk.rowsNow(0, { gte: key, lt: Uint8Array.of(...key, 0), limit: 1 }).length > 0;
  }

  async start(): Promise<this> {
    await this.cluster.start();
    await this.pass(200);
    return this;
  }

  async pass(ms: number): Promise<void> {
    await this.world.run(this.world.nowMs + ms);
  }

  async write(command: RegisterCommand): Promise<void> {
    await this.world.within(8_000, this.leader.driver.write(0, encodeCommand(command), {}));
  }

  async put(count: number, value = 0): Promise<void> {
    for (let i = 0; i < count; i++) await this.write({ kind: "put", key: `k${i}`, value: value + i });
  }

  /** Reads from the third node's own replica. */
  async read(...keys: string[]): Promise<(number | null)[]> {
    const read = this.away.driver.read(0, encodeRead(keys), { consistency: "eventual" });
    return decodeRead(await this.world.within(2_000, read));
  }

  /**
   * Runs until the third node receives the first chunk of a transfer. `change` can modify the chunk before delivery.
   */
  async firstChunk(change: (chunk: TransferChunk) => void = () => undefined): Promise<void> {
    let given = false;
    this.cluster.network.tap = (_from, to, message): void => {
      if (message.kind !== "transferChunk" || to !== this.away.nodeId || given) return;
      given = true;
      change(message);
    };
    await this.world.run(this.world.nowMs + 8_000, () => given);
    this.cluster.network.tap = undefined;
    if (!given) throw new Error("no transfer began");
  }

  /** Makes the third node fall so far behind that it needs a snapshot. */
  async missMuch(): Promise<void> {
    await this.put(20);
    await this.pass(1_000);
    this.away.crash({ powerCut: false });
    await this.put(20, 100);
    await this.pass(4_000);
  }

  get isCaughtUp(): boolean {
    const index = (node: ReplicaNode): number => node.driver.replicaOf(0)!.visibleIndex;
    return index(this.away) === index(this.leader);
  }

  get canVote(): boolean {
    return this.away.driver.replicaOf(0)!.consensus.canVote;
  }

  get delivered(): Record<string, number> {
    return this.cluster.network.delivered;
  }
}

describe("a replica that returns after downtime", () => {
  it("fetches the log entries that it missed, without a snapshot, if its peers still have them", async () => {
    const scene = await new Scene({
      consensus: { ...DEFAULT_REPLICA_SETTINGS, tailBytesMax: 500 },
      chunkBytesMax: 500,
    }).start();
    await scene.put(5);
    scene.away.crash({ powerCut: false });
    await scene.put(40, 100);
    await scene.cluster.startNode(scene.away);
    await scene.pass(6_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(await scene.read("k0", "k39")).toEqual([100, 139]);
    expect(scene.delivered["caughtUp"]).toBeGreaterThan(1);
    expect(scene.delivered["transferChunk"]).toBeUndefined();
  });

  it("fetches the missed entries at a throttled rate, to leave capacity for clients (S25)", async () => {
    const scene = await new Scene({ chunkBytesMax: 500, consensus: SHORT_LOG.consensus! }, 1).start();
    await scene.put(5);
    scene.away.crash({ powerCut: false });
    await scene.put(40, 100);
    await scene.cluster.startNode(scene.away);
    await scene.pass(2_500);
    expect(scene.away.driver.handoff.entriesCaughtUp).toBeGreaterThan(5);
    expect(scene.isCaughtUp).toBe(false);
    await scene.pass(10_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(scene.away.driver.handoff).toMatchObject({ transfersBegun: 0, transfersFinished: 0 });
  });

  it("catches up unthrottled if writes have no quorum without it (S25)", async () => {
    const scene = await new Scene({ chunkBytesMax: 500, consensus: SHORT_LOG.consensus! }, 1).start();
    await scene.put(5);
    scene.away.crash({ powerCut: false });
    await scene.put(40, 100);
    scene.cluster.nodes[1]!.crash({ powerCut: false });
    await scene.cluster.startNode(scene.away);
    await scene.pass(2_500);
    expect(scene.isCaughtUp).toBe(true);
  });

  it("stops throttling its catch-up if clients write faster than it would catch up (S25)", async () => {
    const scene = await new Scene({ chunkBytesMax: 500, consensus: SHORT_LOG.consensus! }, 1).start();
    await scene.put(5);
    scene.away.crash({ powerCut: false });
    await scene.put(40, 100);
    await scene.cluster.startNode(scene.away);
    const commitIndexOf = (node: ReplicaNode) => node.driver.replicaOf(0)!.consensus.commitIndex;
    for (let round = 0; round < 300; round++) {
      await scene.put(2);
      await scene.pass(100);
    }
    expect(commitIndexOf(scene.leader) - commitIndexOf(scene.away)).toBeLessThan(40);
  });

  it.each([
    { others: "are a quorum without it", isYielding: true },
    { others: "need it for a quorum", isYielding: false },
  ])(
    "has its snapshot transfer throttled only if it can be spared: the other replicas $others (S25)",
    async ({ isYielding }) => {
      const scene = await new Scene(SHORT_LOG, 20).start();
      await scene.missMuch();
      if (!isYielding) scene.cluster.nodes[1]!.crash({ powerCut: false });
      await scene.cluster.startNode(scene.away);
      await scene.pass(6_000);
      expect(await scene.read("k0", "k19")).toEqual([100, 119]);
      const stepsOf = (node: ReplicaNode) => node.background.stats.get("transfer")?.steps ?? 0;
      const chunks = isYielding ? scene.delivered["transferChunk"]! : 0;
      expect(stepsOf(scene.leader) + stepsOf(scene.cluster.nodes[1]!)).toBe(chunks);
      if (isYielding) expect(stepsOf(scene.away)).toBeGreaterThanOrEqual(chunks);
      else expect(stepsOf(scene.away)).toBe(0);
    },
  );

  it.each([
    { limit: "size", settings: { hintBytesMax: 8_000 } },
    { limit: "age", settings: { hintBytesMax: 1e9, hintWindowMs: 8_000 } },
  ])(
    "finishes receiving a snapshot before ongoing writes push the peers' log past its $limit limit (S25)",
    async ({ settings }) => {
      const scene = await new Scene({ ...SHORT_LOG, ...settings }, 1).start();
      await scene.put(5);
      scene.away.crash({ powerCut: false });
      await scene.put(200);
      await scene.pass(12_000);
      await scene.cluster.startNode(scene.away);
      // Each chunk now earns a rest of about a second.
      scene.away.disk.writeMs = 10;
      for (let round = 0; round < 150; round++) {
        await scene.put(2);
        await scene.pass(200);
      }
      expect(scene.away.driver.handoff).toMatchObject({ transfersBegun: 1, transfersFinished: 1 });
      expect(scene.away.driver.replicaOf(0)!.visibleIndex).toBeGreaterThan(420);
    },
  );

  it("fetches missed entries without waiting for another partition's slow snapshot transfer (S25)", async () => {
    const scene = await new Scene({ ...SHORT_LOG, hintBytesMax: 4_000, catchUpsMax: 1 }, 1, 2).start();
    const { leader, away, world } = scene;
    away.crash({ powerCut: false });
    await scene.put(200);
    await scene.pass(4_000);
    await scene.cluster.startNode(away);
    away.disk.writeMs = 10;
    await scene.firstChunk();
    scene.cluster.network.intercept = ({ to, message }) => to === away.nodeId && message.kind === "accept";
    for (let value = 0; value < 3; value++)
      await world.within(8_000, leader.driver.write(1, encodeCommand({ kind: "put", key: "k", value }), {}));
    await scene.pass(8_000);
    expect(away.driver.handoff).toMatchObject({ transfersBegun: 1, transfersFinished: 0 });
    expect(away.driver.replicaOf(1)!.visibleIndex).toBeGreaterThan(3);
  });

  it("detects when it has all entries committed before its return, even while writes continue", async () => {
    const scene = await new Scene({ chunkBytesMax: 500 }, 1).start();
    await scene.put(5);
    scene.away.crash({ powerCut: false });
    await scene.put(40, 100);
    const missed = scene.leader.driver.replicaOf(0)!.consensus.commitIndex;
    await scene.cluster.startNode(scene.away);
    const { catchUp, consensus } = scene.away.driver.replicaOf(0)!;
    const knows = (): boolean => catchUp.hasCaughtUpWith(scene.leader.nodeId);
    expect(knows()).toBe(false);
    while (!knows()) {
      expect(consensus.commitIndex).toBeLessThan(missed);
      await scene.put(1);
      await scene.pass(100);
    }
    expect(consensus.commitIndex).toBeGreaterThanOrEqual(missed);
  });

  it("gets a snapshot in many chunks if its peers no longer have the entries", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.pass(6_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
    expect(scene.delivered["transferChunk"]).toBeGreaterThan(2);
    expect(scene.local(INSTALLING_KEY)).toBe(false);
  });

  it("drops rows that were deleted meanwhile when it installs a peer's snapshot (R18)", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    for (let i = 0; i < 10; i++) await scene.write({ kind: "delete", key: `k${i}` });
    await scene.pass(3_000);
    await scene.cluster.startNode(scene.away);
    expect(await scene.read("k0", "k9")).toEqual([0, 9]);
    await scene.pass(6_000);
    expect(await scene.read("k0", "k9", "k10")).toEqual([null, null, 110]);
  });

  it("counts toward the quorum again after installing a snapshot, even if it then loses power", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.pass(6_000);
    scene.away.crash({ powerCut: true });
    await scene.cluster.startNode(scene.away);
    scene.cluster.nodes[1]!.crash({ powerCut: true });
    await scene.put(20, 200);
    await scene.pass(2_000);
    expect(await scene.read("k0", "k19")).toEqual([200, 219]);
  });
});

describe("a snapshot transfer to a lagging replica", () => {
  it("whose bytes were corrupted in transit is rejected and requested again", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk(({ rows }) => {
      rows[0]!.value[7]! ^= 1;
    });
    await scene.pass(300);
    expect(scene.canVote).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([0, 19]);
    await scene.pass(8_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("that is interrupted leaves the replica unable to vote until a later transfer completes (R16)", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk();
    await scene.world.run(scene.world.nowMs + 1_000, () => !scene.local(APPLIED_KEY));
    expect(scene.canVote).toBe(false);
    scene.away.crash({ powerCut: false });
    for (const node of scene.cluster.nodes.slice(0, 2)) {
      scene.cluster.network.cut(node.nodeId, scene.away.nodeId, true);
      scene.cluster.network.cut(scene.away.nodeId, node.nodeId, true);
    }
    await scene.cluster.startNode(scene.away);
    await scene.pass(4_000);
    expect(scene.local(INSTALLING_KEY)).toBe(true);
    expect(scene.local(APPLIED_KEY)).toBe(false);
    expect(scene.canVote).toBe(false);
    scene.cluster.network.healAll();
    await scene.pass(8_000);
    expect(scene.canVote).toBe(true);
    expect(scene.local(INSTALLING_KEY)).toBe(false);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("may carry an older snapshot than an interrupted one did, if it covers all the replica had accepted", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    const [first, second] = scene.cluster.nodes;
    const { lastIndex } = first!.driver.replicaOf(0)!.consensus;
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk();
    await scene.world.run(scene.world.nowMs + 1_000, () => scene.local(INSTALLING_KEY));
    scene.away.crash({ powerCut: false });
    await scene.cluster.startNode(scene.away);
    // From now on, every available copy ends one entry earlier than the interrupted one.
    scene.cluster.network.tap = (_from, to, message): void => {
      if (message.kind === "transferChunk" && to === scene.away.nodeId)
        (message as { appliedIndex: number }).appliedIndex = lastIndex - 1;
    };
    await scene.pass(8_000);
    expect(second!.driver.replicaOf(0)!.consensus.lastIndex).toBe(lastIndex);
    expect(scene.canVote).toBe(true);
  });

  it("is refused if it lacks entries that the replica had accepted before an interrupted transfer (R16)", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk();
    await scene.world.run(scene.world.nowMs + 1_000, () => scene.local(INSTALLING_KEY));
    scene.away.crash({ powerCut: false });
    let fakes = 0;
    scene.cluster.network.tap = (from, to, message: PeerMessage): void => {
      if (message.kind === "transferChunk") (message as { refused: boolean }).refused = true;
      if (message.kind !== "transferRequest" || from !== scene.away.nodeId) return;
      const old: TransferChunk = {
        kind: "transferChunk",
        partition: 0,
        epoch: 1,
        transferId: message.transferId,
        rows: [],
        checksum: 0,
        appliedIndex: 1,
        appliedBallot: { round: 1, nodeId: "n1", boot: 1 },
        last: true,
        refused: false,
        overdue: false,
      };
      fakes++;
      scene.away.driver.replicaOf(0)!.catchUp.receive(to, old);
    };
    await scene.cluster.startNode(scene.away);
    await scene.pass(5_000);
    expect(fakes).toBeGreaterThan(0);
    expect(scene.canVote).toBe(false);
    scene.cluster.network.tap = undefined;
    await scene.pass(8_000);
    expect(scene.canVote).toBe(true);
    expect(scene.isCaughtUp).toBe(true);
  });

  it("is repeated if the data is corrupt on disk right after it is written; the node keeps running (R15)", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    const { disk } = scene.away;
    const operations = { gte: OPERATIONS_START, lt: OPERATIONS_END, limit: 1 };
    let isLast = false;
    scene.cluster.network.tap = (_from, to, message): void => {
      if (message.kind !== "transferChunk" || to !== scene.away.nodeId || !message.last || isLast) return;
      isLast = true;
      disk.readMs = 100;
    };
    await scene.cluster.startNode(scene.away);
    await scene.world.run(scene.world.nowMs + 8_000, () => isLast && disk.rowsNow(0, operations).length > 0);
    disk.flip(0, disk.rowsNow(0, operations)[0]!, { kind: "noticed", position: 0.5 });
    await scene.pass(400);
    disk.readMs = 0;
    expect(scene.away.driver.counters.quarantines).toBe(1);
    expect(scene.canVote).toBe(false);
    expect(scene.local(INSTALLING_KEY)).toBe(true);
    await scene.pass(8_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(scene.canVote).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("that one peer refuses is requested from another", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    // The first peer to be asked keeps refusing.
    let refusing: string | undefined;
    scene.cluster.network.tap = (from, _to, message): void => {
      if (message.kind !== "transferChunk") return;
      refusing ??= from;
      if (from === refusing) (message as { refused: boolean }).refused = true;
    };
    await scene.cluster.startNode(scene.away);
    await scene.pass(8_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("that starts over cancels the sender's previous transfer to that replica", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.put(40);
    const replies: TransferChunk[] = [];
    scene.cluster.network.tap = (from, _to, message): void => {
      if (from === scene.leader.nodeId && message.kind === "transferChunk") replies.push(message);
    };
    const { catchUp } = scene.leader.driver.replicaOf(0)!;
    const ask = async (to: string, transferId: number, afterKey?: Uint8Array): Promise<TransferChunk> => {
      catchUp.receive(to, { kind: "transferRequest", partition: 0, epoch: 1, transferId, afterKey });
      await scene.pass(100);
      return replies.at(-1)!;
    };
    for (let transferId = 1; transferId <= 5; transferId++)
      expect(await ask("n2", transferId)).toMatchObject({ transferId, refused: false, last: false });
    expect(await ask("n3", 1)).toMatchObject({ refused: false });
    const { key } = replies.at(-1)!.rows.at(-1)!;
    expect(await ask("n2", 4, key)).toMatchObject({ transferId: 4, refused: true });
    expect(await ask("n2", 5, key)).toMatchObject({ transferId: 5, refused: false });
  });

  it("is refused by a peer that has no complete copy of the data itself", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.put(5);
    const replies: PeerMessage[] = [];
    scene.cluster.network.tap = (from, _to, message): void => {
      if (from === scene.away.nodeId && message.kind === "transferChunk") replies.push(message);
    };
    const replica = scene.away.driver.replicaOf(0)!;
    replica.beginTransfer();
    const request = { kind: "transferRequest", partition: 0, epoch: 1, transferId: 7 } as const;
    replica.catchUp.receive(scene.leader.nodeId, request);
    await scene.pass(100);
    expect(replies).toMatchObject([{ refused: true, rows: [] }]);
  });
});

describe("a replica that may not vote until it gets a snapshot with a higher ballot than the leader's", () => {
  /**
   * Quarantines the replica as if it had accepted entries under its own ballot. To regain its vote, it then needs a
   * snapshot with a higher ballot.
   */
  function loseVote(node: ReplicaNode, round: number): void {
    const replica = node.driver.replicaOf(0)!;
    const ballot: Ballot = { round, nodeId: node.nodeId, boot: 1 };
    replica.catchUp.needTransfer({ index: replica.consensus.lastIndex, ballot });
    replica.quarantine(new Error("for a test"));
  }

  /** Hides all progress reports except those of the leader, n1, so that replicas request snapshots from n1. */
  function onlyFirstTells(cluster: ReplicaCluster): void {
    cluster.network.tap = (from, _to, message): void => {
      if (message.kind === "digest" && from !== "n1")
        (message as { partitions: Digest["partitions"] }).partitions = [];
    };
  }

  it("asks a follower to start an election, and asks the leader only if no follower is reachable", async () => {
    const scene = await new Scene({}).start();
    await scene.put(5);
    const { network } = scene.cluster;
    loseVote(scene.away, 1_000);
    let asks = false;
    const query: Ballot = {
      round: 0,
      nodeId: scene.away.nodeId,
      boot: bootIdOf(scene.away.identity.startId),
    };
    network.tap = (_from, _to, message): void => {
      asks ||= message.kind === "prepare" && sameBallot(message.ballot, query);
    };
    await scene.world.run(scene.world.nowMs + 20_000, () => asks);
    expect(asks).toBe(true);

    /**
     * Returns the nodes that are asked to take over after `from` reports that it has promised a ballot to `promisedTo`.
     */
    const asked = async (from: string, promisedTo: string, ballot = query): Promise<string[]> => {
      const promised: Ballot = { round: 77, nodeId: promisedTo, boot: 1 };
      const askedNodes: string[] = [];
      network.tap = (_from, to, message): void => {
        if (message.kind === "takeOver" && sameBallot(message.ballot, promised)) askedNodes.push(to);
      };
      const end = { lastBallot: BALLOT_NONE, lastIndex: 0, commitIndex: 0 };
      const reply = {
        kind: "promised",
        partition: 0,
        epoch: 1,
        granted: false,
        ballot,
        promised,
        ...end,
      } as const;
      scene.away.driver.replicaOf(0)!.catchUp.refused(from, reply);
      await scene.pass(100);
      return askedNodes;
    };
    expect(await asked("n1", "n1")).toEqual(["n2"]);
    expect(await asked("n2", "n2")).toEqual(["n1"]);
    expect(await asked("n2", "n1")).toEqual(["n2"]);
    expect(await asked("n1", "n2")).toEqual(["n1"]);
    expect(await asked("n1", "n1", { ...query, boot: 0 })).toEqual([]);
    network.cut("n2", "n3", true);
    network.breakLink("n2", "n3");
    expect(await asked("n1", "n1")).toEqual(["n1"]);
  });

  it("regains its vote even if the only peer that it hears from is the leader", async () => {
    const scene = await new Scene({}).start();
    await scene.put(5);
    onlyFirstTells(scene.cluster);
    const { promised, isLeading } = scene.leader.driver.replicaOf(0)!.consensus;
    expect(isLeading).toBe(true);
    loseVote(scene.away, promised.round);
    await scene.pass(20_000);
    expect(scene.canVote).toBe(true);
  });

  it("regains its vote even if a second replica is in the same state", async () => {
    const world = new World(1);
    const cluster = new ReplicaCluster(world, { nodeCount: 5, partitionCount: 1, replicationFactor: 5 });
    await cluster.start();
    await world.run(world.nowMs + 200);
    const [n1, n2, n3] = cluster.nodes;
    const command = encodeCommand({ kind: "put", key: "x", value: 1 });
    await world.within(8_000, n1!.driver.write(0, command, {}));
    await world.run(world.nowMs + 3_000);
    onlyFirstTells(cluster);
    const { promised, isLeading } = n1!.driver.replicaOf(0)!.consensus;
    expect(isLeading).toBe(true);
    // Take the vote from n2 and n3, each of which would normally ask the other first.
    for (const node of [n2!, n3!]) loseVote(node, promised.round);
    await world.run(world.nowMs + 40_000);
    expect(cluster.nodes.map(({ driver }) => driver.replicaOf(0)!.consensus.canVote)).toEqual(
      Array(5).fill(true),
    );
  });
});

it("two lagging replicas that a move names as its sources do not copy from each other (S26)", async () => {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, {
    nodeCount: 5,
    partitionCount: 1,
    replicationFactor: 5,
    settings: SHORT_LOG,
  });
  const lagging = cluster.nodes.slice(3);
  const sources = lagging.map(({ nodeId }) => nodeId);
  cluster.configurations = cluster.configurations.with(0, { ...cluster.configurations[0]!, sources });
  await cluster.start();
  for (const node of lagging) node.crash({ powerCut: false });
  const { driver } = cluster.nodes[0]!;
  for (let value = 0; value < 40; value++)
    await world.within(8_000, driver.write(0, encodeCommand({ kind: "put", key: `k${value}`, value }), {}));
  await world.run(world.nowMs + 4_000);

  const { commitIndex } = driver.replicaOf(0)!.consensus;
  const sourceLags = new Set<number>();
  cluster.network.tap = (_from, to, { kind }): void => {
    if (kind === "transferRequest")
      sourceLags.add(commitIndex - cluster.nodeOf(to).driver.replicaOf(0)!.consensus.commitIndex);
  };
  for (const node of lagging) void node.start();
  await world.run(world.nowMs + 20_000);
  expect([...sourceLags]).toEqual([0]);
  for (const node of lagging)
    expect(node.driver.replicaOf(0)!.visibleIndex).toBe(driver.replicaOf(0)!.visibleIndex);
});
