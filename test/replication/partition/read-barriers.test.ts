import { describe, expect, it } from "vitest";
import { CLUSTER_VERSION_0_2 } from "../../../core/version.js";
import type { PeerMessage } from "../../../replication/messages.js";
import type { ReadOptions } from "../../../replication/partitions.js";
import { DEFAULT_REPLICATION_SETTINGS } from "../../../replication/settings.js";
import { decodeRead, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { ReplicaCluster, type ClusterOptions } from "../../simulator/log/replica-cluster.js";
import { World } from "../../simulator/world/world.js";

const { barrierTimeoutMs, tickMs } = DEFAULT_REPLICATION_SETTINGS;
/** Followers learn of commits only by asking. */
const settings = { tellCommitMs: 5_000, digestMs: 5_000 };

/** Starts a cluster in which node 0 leads partition 0, where x is 0. */
async function start(options: Partial<ClusterOptions> = {}) {
  const world = new World(1);
  const shape = { nodeCount: 3, partitionCount: 1, replicationFactor: 3, settings, ...options };
  const cluster = new ReplicaCluster(world, shape);
  const { nodes, network } = cluster;
  const put = (value: number, partition = 0): Promise<unknown> =>
    world.within(
      8_000,
      nodes[0]!.driver.write(partition, encodeCommand({ kind: "put", key: "x", value }), {}),
    );
  const begin = async (node: number, partition = 0, more: Partial<ReadOptions> = {}) => {
    const startMs = world.nowMs;
    const result = await nodes[node]!.driver.read(partition, encodeRead(["x"]), {
      consistency: "strong",
      ...more,
    });
    return { value: decodeRead(result)[0], tookMs: world.nowMs - startMs };
  };
  const read = (...args: Parameters<typeof begin>) => world.within(8_000, begin(...args));
  await cluster.start();
  await world.run(world.nowMs + 200);
  for (let partition = 0; partition < shape.partitionCount; partition++) await put(0, partition);
  await world.run(world.nowMs + 12_000);
  const sent: PeerMessage["kind"][] = [];
  network.tap = (_from, _to, { kind }): void => void (kind === "digest" || sent.push(kind));
  return { world, nodes, network, put, begin, read, sent };
}

describe("a strong read that passes a barrier (R43)", () => {
  it.each([0, 1, 2])("at node %i shows the latest write, after one request and its reply", async (node) => {
    const { put, read, sent } = await start();
    for (let value = 1; value <= 20; value++) {
      await put(value);
      sent.length = 0;
      expect((await read(node)).value).toBe(value);
      const ofReads = sent.filter((kind) => kind !== "accept" && kind !== "accepted");
      expect(ofReads).toEqual(["barrierRequest", "barrierReply"]);
    }
  });

  it("shares one request to each peer with all reads of its turn, in any partition", async () => {
    const { world, begin, sent } = await start({ partitionCount: 6 });
    await world.within(1_000, Promise.all(Array.from({ length: 60 }, (_, i) => begin(1, i % 6))));
    expect(sent.toSorted()).toEqual(["barrierReply", "barrierReply", "barrierRequest", "barrierRequest"]);
  });

  it.each([
    { replicationFactor: 1, node: 0, requests: 0 },
    { replicationFactor: 5, node: 0, requests: 2 },
    { replicationFactor: 5, node: 4, requests: 2 },
  ])(
    "asks $requests of $replicationFactor voters at node $node",
    async ({ replicationFactor, node, requests }) => {
      const { nodes, read, sent } = await start({ nodeCount: 5, replicationFactor });
      expect((await read(node)).value).toBe(0);
      expect(sent.filter((kind) => kind === "barrierRequest")).toHaveLength(requests);
      expect(nodes[node]!.driver.barrierReads).toEqual({ passed: 1, failed: 0 });
    },
  );

  it("is served by the leader for a node without a replica, and if only the leader will do", async () => {
    const { nodes, read } = await start({ nodeCount: 4 });
    await read(3);
    await read(1, 0, { atLeader: true });
    expect(nodes.map(({ driver }) => driver.barrierReads.passed)).toEqual([2, 0, 0, 0]);
  });

  it("does not use the reply to a request that was sent before it arrived", async () => {
    const { world, network, put, begin } = await start();
    network.intercept = (envelope) => {
      if (envelope.message.kind === "barrierReply") network.deliverLater(envelope, 50);
      return envelope.message.kind === "barrierReply";
    };
    const early = begin(1);
    await world.run(world.nowMs + 5);
    await put(1);
    const [, late] = await world.within(1_000, Promise.all([early, begin(1)]));
    expect(late.value).toBe(1);
  });

  it("keeps a follower loyal to its leader, although nothing is written (R12)", async () => {
    const { world, nodes, network, read } = await start();
    network.cut("n1", "n2", true);
    network.cut("n2", "n1", true);
    for (const endMs = world.nowMs + 8_000; world.nowMs < endMs; await world.run(world.nowMs + 50)) {
      await read(2);
      if (!network.isLinked("n2", "n1")) await read(1);
    }
    expect(nodes.map(({ driver }) => driver.elections.won)).toEqual([1, 0, 0]);
  });
});

describe("a strong read whose barrier fails", () => {
  it("goes to the leader at once if the follower lacks an entry", async () => {
    const { nodes, network, put, read } = await start();
    network.intercept = ({ to, message }) => to === "n2" && message.kind === "accept";
    await put(1);
    const { value, tookMs } = await read(1);
    expect(value).toBe(1);
    expect(tookMs).toBeLessThan(barrierTimeoutMs);
    expect(nodes[1]!.driver.barrierReads).toEqual({ passed: 0, failed: 1 });
  });

  it("goes to the leader if the follower does not apply its entries in time", async () => {
    const { nodes, put, read } = await start();
    const follower = nodes[1]!.driver.replicaOf(0)!;
    follower.pauseAt(follower.appliedIndex);
    await put(1);
    const { value, tookMs } = await read(1);
    expect(value).toBe(1);
    expect(tookMs).toBeLessThan(barrierTimeoutMs + 2 * tickMs);
  });

  it.each([1, 2])("waits for frozen follower %i only once", async (frozen) => {
    const { world, nodes, read } = await start();
    nodes[frozen]!.clock.pauseUntil(world.nowMs + 1_000);
    const times: number[] = [];
    for (let i = 0; i < 10; i++) times.push((await read(0)).tookMs);
    expect(times.filter((ms) => ms > 5).length).toBeLessThanOrEqual(1);
    expect(Math.max(...times)).toBeLessThan(barrierTimeoutMs + 2 * tickMs);
  });

  it("goes to the leader if the follower's store hangs", async () => {
    const { nodes, read } = await start();
    const readHere = (): Promise<Uint8Array> => new Promise(() => undefined);
    const { value, tookMs } = await read(1, 0, { readHere });
    expect(value).toBe(0);
    expect(tookMs).toBeLessThan(20 * barrierTimeoutMs);
    expect(nodes[1]!.driver.barrierReads).toEqual({ passed: 1, failed: 0 });
  });

  it.each([1, 2])(
    "asks follower %i only once after it has lost its vote, although it is faster",
    async (lost) => {
      const { nodes, network, read } = await start();
      nodes[lost]!.driver.replicaOf(0)!.consensus.forget();
      network.delay(8_000, ({ from, message }) =>
        message.kind === "barrierReply" && from !== nodes[lost]!.name ? 5 : 0,
      );
      for (let i = 0; i < 10; i++) await read(0);
      expect(nodes[0]!.driver.barrierReads).toEqual({ passed: 9, failed: 1 });
    },
  );

  it("waits at a new leader until its ballot is open, so that the sender does not doubt it", async () => {
    const { world, nodes, network, read, sent } = await start();
    network.delay(1_000, ({ message }) => (message.kind === "accepted" ? 30 : 0));
    const [old, next] = [nodes[0]!.driver.replicaOf(0)!, nodes[1]!.driver.replicaOf(0)!];
    old.handOver("n2");
    while (!next.consensus.isLeading || old.consensus.leader !== "n2") await world.run(world.nowMs + 0.1);
    expect(next.consensus.isOpen).toBe(false);
    await read(0);
    expect(sent.filter((kind) => kind === "forward")).toHaveLength(1);
  });

  it("is rejected when its node stops", async () => {
    const { world, nodes, network, begin } = await start();
    network.intercept = ({ message }) => message.kind === "barrierReply";
    const asked = begin(1);
    await world.run(world.nowMs + 5);
    const ends = Promise.allSettled([asked, begin(1)]);
    await world.within(1_000, nodes[1]!.driver.stop());
    expect((await ends).map(({ status }) => status)).toEqual(["rejected", "rejected"]);
  });
});

it("strong reads send no barrier before the upgrade is finished (S28)", async () => {
  const { read, sent } = await start({ clusterVersion: CLUSTER_VERSION_0_2 });
  expect((await read(1)).value).toBe(0);
  expect(new Set(sent)).toEqual(new Set(["forward", "confirm", "confirmed", "forwardReply"]));
});
