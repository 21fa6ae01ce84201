/**
 * Goal: a replica whose data is replaced or deleted during a read does not report the rows as absent (R18, R30).
 * Method: stall one node's disk while a transfer to it starts or its replica is closed.
 */
import { beforeEach, expect, test } from "vitest";
import { SYSTEM_PARTITION } from "../../core/ids.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../replication/consensus/replica-settings.js";
import { SystemGroupFollower } from "../../replication/system-group/follower.js";
import { ReplicaCluster } from "../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead, RegisterMachine } from "../simulator/log/register-machine.js";
import { World } from "../simulator/world/world.js";
import { replaceRow, rowsOf } from "./scrub/flip-bit.js";

/** With these settings, even a short outage requires a transfer, at one row per chunk. */
const SETTINGS = {
  scrubIntervalMs: 0,
  quorumReadAfterMs: 0,
  hintBytesMax: 500,
  logBytesKept: 100,
  chunkBytesMax: 5,
  scrubReplyTimeoutMs: 5_000,
  consensus: { ...DEFAULT_REPLICA_SETTINGS, tailBytesMax: 100 },
};

let world: World;
let cluster: ReplicaCluster;
let n1: ReplicaNode, n2: ReplicaNode, n3: ReplicaNode;
let groups: Map<ReplicaNode, SystemGroupFollower>;
/** n1's store waits for these before it reads any rows or resolves a write. */
let stalls: { reads?: Promise<void>; scans?: Promise<void>; writes?: Promise<void> };

beforeEach(async () => {
  world = new World(1);
  groups = new Map();
  stalls = {};
  cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 1,
    replicationFactor: 3,
    cacheBytes: 0,
    settings: SETTINGS,
    layer: (node) => ({
      machine: new RegisterMachine(),
      onSystemApplied: (index, effects) => groups.get(node)!.applied(index, effects),
      start: (replication) => {
        const fail = (error: unknown) => world.fail(error);
        groups.set(node, new SystemGroupFollower({ replication, clock: node.clock, peers: () => [], fail }));
        return groups.get(node)!.start();
      },
    }),
  });
  [n1, n2, n3] = [cluster.nodeOf("n1"), cluster.nodeOf("n2"), cluster.nodeOf("n3")];
  makeStallable(n1);
  await cluster.start();
  await pass(200);
  await put(n1, "a", 1);
  await put(n1, "x", 1);
  await pass(3_000);
});

const pass = (ms: number) => world.run(world.nowMs + ms);
const put = ({ driver }: ReplicaNode, key: string, value: number) =>
  world.within(8_000, driver.write(0, encodeCommand({ kind: "put", key, value }), {}));
const readX = () => n1.driver.read(0, encodeRead(["x"]), { consistency: "strong" }).then(decodeRead);

function makeStallable({ disk }: ReplicaNode): void {
  const open = disk.open.bind(disk);
  disk.open = (clock) => {
    const [store, real] = [open(clock), open(clock)];
    store.get = (...what) => Promise.resolve(stalls.reads).then(() => real.get(...what));
    store.getMany = (...what) => Promise.resolve(stalls.reads).then(() => real.getMany(...what));
    store.scan = (...what) => Promise.resolve(stalls.scans).then(() => real.scan(...what));
    store.write = (...what) => real.write(...what).then(() => stalls.writes);
    return store;
  };
}

/** Stalls n1's store reads or writes, and returns a function that ends the stall. */
function stall(what: keyof typeof stalls): () => void {
  let end!: () => void;
  stalls[what] = new Promise((resolve) => (end = resolve));
  return end;
}

async function until(isTrue: () => boolean): Promise<void> {
  await world.run(world.nowMs + 10_000, isTrue);
  expect(isTrue()).toBe(true);
}

/** Waits until a transfer has cleared n1's rows and restored only the first one. */
const untilCleared = (partition: number) =>
  until(() => n1.driver.replicaOf(partition)!.catchUp.receiver.transferredBytes > 0);

function moveTo({ driver }: ReplicaNode, voters: readonly string[]): Promise<void> {
  const configurations = [{ epoch: 4, voters: [voters], learners: [] }, cluster.configurations.at(-1)!];
  return world.within(8_000, driver.reconfigure(configurations));
}

function setRecord(key: string): Promise<number | undefined> {
  const group = groups.get(n2)!;
  const change = { key, expectedVersion: group.get(key)?.version ?? 0, value: Uint8Array.of(1) };
  return world.within(8_000, group.compareAndSet([change]));
}

test("a read stalled on disk returns its row even if the partition moves to other nodes and is deleted locally", async () => {
  const resume = stall("reads");
  const read = readX();
  await pass(100);
  for (const node of cluster.nodes) await moveTo(node, ["n2", "n3"]);
  await world.within(1_000, n1.driver.dropData(0));
  resume();
  expect(await world.within(10_000, read)).toEqual([1]);
});

test("a read that waits for a stalled write returns its row even if a snapshot transfer clears the replica meanwhile", async () => {
  const resumeWrites = stall("writes");
  await put(n1, "x", 2);
  const read = readX();
  await pass(100);
  for (const peer of ["n2", "n3"]) {
    cluster.network.cut("n1", peer, true);
    cluster.network.cut(peer, "n1", true);
    cluster.network.breakLink("n1", peer);
  }
  for (let i = 0; i < 30; i++) await put(n2, "a", i);
  await pass(1_500);
  cluster.network.healAll();
  await until(() => n1.driver.replicaOf(0)!.recovery.transferring);
  const resumeReads = stall("reads");
  resumeWrites();
  await untilCleared(0);
  resumeReads();
  expect(await world.within(10_000, read)).toEqual([2]);
});

test.each(["during", "after"])(
  "a node's cached cluster metadata misses no record if a stalled reload resumes %s a snapshot transfer",
  async (when) => {
    const group = groups.get(n1)!;
    const replica = n1.driver.replicaOf(SYSTEM_PARTITION)!;
    const resume = stall("scans");
    // After a repair, the copy reads all records again. Only that read stalls.
    replica.changed([]);
    await pass(1);
    stalls = {};
    const versions = { x: await setRecord("x"), y: await setRecord("y") };
    await until(() => replica.visibleIndex === versions.y);
    const missing: string[] = [];
    group.onChange(() => {
      for (const [key, version] of Object.entries(versions))
        if (version! <= group.version && group.get(key) === undefined) missing.push(key);
    });
    replica.recovery.quarantine(new Error("for a test"));
    await untilCleared(SYSTEM_PARTITION);
    if (when === "after") await until(() => replica.consensus.canVote);
    resume();
    await until(() => replica.consensus.canVote && group.version === versions.y);
    expect(missing).toEqual([]);
  },
);

test("a replica that is removed during a comparison of replicas does not get rows deleted that it has not yet read", async () => {
  const items = { gte: Uint8Array.of(1), lt: Uint8Array.of(2) };
  const before = rowsOf(n1, 0, items);
  await replaceRow(world, n2, { family: 0, key: before[0]!.key });
  cluster.network.tap = (_from, to, { kind }) => {
    if (to === "n3" && kind === "scrubRowsRequest") n3.disk.lateMs = 1_000;
  };
  const scrubbed = n1.driver.scrub(0);
  await until(() => n3.disk.lateMs > 0);
  await moveTo(n3, ["n1", "n2"]);
  await world.within(10_000, scrubbed);
  expect(rowsOf(n1, 0, items)).toEqual(before);
});
