import { describe, expect, it } from "vitest";
import type { QuorumReadReply } from "../../../replication/messages.js";
import { QuorumRead, type QuorumReadOutcome } from "../../../replication/consensus/quorum-read.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import type { Configuration } from "../../../ring/configuration.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

const THREE: Configuration = { epoch: 1, voters: [["a", "b", "c"]], learners: ["d"] };

/**
 * Adds replies to a quorum read in the order given, each written as "<node><applied>/<last>". Returns the node whose
 * result is used, or else the kind of outcome.
 */
function outcomeOf(replies: string, configuration = THREE): QuorumReadOutcome["kind"] | string {
  const read = new QuorumRead(configuration);
  for (const reply of replies.split(" ").filter((word) => word !== "")) {
    const [, nodeId, applied, last] = /^(\w)(\d+)\/(\d+)$/.exec(reply)!;
    const result = Buffer.from(nodeId!);
    read.add(nodeId!, { appliedIndex: Number(applied), lastIndex: Number(last), result });
  }
  const { outcome } = read;
  return outcome.kind === "served" ? Buffer.from(outcome.result).toString() : outcome.kind;
}

describe("a strong read from a quorum of replicas, without the leader (R8)", () => {
  it("completes once a majority has replied and none of them has unapplied entries", () => {
    expect(outcomeOf("a7/7")).toBe("open");
    expect(outcomeOf("a7/7 b7/7")).toBe("a");
    expect(outcomeOf("b0/0 c0/0")).toBe("b");
  });

  it("uses the reply of the replica that has applied the most, because applied entries are committed", () => {
    expect(outcomeOf("a6/7 b7/7")).toBe("b");
    expect(outcomeOf("a6/6 b7/7")).toBe("b");
    expect(outcomeOf("a6/7 b6/7 c7/7")).toBe("c");
  });

  it("does not return a result older than an entry that may be committed", () => {
    // Entry 7 may have been committed by a and c and acknowledged to the client, with only c knowing about the commit.
    expect(outcomeOf("a6/7 b6/6")).toBe("open");
    expect(outcomeOf("a6/7 b6/7")).toBe("open");
    expect(outcomeOf("a6/7 b6/7 c6/6")).toBe("pending");
  });

  it("is not blocked by an entry that only a minority has, because it was never acknowledged", () => {
    expect(outcomeOf("a6/7 b6/6 c6/6")).toBe("a");
  });

  it("never shows the new value and then the old one", () => {
    // c has applied 7, so a read from c and b sees it. A later read from a and b must not see 6.
    expect(outcomeOf("c7/7 b6/7")).toBe("c");
    expect(outcomeOf("a6/6 b6/7")).toBe("open");
    expect(outcomeOf("a6/6 b6/7 c7/7")).toBe("c");
  });

  it("counts each voter's reply once, and does not count replies of learners", () => {
    expect(outcomeOf("a7/7 a7/7")).toBe("open");
    expect(outcomeOf("a7/7 d7/7")).toBe("open");
    expect(outcomeOf("a6/6 d9/9 b6/6")).toBe("a");
  });

  it("needs a majority of both the old and the new voters during joint consensus (R30)", () => {
    const joint: Configuration = {
      epoch: 2,
      voters: [
        ["a", "b", "c"],
        ["c", "d", "e"],
      ],
      learners: [],
    };
    expect(outcomeOf("a7/7 b7/7", joint)).toBe("open");
    expect(outcomeOf("a7/7 b7/7 d7/7", joint)).toBe("open");
    expect(outcomeOf("a7/7 b7/7 d7/7 e5/5", joint)).toBe("a");
  });
});

class Scene {
  readonly world = new World(1);
  readonly cluster: ReplicaCluster;

  constructor(settings: Partial<ReplicationSettings> = {}) {
    const options = { nodeCount: 4, partitionCount: 1, replicationFactor: 3, settings };
    this.cluster = new ReplicaCluster(this.world, options);
  }

  get nodes(): readonly [ReplicaNode, ReplicaNode, ReplicaNode, ReplicaNode] {
    return this.cluster.nodes as unknown as Scene["nodes"];
  }

  async start(): Promise<this> {
    await this.cluster.start();
    await this.pass(200);
    await this.write(this.nodes[0], 1);
    await this.pass(1_000);
    return this;
  }

  async pass(ms: number): Promise<void> {
    await this.world.run(this.world.nowMs + ms);
  }

  async write(node: ReplicaNode, value: number): Promise<void> {
    const command = encodeCommand({ kind: "put", key: "x", value });
    await this.world.within(8_000, node.driver.write(0, command, {}));
  }

  async read(node: ReplicaNode): Promise<{ readonly value: number | null; readonly tookMs: number }> {
    const sentMs = this.world.nowMs;
    const read = node.driver.read(0, encodeRead(["x"]), { consistency: "strong" });
    const [value] = decodeRead(await this.world.within(9_000, read));
    return { value: value!, tookMs: this.world.nowMs - sentMs };
  }
}

describe("a strongly consistent read's fallback from the leader to a quorum of replicas", () => {
  it("serves the read through any node while the leader is frozen, without an election", async () => {
    const scene = await new Scene({ quorumReadAfterMs: 100 }).start();
    const [leader, replica, , outsider] = scene.nodes;
    leader.clock.pauseUntil(scene.world.nowMs + 60_000);
    for (const node of [replica, outsider]) {
      const { value, tookMs } = await scene.read(node);
      expect(value).toBe(1);
      expect(tookMs).toBeLessThan(300);
      expect(node.driver.quorumReads).toMatchObject({ replied: 1, pending: 0 });
    }
    expect(replica.driver.replicaOf(0)!.consensus.promised.nodeId).toBe(leader.nodeId);
  });

  it("waits for a new leader if the followers cannot tell whether their last entry was committed", async () => {
    const scene = await new Scene({ quorumReadAfterMs: 100 }).start();
    const [leader, replica, third] = scene.nodes;
    // The entry reaches both followers, but neither learns whether it was committed.
    scene.cluster.network.tap = (from, _to, message): void => {
      if (message.kind === "accepted" && from !== leader.nodeId)
        leader.clock.pauseUntil(scene.world.nowMs + 60_000);
    };
    const lost = leader.driver.write(0, encodeCommand({ kind: "put", key: "x", value: 2 }), {});
    lost.catch(() => undefined);
    await scene.pass(50);
    scene.cluster.network.tap = undefined;
    const { lastIndex, commitIndex } = replica.driver.replicaOf(0)!.consensus;
    expect(lastIndex).toBe(commitIndex + 1);
    expect(third.driver.replicaOf(0)!.consensus.lastIndex).toBe(lastIndex);
    // No replica takes over until the link to the leader is seen to break.
    scene.world.after(1_000, () => leader.crash({ powerCut: false }));
    const { value, tookMs } = await scene.read(replica);
    expect(value).toBe(2);
    expect(tookMs).toBeGreaterThan(1_000);
    expect(replica.driver.quorumReads.begun).toBeGreaterThan(2);
    expect(replica.driver.quorumReads.replied).toBe(0);
  });

  it("is not used while the leader replies in time", async () => {
    const scene = await new Scene({ quorumReadAfterMs: 100 }).start();
    const [, replica] = scene.nodes;
    for (let i = 0; i < 5; i++) expect((await scene.read(replica)).value).toBe(1);
    await scene.pass(1_000);
    expect(replica.driver.quorumReads).toEqual({ begun: 0, replied: 0, pending: 0 });
  });

  it("ignores replies that carry another request's id", async () => {
    const scene = await new Scene({ quorumReadAfterMs: 100 }).start();
    const [leader, replica] = scene.nodes;
    leader.clock.pauseUntil(scene.world.nowMs + 60_000);
    scene.cluster.network.tap = (_from, _to, message): void => {
      if (message.kind === "quorumReadReply") (message as { requestId: number }).requestId -= 1;
    };
    const read = scene.read(replica);
    await expect(read).rejects.toThrow(/nothing came back|ServiceUnavailable|replicas/);
    const late: QuorumReadReply = {
      kind: "quorumReadReply",
      partition: 0,
      epoch: 1,
      requestId: 7,
      appliedIndex: 9,
      lastIndex: 9,
      result: Buffer.from("[5]"),
    };
    replica.driver.onMessage("n3", late);
    expect(replica.driver.quorumReads.replied).toBe(0);
  });
});

describe("strongly consistent reads on a congested network", () => {
  it("delay falling back to a quorum read while the leader is still answering other reads", async () => {
    const scene = await new Scene({ quorumReadAfterMs: 100 }).start();
    const outsider = scene.nodes[3];
    let lost = false;
    scene.cluster.network.tap = (_from, _to, message): void => {
      if (message.kind !== "forwardReply" || lost) return;
      lost = true;
      (message as { requestId: number }).requestId += 1_000;
    };
    const late = outsider.driver.read(0, encodeRead(["x"]), { consistency: "strong" });
    await scene.world.run(scene.world.nowMs + 100, () => lost);
    for (let i = 0; i < 8; i++) {
      expect((await scene.read(outsider)).value).toBe(1);
      await scene.pass(20);
    }
    expect(lost).toBe(true);
    expect(outsider.driver.quorumReads.begun).toBe(0);
    // This read must still fall back to a quorum, because the leader could be cut off from only this partition's
    // voters.
    expect(decodeRead(await scene.world.within(500, late))).toEqual([1]);
    expect(outsider.driver.quorumReads).toMatchObject({ begun: 1, replied: 1 });
  });

  it("are refused before they overload the link to the requesting node, while writes still succeed", async () => {
    const scene = await new Scene().start();
    const outsider = scene.nodes[3];
    scene.cluster.network.waitingBytes = 33 * 1024 * 1024;
    await expect(scene.read(outsider)).rejects.toThrow(/too many requests in flight/);
    await scene.write(outsider, 2);
    scene.cluster.network.waitingBytes = 0;
    expect((await scene.read(outsider)).value).toBe(2);
  });

  it("get no replies to their fallback quorum read until the congestion clears", async () => {
    const scene = await new Scene({ quorumReadAfterMs: 100 }).start();
    const [leader, replica] = scene.nodes;
    leader.clock.pauseUntil(scene.world.nowMs + 60_000);
    scene.cluster.network.waitingBytes = 5 * 1024 * 1024;
    const read = replica.driver.read(0, encodeRead(["x"]), { consistency: "strong" });
    await scene.pass(250);
    expect(replica.driver.quorumReads).toMatchObject({ begun: 1, replied: 0 });
    scene.cluster.network.waitingBytes = 0;
    expect(decodeRead(await scene.world.within(500, read))).toEqual([1]);
  });
});
