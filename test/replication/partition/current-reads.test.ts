import { beforeEach, describe, expect, it, vi } from "vitest";
import type { PeerMessage } from "../../../replication/messages.js";
import type { Session } from "../../../replication/partitions.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

/** Delays commit notices and digests for so long that a replica can only learn of a commit in time by asking for it. */
const settings: Partial<ReplicationSettings> = { tellCommitMs: 5_000, digestMs: 5_000 };

describe("an eventually consistent read (R37)", () => {
  let world: World;
  let cluster: ReplicaCluster;
  let nodes: readonly ReplicaNode[];
  let sent: PeerMessage["kind"][];

  beforeEach(async () => {
    world = new World(1);
    cluster = new ReplicaCluster(world, {
      nodeCount: 4,
      partitionCount: 1,
      replicationFactor: 3,
      settings,
    });
    nodes = cluster.nodes;
    await cluster.start();
    await world.run(world.nowMs + 200);
    await put(0, 0);
    await world.run(world.nowMs + 12_000);
    sent = [];
    cluster.network.tap = (_from, _to, { kind }): void => void sent.push(kind);
  });

  const put = (node: number, value: number): Promise<unknown> =>
    world.within(2_000, nodes[node]!.driver.write(0, encodeCommand({ kind: "put", key: "x", value }), {}));

  async function read(
    node: number,
    session?: Session,
  ): Promise<{ readonly value: number | null; readonly tookMs: number }> {
    const startMs = world.nowMs;
    const result = nodes[node]!.driver.read(0, encodeRead(["x"]), { consistency: "eventual", session });
    const [value] = decodeRead(await world.within(2_000, result));
    return { value: value!, tookMs: world.nowMs - startMs };
  }

  const requests = (): number => sent.filter((kind) => kind === "commitRequest").length;

  it.each([0, 1, 2, 3])("at node %i shows the write that the node has just acknowledged", async (node) => {
    for (let value = 1; value <= 50; value++) {
      await put(node, value);
      const { value: found, tookMs } = await read(node);
      expect(found).toBe(value);
      expect(tookMs).toBeLessThan(25);
    }
  });

  it("at a follower shows a write just made at the leader; 20 such reads ask for the commit index once", async () => {
    await put(0, 1);
    await world.run(world.nowMs + 5);
    const found = await Promise.all(Array.from({ length: 20 }, () => read(1)));
    expect(new Set(found.map(({ value }) => value))).toEqual(new Set([1]));
    expect(requests()).toBe(1);
  });

  it("does not reuse a commit index request sent before it arrived, and so sees the latest write", async () => {
    await put(0, 1);
    await world.run(world.nowMs + 5);
    const { clock, driver } = nodes[1]!;
    vi.spyOn(clock, "atTurnEnd").mockImplementationOnce((callback) => clock.after(10, callback));
    const { network } = cluster;
    network.intercept = (envelope) => {
      if (envelope.message.kind !== "commitReply") return false;
      network.deliverLater(envelope, 10);
      return true;
    };
    void driver.read(0, encodeRead(["x"]), { consistency: "eventual" });
    await world.run(world.nowMs + 2);
    await put(0, 2);
    expect((await read(1)).value).toBe(2);
  });

  it("at the follower that forwarded a write sees it without asking the leader for the commit index", async () => {
    await put(1, 1);
    expect((await read(1)).value).toBe(1);
    expect(requests()).toBe(0);
    // One Accept per follower, plus one commit notice.
    expect(sent.filter((kind) => kind === "accept")).toHaveLength(3);
  });

  it("contacts no other node and does not wait if there was no recent write", async () => {
    for (let i = 0; i < 20; i++) for (const node of [0, 1, 2]) expect((await read(node)).value).toBe(0);
    expect(sent.filter((kind) => kind !== "digest")).toEqual([]);
  });

  it("falls back to the follower's possibly stale data after a short wait if the leader is frozen", async () => {
    await put(0, 1);
    await world.run(world.nowMs + 5);
    nodes[0]!.clock.pauseUntil(world.nowMs + 1_000);
    const { value, tookMs } = await read(1);
    expect(value).toBe(0);
    expect(tookMs).toBeLessThan(50);
  });

  it("shows what the same client session has written through another node", async () => {
    // Cut n2 off from new entries. n4 is not a replica, so it may forward the read to any replica, including n2.
    cluster.network.cut("n1", "n2", true);
    let writtenTo = 0;
    const session: Session = { writtenTo: () => writtenTo, wrote: (_, index) => (writtenTo = index) };
    const command = encodeCommand({ kind: "put", key: "x", value: 1 });
    await world.within(2_000, nodes[0]!.driver.write(0, command, { session }));
    expect(writtenTo).toBe(nodes[0]!.driver.replicaOf(0)!.consensus.commitIndex);
    const found = [];
    for (let i = 0; i < 20; i++) found.push((await read(3)).value);
    expect(found).toContain(0);
    for (let i = 0; i < 20; i++) expect((await read(3, session)).value).toBe(1);
  });

  it("shows the value that has just made a conditional write through the same node fail", async () => {
    cluster.network.cut("n1", "n2", true);
    await put(0, 1);
    const command = encodeCommand({ kind: "compareAndSet", key: "x", expected: 0, value: 2 });
    await world.within(2_000, nodes[3]!.driver.write(0, command, {}));
    for (let i = 0; i < 20; i++) expect((await read(3)).value).toBe(1);
  });

  it("is served by any up-to-date replica when there is no majority", async () => {
    await put(3, 1);
    await world.run(world.nowMs + 12_000);
    for (const [a, b] of [
      ["n1", "n2"],
      ["n1", "n3"],
      ["n1", "n4"],
      ["n2", "n3"],
      ["n2", "n4"],
    ] as const)
      cluster.network.cut(a, b, true);
    const request = encodeRead(["x"]);
    const reads = Array.from({ length: 6 }, () =>
      nodes[3]!.driver.read(0, request, { consistency: "eventual" }),
    );
    for (const result of await world.within(9_000, Promise.all(reads)))
      expect(decodeRead(result)).toEqual([1]);
  });

  it("shows a write that the same node acknowledged, even if one replica has not received it", async () => {
    // Cut n2 off from new entries. n4 is not a replica, so it may forward the read to any replica, including n2.
    cluster.network.cut("n1", "n2", true);
    await put(3, 1);
    for (let i = 0; i < 20; i++) expect((await read(3)).value).toBe(1);
  });
});
