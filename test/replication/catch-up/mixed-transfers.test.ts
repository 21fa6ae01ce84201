/**
 * Goal: a replica's copy consists of exactly one snapshot (R18). Method: n3 receives a copy at one row per chunk while
 * its disk stalls, its replica is reopened, or messages are delayed or duplicated. Its rows are then compared with the
 * source's.
 */
import { beforeEach, expect, test } from "vitest";
import { SCRUBBED_RANGES } from "../../../replication/log/records.js";
import type { PeerMessage } from "../../../replication/messages.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { encodeCommand } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

interface Envelope {
  readonly from: string;
  readonly to: string;
  readonly message: PeerMessage;
}

let world: World;
let cluster: ReplicaCluster;
let n1: ReplicaNode, n3: ReplicaNode;

beforeEach(async () => {
  world = new World(1);
  const settings = { chunkBytesMax: 5, scrubIntervalMs: 0 };
  const shape = { nodeCount: 3, partitionCount: 1, replicationFactor: 3 };
  cluster = new ReplicaCluster(world, { ...shape, settings, syncMs: [1, 1] });
  await cluster.start();
  [n1, n3] = [cluster.nodeOf("n1"), cluster.nodeOf("n3")];
  await pass(200);
  await putAll(1);
  await pass(3_000);
  replica().recovery.quarantine(new Error("for a test"));
});

const pass = (ms: number) => world.run(world.nowMs + ms);
const replica = () => n3.driver.replicaOf(0)!;
const isRequest = ({ kind }: PeerMessage) => kind === "transferRequest";
const isChunk = ({ kind }: PeerMessage) => kind === "transferChunk";
const isLastChunk = (message: PeerMessage) => message.kind === "transferChunk" && message.last;
const rowsOf = ({ disk }: ReplicaNode) =>
  SCRUBBED_RANGES.flatMap((range) => disk.rowsNow(0, { ...range, limit: Infinity }));

function putAll(value: number): Promise<unknown> {
  const command = encodeCommand({ kind: "putAll", keys: ["a", "b", "c"], value });
  return world.within(8_000, n1.driver.write(0, command, {}));
}

/** Runs until a matching message arrives. */
async function next(isWanted: (message: PeerMessage) => boolean): Promise<Envelope> {
  let found: Envelope | undefined;
  cluster.network.tap = (from, to, message) => {
    if (isWanted(message)) found ??= { from, to, message };
  };
  await world.run(world.nowMs + 10_000, () => found !== undefined);
  if (found === undefined) throw new Error("the message did not come");
  return found;
}

/** Stalls the next transfer's first disk sync for six seconds, and changes all rows in the meantime. */
async function stallFirstChunk(): Promise<Envelope> {
  const request = await next(isRequest);
  n3.disk.slowness = 6_000;
  await next(isChunk);
  await pass(50);
  n3.disk.slowness = 1;
  await putAll(2);
  return request;
}

/** Asserts that when n3 regains its vote, its rows match its applied index: either `before` or the current rows. */
async function expectOneSnapshot(before = rowsOf(n1)): Promise<void> {
  await world.run(world.nowMs + 60_000, () => replica().consensus.canVote);
  expect(replica().consensus.canVote).toBe(true);
  const isCurrent = replica().appliedIndex === n1.driver.replicaOf(0)!.appliedIndex;
  expect(rowsOf(n3)).toEqual(isCurrent ? rowsOf(n1) : before);
}

test("a snapshot transfer that stalls on the receiver's disk never mixes rows from two snapshots", async () => {
  const before = rowsOf(n1);
  await stallFirstChunk();
  await expectOneSnapshot(before);
});

test("a late reply to an earlier request for log entries does not end a snapshot transfer in progress", async () => {
  const before = rowsOf(n1);
  const { to: source } = await stallFirstChunk();
  const { header } = replica().consensus;
  n3.driver.onMessage(source, { kind: "caughtUp", ...header, entries: [], commitIndex: 0, trimmed: true });
  await expectOneSnapshot(before);
});

test("a snapshot transfer never mixes two snapshots, even if its sender restarts and gets the first request again", async () => {
  const before = rowsOf(n1);
  const { to, message } = await stallFirstChunk();
  const source = cluster.nodeOf(to);
  await pass(100);
  source.crash({ powerCut: false });
  await cluster.startNode(source);
  source.driver.onMessage("n3", message);
  await expectOneSnapshot(before);
});

test("a duplicate snapshot chunk does not make the receiver request each remaining chunk twice", async () => {
  const { from, message } = await next(isChunk);
  const asked: string[] = [];
  cluster.network.tap = (_from, _to, sent) => {
    if (sent.kind === "transferRequest") asked.push(String(sent.afterKey));
  };
  n3.driver.onMessage(from, message);
  await expectOneSnapshot();
  expect(asked.length).toBeGreaterThan(1);
  expect(asked).toEqual([...new Set(asked)]);
});

test("a duplicate of a snapshot's last chunk is not mistaken for the reply to a request for log entries", async () => {
  const { from, message } = await next(isLastChunk);
  await expectOneSnapshot();
  const { catchUp, consensus } = replica();
  const nowMs = n3.clock.monotonicMs();
  const { header, commitIndex, commitBallot } = consensus;
  catchUp.peerCommitted(from, { ...header, commitIndex: commitIndex + 1, commitBallot }, nowMs - 1_000);
  catchUp.maintain(nowMs);
  n3.driver.onMessage(from, message);
  await pass(1_000);
  await expectOneSnapshot();
});

test("a replica that was removed and added again does not finish its new snapshot transfer on the old one's last chunk", async () => {
  const { message } = await next(isLastChunk);
  await expectOneSnapshot();
  const system = cluster.configurations[1]!;
  const reconfigure = async (epoch: number, learners: readonly string[]): Promise<void> => {
    const configurations = [{ epoch, voters: [["n1", "n2"]], learners }, system];
    for (const { driver } of cluster.nodes) await world.within(1_000, driver.reconfigure(configurations));
  };
  await reconfigure(2, []);
  await world.within(1_000, n3.driver.dropData(0));
  await reconfigure(3, ["n3"]);
  const { to: source } = await next(isRequest);
  // Deliver the old chunk with the current epoch. A real chunk carries the epoch in effect after its rows were read,
  // not the epoch of its request.
  n3.driver.onMessage(source, { ...message, ...replica().consensus.header });
  await expectOneSnapshot();
});
