/**
 * Goal: a restarted node never mistakes messages or ids from an earlier run for those of the current run (R38). Method:
 * restart the node with the same boot count, as happens after restoring an older data directory, and replay messages
 * from the previous run.
 */
import { beforeEach, expect, test } from "vitest";
import type { PeerMessage } from "../../replication/messages.js";
import { ReplicaCluster } from "../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead } from "../simulator/log/register-machine.js";
import { World } from "../simulator/world/world.js";

let world: World;
let cluster: ReplicaCluster;
let n1: ReplicaNode, n2: ReplicaNode, n3: ReplicaNode;
let sent: { readonly from: string; readonly to: string; readonly message: PeerMessage }[];

beforeEach(async () => {
  world = new World(1);
  const settings = { chunkBytesMax: 5, scrubIntervalMs: 0 };
  cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3, settings });
  await cluster.start();
  [n1, n2, n3] = [cluster.nodeOf("n1"), cluster.nodeOf("n2"), cluster.nodeOf("n3")];
  sent = [];
  cluster.network.tap = (from, to, message) => void sent.push({ from, to, message });
  await pass(200);
});

const pass = (ms: number) => world.run(world.nowMs + ms);
const replicaOf = (node: ReplicaNode) => node.driver.replicaOf(0)!;
const put = (node: ReplicaNode, key: string, value: number) =>
  world.within(8_000, node.driver.write(0, encodeCommand({ kind: "put", key, value }), {}));

async function get(node: ReplicaNode, key: string, consistency: "strong" | "eventual") {
  return decodeRead(await world.within(12_000, node.driver.read(0, encodeRead([key]), { consistency })))[0];
}

async function restart(node: ReplicaNode, { distrusted = false } = {}): Promise<void> {
  node.crash({ powerCut: false });
  node.identity.bootCount = 0;
  if (distrusted) node.identity.noteOffline("lacksWrites", "as the test says");
  else node.identity.storeState = { kind: "trusted", isLossUnrecorded: false };
  await world.within(3_000, node.start());
  await pass(100);
}

test("a restarted node does not reuse request ids or idempotency ids", async () => {
  for (const value of [1, 2]) {
    await restart(n3);
    await put(n3, "x", value);
  }
  const forwards = sent.map(({ message }) => message).filter((message) => message.kind === "forward");
  expect(forwards).toHaveLength(2);
  expect(forwards[1]!.requestId).not.toBe(forwards[0]!.requestId);
  expect(forwards[1]!.operationId).not.toBe(forwards[0]!.operationId);
});

test("a replica that lost data does not regain its vote from replies that were sent before its latest restart", async () => {
  await put(n1, "x", 1);
  await restart(n3, { distrusted: true });
  await pass(10_000);
  const replies = sent.filter(({ to, message }) => to === "n3" && message.kind === "promised");
  // Only n1 and n3 get this write. Then n1 goes down and n3 loses it.
  n2.crash({ powerCut: false });
  const older = n3.disk.copy();
  await put(n1, "x", 2);
  for (const node of [n1, n3]) node.crash({ powerCut: false });
  n3.disk.restore(older);
  await cluster.startNode(n2);
  await restart(n3, { distrusted: true });
  for (const { from, message } of replies) n3.driver.onMessage(from, message);
  await pass(10_000);
  await expect(get(n2, "x", "strong")).rejects.toThrow();
  await cluster.startNode(n1);
  await pass(10_000);
  expect(await get(n2, "x", "strong")).toBe(2);
});

test("a node whose disk was rolled back undetected does not write different entries under a ballot that it already used", async () => {
  const [older, restoreIdentity] = [n1.disk.copy(), n1.identity.copy()];
  n3.crash({ powerCut: false });
  await put(n1, "x", 1);
  const used = replicaOf(n2).consensus.lastBallot;
  for (const node of [n1, n2]) node.crash({ powerCut: false });
  n1.disk.restore(older);
  restoreIdentity();
  await cluster.startNode(n3);
  await restart(n1);
  await put(n1, "x", 2);
  const { lastBallot } = replicaOf(n3).consensus;
  expect(lastBallot).toMatchObject({ round: used.round, nodeId: used.nodeId });
  expect(lastBallot).not.toEqual(used);
});

test("the last chunk of a snapshot transfer from before a restart does not finish a new transfer", async () => {
  for (const key of ["a", "b", "c"]) await put(n1, key, 1);
  await restart(n3, { distrusted: true });
  await pass(10_000);
  const late = sent.find(({ message: m }) => m.kind === "transferChunk" && m.partition === 0 && m.last)!;
  await restart(n3, { distrusted: true });
  cluster.network.tap = (_from, to, message) => {
    if (message.kind === "transferRequest" && message.partition === 0) n3.driver.onMessage(to, late.message);
  };
  await pass(10_000);
  expect(replicaOf(n3).consensus.canVote).toBe(true);
  expect(await get(n3, "a", "eventual")).toBe(1);
});

test("a restarted node can run a scrub (comparison of replicas) even if a peer still has its previous one open", async () => {
  await put(n1, "x", 1);
  await pass(1_000);
  // Restart often enough that the random ids go both up and down.
  for (let start = 0; start < 6; start++) {
    const report = await world.within(1_000, n3.driver.scrub(0));
    expect(report?.replicas).toHaveLength(3);
    await pass(10);
    const { message } = sent.findLast(({ message }) => message.kind === "scrubRequest")!;
    await restart(n3);
    await pass(3_000);
    n2.driver.onMessage("n3", message);
  }
});

test("an eventually consistent read ignores a commit index reply from before its node restarted (R37)", async () => {
  const readAfterPut = async (value: number) => {
    await put(n1, "x", value);
    await pass(5);
    return await get(n3, "x", "eventual");
  };
  await readAfterPut(1);
  await pass(1_000);
  const late = sent.find(({ message }) => message.kind === "commitReply")!;
  await restart(n3);
  let requests = 0;
  cluster.network.tap = (_from, _to, { kind }) => {
    if (kind !== "commitRequest") return;
    requests++;
    n3.driver.onMessage(late.from, late.message);
  };
  expect(await readAfterPut(2)).toBe(2);
  expect(requests).toBe(1);
});
