/** When a cluster doubles its partitions by itself, and what it says when it does not (L23). */
import { setImmediate } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { planSplit } from "../../cluster/changes/split-plan.js";
import { UnknownStreamReaders } from "../../database/traffic/stream-readers.js";
import { AutomaticSplit, SPLIT_TIMES } from "../../node/composition/automatic-split.js";
import { changed, describeMember, planned, topologyOf } from "../ring/topologies.js";
import { ManualClock } from "../support/manual-clock.js";

const [MINUTE_MS, GB] = [60_000, 1e9];

function clusterOf(partitionCount: number) {
  const clock = new ManualClock();
  const healthy = { uptimeMs: Infinity, waitingFor: "", diskProblem: "", diskBytesAvailable: 1_000 * GB };
  const cluster = {
    clock,
    topology: { ...topologyOf(["a", "b", "c"], { partitionCount }), clusterVersion: 4 },
    isOnDuty: true,
    hasStreams: false,
    sizes: [GB, GB, GB],
    all: { ...healthy, splitPolicy: "automatic" } as object,
    /** What node b reports beyond `all`, or undefined if it does not reply. */
    b: {} as object | undefined,
    starts: 0,
    change(...changes: Parameters<typeof changed>[1][]) {
      cluster.topology = changed(cluster.topology, ...changes);
    },
    advice: () => split.advice(),
    async run(durationMs: number) {
      for (let ms = 0; ms < durationMs; ms += SPLIT_TIMES.pollMs) {
        clock.advance(SPLIT_TIMES.pollMs);
        await setImmediate();
      }
      return cluster.starts;
    },
  };
  const split = new AutomaticSplit({
    clock,
    logger: { info() {}, warn() {} },
    times: SPLIT_TIMES,
    admin: {
      planSplit: async (freeBytesOf) =>
        planSplit(cluster.topology, { isReachable: () => true, bytesOf: () => GB, freeBytesOf }),
      async startSplit() {
        cluster.starts++;
        cluster.change({ kind: "startSplit" });
        return { kind: "changed", topology: cluster.topology };
      },
    },
    topology: () => cluster.topology,
    isOnDuty: () => cluster.isOnDuty,
    sizes: async () => cluster.sizes,
    hasStreams: () => cluster.hasStreams,
    nodes: async () =>
      cluster.topology.members.map(({ nodeId }) => ({
        nodeId,
        name: nodeId,
        details: (nodeId === "b" ? cluster.b && { ...cluster.all, ...cluster.b } : cluster.all) as never,
      })),
    fail(error) {
      throw error;
    },
  });
  onTestFinished(split.start());
  return cluster;
}

type Cluster = ReturnType<typeof clusterOf>;

it("starts one split after a quiet minute, and only on the node on duty", async () => {
  const cluster = clusterOf(8);
  cluster.isOnDuty = false;
  expect(await cluster.run(5 * MINUTE_MS)).toBe(0);
  cluster.isOnDuty = true;
  expect(await cluster.run(MINUTE_MS)).toBe(0);
  expect(await cluster.advice()).toMatch(/8, is too low for 3 nodes.* about to split/);
  expect(await cluster.run(5 * MINUTE_MS)).toBe(1);
  expect(await cluster.advice()).toBeUndefined();
});

it.each<[string, (cluster: Cluster) => unknown, string]>([
  ["one node's policy", (it) => (it.b = { splitPolicy: "manual" }), 'Run "covey split", because b has'],
  ["a silent node", (it) => (it.b = undefined), "once b is healthy"],
  ["a draining node", (it) => (it.b = { waitingFor: "draining" }), "once b is healthy"],
  ["a full disk", (it) => (it.b = { diskProblem: "almost full" }), "once b is healthy"],
  ["little space", (it) => (it.b = { diskBytesAvailable: 15 * GB }), "but a split needs 8000 MB"],
  ["an upgrade", (it) => (it.topology = { ...it.topology, clusterVersion: 3 }), "Finish the upgrade"],
  [
    "moves",
    (it) => (it.topology = planned(it.topology, { kind: "join", member: describeMember("d") })),
    "partitions are moving",
  ],
  [
    "an unknown reader",
    (it) => Object.assign(it, { hasStreams: true, b: { unknownStreamReaders: ["orders"] } }),
    "other programs read the streams of orders",
  ],
  [
    "a node that may not have seen a reader yet",
    (it) => Object.assign(it, { hasStreams: true, b: { uptimeMs: 14 * MINUTE_MS } }),
    "once every node has run for 15 minutes",
  ],
])("%s holds the split up, and the advice says so", async (_, spoil, advice) => {
  const cluster = clusterOf(8);
  spoil(cluster);
  expect(await cluster.run(10 * MINUTE_MS)).toBe(0);
  expect(await cluster.advice()).toContain(advice);
});

it("splits despite an unknown reader only if all nodes have the policy always", async () => {
  const cluster = clusterOf(8);
  Object.assign(cluster, {
    hasStreams: true,
    b: { splitPolicy: "always", unknownStreamReaders: ["orders"] },
  });
  expect(await cluster.run(5 * MINUTE_MS)).toBe(0);
  cluster.all = { ...cluster.all, splitPolicy: "always" };
  expect(await cluster.run(5 * MINUTE_MS)).toBe(1);
});

it("waits an hour after a split was canceled, unless a node that joined has canceled it", async () => {
  const cluster = clusterOf(8);
  await cluster.run(2 * MINUTE_MS);
  cluster.change({ kind: "cancelSplit", atMs: cluster.clock.nowMs }, { kind: "endSplit" });
  expect(await cluster.advice()).toContain("waits an hour");
  expect(await cluster.run(59 * MINUTE_MS)).toBe(1);
  expect(await cluster.run(3 * MINUTE_MS)).toBe(2);
  cluster.change({ kind: "join", member: describeMember("d") }, { kind: "endSplit" });
  expect(await cluster.run(2 * MINUTE_MS)).toBe(3);
});

it.each([
  ["finishes a split that a move has interrupted", undefined, 1],
  ["leaves a split unfinished that an operator has canceled", 0, 0],
])("%s, once there are enough partitions", async (_, atMs, starts) => {
  const cluster = clusterOf(8);
  cluster.change({ kind: "startSplit" }, { kind: "openSplits", openTo: 9 });
  cluster.change({ kind: "recordCutover", child: 8, cutoverAtMs: 1 });
  cluster.change({ kind: "cancelSplit", atMs }, { kind: "endSplit" });
  expect(await cluster.run(2 * MINUTE_MS)).toBe(starts);
});

it("splits if most partitions are large, but not for one, and not within a day of the last split", async () => {
  const cluster = clusterOf(16);
  cluster.sizes = [GB, GB, 500 * GB];
  expect(await cluster.run(20 * MINUTE_MS)).toBe(0);
  cluster.sizes = [GB, 11 * GB, 11 * GB];
  const cutoverTimes = Array.from({ length: 8 }, (_, i) => cluster.clock.nowMs - 23 * 60 * MINUTE_MS + i);
  cluster.topology = { ...cluster.topology, foundingCount: 8, cutoverTimes };
  expect(await cluster.run(60 * MINUTE_MS)).toBe(0);
  expect(await cluster.run(2 * MINUTE_MS)).toBe(1);
});

it("forgets a stream's reader an hour after its last read", () => {
  const clock = new ManualClock();
  const readers = new UnknownStreamReaders(clock);
  for (const tableId of [1, 2, 1]) {
    readers.note(tableId);
    clock.advance(20 * MINUTE_MS);
  }
  expect(readers.tableIds()).toEqual([2, 1]);
  clock.advance(30 * MINUTE_MS);
  expect(readers.tableIds()).toEqual([1]);
});
