/** The driver with scripted loads. The simulation `balancing` runs it in whole nodes. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { Balancer, type BalancerOptions } from "../../../cluster/balancing/balancer.js";
import { applyChanges } from "../../../cluster/changes/topology-change.js";
import type { Decide } from "../../../cluster/topology/topology-writer.js";
import { preferredLeaderOf, type Topology } from "../../../ring/topology.js";
import { changed, topologyOf } from "../../ring/topologies.js";
import { ManualClock } from "../../support/manual-clock.js";

const NODES = ["a", "b", "c", "d"];

/** Starts four balancers. Three partitions that node a leads at first are hot. */
function start(topology = topologyOf(NODES, { partitionCount: 16 }), releaseOfD = "1") {
  const clock = new ManualClock();
  const hot = [...topology.partitions.keys()]
    .filter((id) => topology.partitions[id]!.replicas[0] === "a")
    .slice(1);
  const state = {
    topology,
    hot,
    onDuty: "a",
    sent: 0,
    dead: "",
    silent: "",
    unready: "",
    beforeCommit: Promise.resolve(),
  };
  const change = async (decide: Decide) => {
    await state.beforeCommit;
    const decision = decide(state.topology);
    const outcome = "kind" in decision ? decision : applyChanges(state.topology, decision);
    if (outcome.kind === "changed") state.topology = outcome.topology;
    return outcome;
  };
  const balancers = NODES.map((self): Balancer => {
    const driver = {
      self,
      get topology() {
        return state.topology;
      },
      get onDuty() {
        return state.onDuty;
      },
      writer: { change },
      take: async () => undefined,
      isReachable: (nodeId: string) => nodeId !== state.dead,
    };
    const send = (to: string, { bytes }: { bytes: Uint8Array }) => {
      state.sent++;
      if (to !== state.silent) balancers[NODES.indexOf(to)]!.receive(self, bytes);
    };
    const balancer = new Balancer({
      clock,
      ...({ driver, transport: { send } } as unknown as Pick<BalancerOptions, "driver" | "transport">),
      release: self === "d" ? releaseOfD : "1",
      isDead: (nodeId) => nodeId === state.dead,
      log: () => undefined,
      fail: (error) => expect.fail(String(error)),
    });
    balancer.start(() => {
      const led = state.hot.filter((id) => preferredLeaderOf(state.topology.partitions[id]!) === self);
      const replicas = led.map((id) => [id, 0.1, true] as const);
      const load = {
        cpu: Math.min(1, 0.25 * led.length),
        cores: 1,
        diskUsed: 0,
        work: 0.1 * led.length,
        replicas,
      };
      return { isReady: self !== state.unready, load };
    });
    return balancer;
  });
  const run = async (samples: number) => {
    for (let i = 0; i < samples; i++) {
      clock.advance(5_000);
      await nextTurn();
    }
    return state.topology.balancing?.moves ?? [];
  };
  return { state, run, balancers };
}

test("the node on duty moves leaders after three whole samples, and only once", async () => {
  const { state, run, balancers } = start();
  expect(await run(3)).toEqual([]);
  expect((await run(1)).map(({ from }) => from)).toEqual(["a", "a"]);
  await run(200);
  expect(state.topology.epoch).toBe(2);
  expect(balancers.map(({ status }) => status)).toEqual([
    { waitingFor: "", hot: [] },
    undefined,
    undefined,
    undefined,
  ]);
});

test("below cluster version 4, no node sends or reports anything", async () => {
  const { state, run, balancers } = start({
    ...topologyOf(NODES, { partitionCount: 16 }),
    clusterVersion: 3,
  });
  expect([await run(20), state.sent, balancers[0]!.status]).toEqual([[], 0, undefined]);
});

test.each([
  ["dead", "name-d is unreachable"],
  ["silent", "name-d does not report its load"],
  ["unready", "name-d is not ready"],
] as const)(
  "nothing moves while a node is %s, and the samples then start over",
  async (trouble, waitingFor) => {
    const { state, run, balancers } = start();
    await run(3);
    state[trouble] = "d";
    expect([await run(20), balancers[0]!.status?.waitingFor]).toEqual([[], waitingFor]);
    state[trouble] = "";
    expect(await run(3)).toEqual([]);
    expect(await run(1)).not.toEqual([]);
  },
);

test("nothing moves during a pause, which is no longer reported once it has ended", async () => {
  const { state, run, balancers } = start();
  state.topology = changed(state.topology, { kind: "pauseBalancing", isPaused: true });
  expect([await run(20), state.sent]).toEqual([[], 0]);
  state.topology = changed(state.topology, { kind: "pauseBalancing", isPaused: false });
  expect(balancers[0]!.status?.waitingFor).toBe("");
  expect(await run(4)).not.toEqual([]);
});

test("samples from before a change of the topology do not count, because a finished copy no longer shows in it", async () => {
  const { state, run } = start();
  expect(await run(3)).toEqual([]);
  state.topology = changed(state.topology, { kind: "pauseBalancing", isPaused: false });
  expect(await run(3)).toEqual([]);
  expect(await run(1)).not.toEqual([]);
});

test("nothing moves during an upgrade", async () => {
  const { run, balancers } = start(undefined, "2");
  expect([await run(20), balancers[0]!.status?.waitingFor]).toEqual([[], "the nodes run different releases"]);
});

test("a decision that is held up changes nothing, even if the topology is the same", async () => {
  const { state, run } = start();
  let release!: () => void;
  state.beforeCommit = new Promise((resolve) => (release = resolve));
  await run(4);
  state.hot = [];
  await run(3);
  release();
  await nextTurn();
  expect(await run(1)).toEqual([]);
});

test.each([
  ["rest that another has just moved", 0],
  ["move again that moved long before its start", 3_600_000],
])("a node that comes on duty lets the partitions %s", async (_, agoMs) => {
  const reason = { fromCpu: 1, toCpu: 0, meanCpu: 0.25 };
  const first = topologyOf(NODES, { partitionCount: 16 });
  const moves = first.partitions
    .flatMap(({ replicas }, partition) =>
      replicas.indexOf("b") > 0
        ? { kind: "leader" as const, partition, from: replicas[0]!, to: "b", ...reason }
        : [],
    )
    .slice(0, 4);
  const { state, run } = start(
    changed(first, { kind: "followLoad", basedOn: 1, atMs: new ManualClock().nowMs - agoMs, moves }),
  );
  state.hot = moves.map(({ partition }) => partition);
  const { length } = await run(30);
  expect(length > 4).toBe(agoMs > 0);
  if (agoMs > 0) return;
  state.onDuty = "c";
  expect(await run(30)).toHaveLength(4);
  expect((await run(1)).length).toBeGreaterThan(4);
});

test("a copy to a node that has died is abandoned", async () => {
  const first: Topology = topologyOf(NODES);
  const partition = first.partitions.findIndex(({ replicas }) => !replicas.includes("d"));
  const moves = [
    { kind: "replica", partition, from: "b", to: "d", fromCpu: 1, toCpu: 0, meanCpu: 0.3 },
  ] as const;
  const { state, run } = start(changed(first, { kind: "followLoad", basedOn: 1, atMs: 0, moves }));
  await run(2);
  expect(state.topology.partitions[partition]!.target).toContain("d");
  state.dead = "d";
  await run(1);
  expect(state.topology.partitions).toEqual(first.partitions);
});
