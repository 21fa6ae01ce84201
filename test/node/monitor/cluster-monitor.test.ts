/** Monitors that exchange their real messages, in virtual time. */
import { expect, it, vi } from "vitest";
import type { Member } from "../../../gossip/wire/member.js";
import { LATENCY_BOUNDS_SECONDS } from "../../../node/metrics/latency-histogram.js";
import { ClusterMonitor } from "../../../node/monitor/cluster-monitor.js";
import type { ControlMessage } from "../../../replication/messages.js";
import { initialTopology } from "../../../ring/topology.js";
import { nodeDetails } from "../../support/node-details.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";
import { EventLog } from "../../../node/monitor/event-log.js";

const NAMES = ["a", "b", "c"];

/** Node a serves 990 fast requests a second, b 10 slow ones, and c none. Each request is one read unit. */
async function start() {
  const node = new SingleNode();
  await createTable(node, "chat", "id:S");
  const { clock } = node;
  const monitors = new Map<string, ClusterMonitor>();
  const world = {
    topology: initialTopology({
      clusterId: "c1",
      partitionCount: 8,
      replicationFactor: 3,
      arnScope: { region: "r", accountId: "1" },
      members: NAMES.map((name) => ({
        nodeId: name,
        storeId: name,
        name,
        zone: "z",
        machine: name,
        weight: 1,
      })),
    }),
    frozen: new Set<string>(),
    states: new Map<string, Member["state"]>(),
    /** The nodes that leave the polls to the voters. */
    relying: new Set<string>(),
    diskProblem: "",
    hasLostMajority: false,
    sent: [] as string[],
  };
  const launch = (self: string): void => {
    const startedMs = clock.nowMs;
    const uptimeMs = (): number => clock.nowMs - startedMs;
    const served = (): number => (uptimeMs() / 1_000) * ({ a: 990, b: 10 }[self] ?? 0);
    const run = `${startedMs}`;
    monitors.get(self)?.stop();
    const monitor = new ClusterMonitor({
      self,
      clock,
      inspector: node.database.inspector,
      transport: {
        isLinked: (to) => world.states.get(to) !== "dead",
        send: (to, message) => {
          world.sent.push(to);
          if (!world.frozen.has(to))
            queueMicrotask(() => monitors.get(to)?.receive(self, (message as ControlMessage).bytes));
        },
      },
      topology: () => world.topology,
      members: () =>
        NAMES.map(
          (nodeId) =>
            ({ nodeId, state: world.states.get(nodeId) ?? "alive", status: { draining: false } }) as Member,
        ),
      hasLostMajority: () => world.hasLostMajority,
      reliesOnVoters: () => world.relying.has(self),
      dial: async () => undefined,
      isStarting: () => false,
      clockOffsets: () => new Map(),
      own: {
        backup: async () => ({ storeProblem: "", backlogBytes: 0, backlogBytesMax: 0 }),
        setDraining: (draining) => draining,
        reading: () => ({
          ...{ run, uptimeMs: uptimeMs(), cpuMs: uptimeMs() / 2, mainThreadMs: 0 },
          ...{ errors: 0, clientErrors: 0, throttles: 0, overCapacity: 0, memoryBytes: 1, diskBytesUsed: 1 },
          latencies: LATENCY_BOUNDS_SECONDS.map((bound) =>
            bound === (self === "a" ? 0.001 : 1) ? served() : 0,
          ),
          details: nodeDetails({
            diskProblem: self === "c" ? world.diskProblem : "",
            diskBytesAvailable: 77,
          }),
        }),
        usage: () => ({ run, uptimeMs: uptimeMs(), tables: [["chat", served(), 0, served(), 0]] }),
        principals: () => [{ principal: "anonymous", stepShare: 0.1 }],
        leading: () => [{ partition: 0, round: self === "b" ? 2 : 1, hints: [] }],
      },
    });
    monitors.set(self, monitor);
    monitor.start();
  };
  NAMES.forEach(launch);
  const pass = async (seconds: number, stepMs = 1_000): Promise<void> => {
    for (let ms = 0; ms < seconds * 1_000; ms += stepMs) {
      clock.advance(stepMs);
      await new Promise(setImmediate);
    }
  };
  return { world, clock, launch, pass, at: (name: string) => monitors.get(name)! };
}

it("the monitor merges all nodes' latencies, and of two claimed leaders shows the one elected later", async () => {
  const { at, pass } = await start();
  await pass(3);
  const { total, nodes } = await at("c").nodes();
  expect(total).toMatchObject({ requestsPerSecond: 1_000, p99Ms: 1, cpu: 0.25 });
  expect(nodes.map(({ load }) => load!.p99Ms)).toEqual([0.995, 995, undefined]);
  expect((await at("c").partitions()).partitions.slice(0, 2).map(({ leader }) => leader)).toEqual([
    "b",
    undefined,
  ]);
});

it("concurrent status requests share one poll of the nodes, which gives up on a frozen node after a second", async () => {
  const { at, pass, world } = await start();
  await pass(3);
  world.frozen.add("b");
  world.sent.length = 0;
  const responses = Promise.all([at("a").nodes(), at("a").nodes()]);
  expect(world.sent).toEqual(["b", "c"]);
  await pass(1);
  expect((await responses)[1].nodes.map(({ reachable }) => reachable)).toEqual([true, false, true]);
});

it("the monitor keeps the last hour of load history and table usage, even across a node's restart", async () => {
  const { at, pass, launch } = await start();
  await pass(120);
  launch("a");
  await pass(60);
  for (const name of NAMES) {
    const { points } = await at(name).history({ afterMs: 0, perNode: false });
    expect(points.map(({ total }) => total.requestsPerSecond)).toEqual(Array(18).fill(1_000));
    expect((await at(name).history({ afterMs: points[16]!.atMs, perNode: true })).points).toMatchObject([
      { nodes: { length: 3 } },
    ]);
    expect(await at(name).tables()).toMatchObject({ windowMs: 180_000, tables: [{ readUnits: 180_000 }] });
  }
  await pass(4_020, 10_000);
  expect((await at("a").heat({ afterMs: 0 })).points).toHaveLength(360);
  expect(await at("b").tables()).toMatchObject({ windowMs: 3_600_000, tables: [{ readUnits: 3_600_000 }] });
});

it("the event log gets one entry per change in node health, quorum or topology, and keeps the latest 200", async () => {
  const { at, pass, world } = await start();
  const { topology } = world;
  const [first, ...rest] = topology.partitions;
  const changes = [
    () => world.states.set("c", "suspect"),
    () => world.states.set("c", "dead"),
    () => (world.hasLostMajority = true),
    () => world.states.set("c", "alive"),
    () => (world.hasLostMajority = false),
    () => (world.diskProblem = "the disk does not respond"),
    () => (world.diskProblem = ""),
    () => (world.topology = { ...topology, partitions: [{ ...first!, target: ["a"] }, ...rest] }),
    () => (world.topology = { ...topology, members: topology.members.slice(0, 2) }),
    () => (world.topology = topology),
  ];
  for (const change of changes) {
    change();
    await pass(20);
  }
  expect((await at("a").events({ afterMs: 0 })).events.map(({ message }) => message)).toEqual([
    "a is up.",
    "c is not responding.",
    "c is dead.",
    "A majority of replicas is unreachable, so some requests fail.",
    "c is up.",
    "A majority of replicas is reachable again.",
    "c reports that the disk does not respond.",
    "c has a healthy disk again.",
    "Partitions have begun to move.",
    "Partitions have finished moving.",
    "c was removed from the cluster.",
    "c joined the cluster.",
  ]);
  for (let i = 0; i < 300; i++) {
    world.states.set("c", i % 2 === 0 ? "left" : "alive");
    at("a").noticeChanges();
  }
  const { events } = await at("a").events({ afterMs: 0 });
  expect(new Set(events.map(({ atMs }) => atMs)).size).toBe(200);
});

it("load history and events get correct timestamps once a clock that was a day ahead is corrected", async () => {
  const { at, pass, world, clock } = await start();
  const wallMs = vi.spyOn(clock, "wallMs").mockImplementation(() => clock.nowMs + 86_400_000);
  world.states.set("c", "suspect");
  await pass(20);
  wallMs.mockRestore();
  world.states.set("c", "alive");
  await pass(20);
  const { points } = await at("a").history({ afterMs: 0, perNode: false });
  expect(points.map(({ atMs }) => clock.nowMs - atMs)).toEqual([10_000, 0]);
  const { events } = await at("a").events({ afterMs: 0 });
  expect(events.map(({ kind }) => kind)).toEqual(["nodeUp", "nodeSuspect", "nodeUp"]);
  expect(events.at(-1)!.atMs).toBeLessThan(clock.nowMs);
});

it("a failed request to drain another node says whether that node may have received it", async () => {
  const { at, pass, world } = await start();
  world.states.set("b", "dead");
  await expect(at("a").drains.drainMember({ node: "b", draining: true })).rejects.toThrow(
    "nothing was changed",
  );
  world.frozen.add("c");
  const draining = at("a").drains.drainMember({ node: "c", draining: true });
  await Promise.all([expect(draining).rejects.toThrow("may have got the request"), pass(9)]);
});

it("the monitor ignores a request for statistics from a node outside the cluster", async () => {
  const { at, world } = await start();
  const ask = Buffer.from(JSON.stringify({ kind: "ask", id: 1, question: "hot" }));
  for (const from of ["stranger", "b"]) at("a").receive(from, ask);
  expect(world.sent).toEqual(["b"]);
});

it("the monitor knows the free disk space of the nodes that reply", async () => {
  const { at, pass, world } = await start();
  world.states.set("c", "dead");
  await pass(3);
  expect(NAMES.map(await at("a").freeBytes())).toEqual([77, 77, undefined]);
});

it("the load heat map adds a row for each new partition, and resets its history when there are so many that rows must be regrouped", async () => {
  const { at, pass, world } = await start();
  const heatWith = async (partitionCount: number) => {
    world.topology = { ...world.topology, partitionCount };
    await pass(20);
    const { partitionsPerRow, points } = await at("a").heat({ afterMs: 0 });
    return [partitionsPerRow, points.length, points.at(-1)!.rows.length];
  };
  expect(await heatWith(8)).toEqual([1, 2, 8]);
  expect(await heatWith(11)).toEqual([1, 4, 11]);
  expect(await heatWith(257)).toEqual([4, 2, 65]);
  expect(await heatWith(512)).toEqual([4, 4, 128]);
});

it("an ordinary node of a large cluster polls nobody, and shows what a voter of the system group has gathered", async () => {
  const { at, pass, world } = await start();
  world.relying = new Set(["b", "c"]);
  await pass(3);
  world.sent.length = 0;
  await pass(10);
  expect(world.sent).toEqual(["b", "c", "a", "a"]);
  const all = (monitor: ClusterMonitor) =>
    Promise.all([
      monitor.nodes().then(({ nodes, total }) => ({ nodes, total })),
      monitor.history({ afterMs: 0, perNode: true }),
      ...[monitor.heat({ afterMs: 0 }), monitor.events({ afterMs: 0 })],
      ...[monitor.partitions(), monitor.tables(), monitor.hot(undefined), monitor.backupNodes(true)],
    ]);
  expect(await all(at("c"))).toEqual(await all(at("a")));

  world.relying.delete("c");
  await pass(2);
  expect((await at("c").history({ afterMs: 0, perNode: false })).points).toHaveLength(1);
});

it("an ordinary node of a large cluster polls all members itself if the voters that it asks are frozen", async () => {
  const { at, pass, world } = await start();
  world.relying.add("c");
  world.frozen.add("a").add("b");
  const response = at("c").nodes();
  await pass(10);
  expect((await response).nodes.map(({ reachable }) => reachable)).toEqual([false, false, true]);
});

it("the event log keeps its earlier events when hundreds of nodes die together", () => {
  const names = Array.from({ length: 300 }, (_, i) => `n${i}`);
  const viewOf = (state: Member["state"]) => ({
    nodes: new Map(names.map((name) => [name, { name, state, draining: false, diskProblem: "" }])),
    ...{
      isMoving: false,
      partitionCount: 4,
      splitCount: undefined,
      hasLostMajority: false,
      tables: new Map(),
    },
  });
  const log = new EventLog(1, "n0", viewOf("alive"));
  log.observe(2, viewOf("dead"), () => true);
  expect(log.events).toHaveLength(1 + names.length);
});

it("the event log tells when a split begins, ends or is canceled, also if no view shows it under way", () => {
  const viewOf = (partitionCount: number, splitCount?: number) => ({
    ...{ nodes: new Map(), isMoving: false, hasLostMajority: false, tables: new Map() },
    ...{ partitionCount, splitCount },
  });
  const log = new EventLog(1, "n0", viewOf(4));
  for (const view of [viewOf(4, 8), viewOf(5, 8), viewOf(6), viewOf(6, 8), viewOf(8), viewOf(8), viewOf(16)])
    log.observe(2, view);
  expect(log.events.slice(1).map(({ message }) => message)).toEqual([
    "A split into 8 partitions has begun.",
    "The split was canceled, and the cluster has 6 partitions.",
    "A split into 8 partitions has begun.",
    "The split has ended, and the cluster has 8 partitions.",
    "The split has ended, and the cluster has 16 partitions.",
  ]);
});

it("the monitor adds up each principal's time on all nodes", async () => {
  const { at } = await start();
  expect((await at("a").hot(undefined)).principals).toEqual([{ principal: "anonymous", stepShare: 0.3 }]);
});
