/** Tests when a node accepts a topology from a node that it does not know as a member (R29). Runs whole simulated nodes. */
import { beforeEach, describe, expect, test, vi } from "vitest";
import { TopologyDriver } from "../../../cluster/topology/topology-driver.js";
import { encodeTopologyMessage } from "../../../cluster/topology/topology-message.js";
import type { Topology } from "../../../ring/topology.js";
import { startCluster, type SimulatedCluster } from "../../simulator/cluster.js";
import type { SimulatedNode } from "../../simulator/node.js";

let cluster: SimulatedCluster;
let node: SimulatedNode;
let peers: SimulatedNode[];
let logged: string[];

const within = <T>(work: Promise<T>): Promise<T> => cluster.world.within(240_000, work);
const pass = (ms: number): Promise<void> => cluster.world.run(cluster.world.nowMs + ms);
const settle = (): Promise<void> => within(cluster.until("the cluster settles", () => cluster.isSettled));

beforeEach(async () => {
  logged = [];
  const log = (line: string): void => void logged.push(line);
  cluster = await startCluster({ nodeCount: 3, partitionCount: 1, replicationFactor: 1, log });
  node = cluster.nodes.find(({ nodeId }) => cluster.newest.partitions[0]!.replicas.includes(nodeId))!;
  peers = cluster.nodes.filter((other) => other !== node);
});

async function replacePeersWhileNodeIsDown(): Promise<void> {
  node.crash({ powerCut: false });
  for (const peer of peers) {
    const successor = cluster.add();
    void successor.start();
    await pass(30_000);
    const { services, topology } = successor;
    await within(
      services.admin.commit({ change: "decommission", node: peer.name }, { basedOn: topology.epoch }),
    );
    await within(cluster.until(`${peer.name} has left`, () => !cluster.isMember(peer)));
  }
}

/** Sends `node` the next topology from a node that has joined in it. Returns whether `node` accepts it. */
function acceptsFromNewNode(change: Partial<Topology> = {}, nodeId = "new"): boolean {
  const { members } = node.topology;
  const epoch = node.services.topology.newestEpoch;
  const sender = { ...members[0]!, nodeId, storeId: `store-${nodeId}`, name: nodeId };
  const topology = { ...node.topology, epoch: epoch + 1, members: [...members, sender], ...change };
  node.services.topology.receive(nodeId, encodeTopologyMessage({ kind: "document", topology }));
  return node.services.topology.newestEpoch > epoch;
}

test("a node catches up although all of its peers were replaced while it was down", async () => {
  await replacePeersWhileNodeIsDown();
  void node.start();
  await settle();
});

test("a node catches up even if it notices late that its old peers are gone", async () => {
  await replacePeersWhileNodeIsDown();
  const { epoch } = cluster.newest;
  const isReachable = vi.spyOn(TopologyDriver.prototype, "isReachable").mockReturnValue(true);
  void node.start();
  await pass(30_000);
  isReachable.mockRestore();
  expect(node.topology.epoch).toBeLessThan(epoch);
  await settle();
});

test("a node that can reach its voters accepts no topology from a non-member", () => {
  expect(acceptsFromNewNode()).toBe(false);
});

describe("a node that cannot reach its voters", () => {
  const nextLineage = (id: string) => ({ id, epoch: node.services.topology.newestEpoch + 1, lost: ["gone"] });

  beforeEach(async () => {
    for (const peer of peers) peer.crash({ powerCut: false });
    const areDead = (): boolean => peers.every(({ nodeId }) => node.services.members.isDead(nodeId));
    await within(cluster.until("the peers are declared dead", areDead));
  });

  test("accepts a non-member's topology, also after each new lineage that it has missed (R42)", () => {
    expect(acceptsFromNewNode()).toBe(true);
    expect(acceptsFromNewNode({ lineage: nextLineage("first") }, "newer")).toBe(true);
    expect(acceptsFromNewNode({ lineage: nextLineage("second") }, "newest")).toBe(true);
  });

  test("ignores the old lineage as soon as it has begun to persist a new one (R33)", async () => {
    const lineage = nextLineage("recovered");
    const taken = node.services.topology.take({ ...node.topology, epoch: lineage.epoch, lineage });
    expect(acceptsFromNewNode({ lineage: undefined })).toBe(false);
    await within(taken);
    expect(acceptsFromNewNode({ lineage: undefined })).toBe(false);
    expect(acceptsFromNewNode({ lineage })).toBe(true);
  });
});

test.each([false, true])(
  "a node whose topologies the others have lost, and accepted that, says that it must be replaced (accepting too: %s)",
  async (accepts) => {
    for (const peer of peers) peer.crash({ powerCut: false });
    const copies = peers.map((peer) => peer.copyDirectory());
    for (const peer of peers) void peer.start();
    await pass(20_000);
    for (let i = 0; i < 4; i++)
      await within(node.services.topology.writer.change(() => [{ kind: "cancelPlan" }]));
    await pass(1_000);
    for (const one of cluster.nodes) one.crash({ powerCut: false });
    for (const [i, peer] of peers.entries()) {
      peer.wipe();
      peer.disk.restore(copies[i]!.disk);
      copies[i]!.restoreIdentity();
      peer.acceptLoss();
      void peer.start();
    }
    await pass(60_000);
    if (accepts) node.acceptLoss();
    void node.start();
    await pass(60_000);
    expect(node.waitingFor).toContain("cannot catch up: stop it and replace it");
    expect(logged.filter((line) => line.includes("has given up this node's history"))).toHaveLength(1);
    expect(peers.map(({ waitingFor }) => waitingFor)).toEqual(["", ""]);
    expect(
      await within(peers[0]!.services.topology.writer.change(() => [{ kind: "cancelPlan" }])),
    ).toHaveProperty("topology.lineage");
  },
);
