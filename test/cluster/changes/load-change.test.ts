import { expect, test } from "vitest";
import { obstacleToBalancing } from "../../../cluster/changes/load-change.js";
import { commitChangesOf, planMoves, type MovePlan } from "../../../cluster/changes/move-plan.js";
import type { TopologyChange } from "../../../cluster/changes/topology-change.js";
import { planIdOf } from "../../../cluster/topology/plan-id.js";
import { configurationOf } from "../../../ring/configuration.js";
import { decodeTopology, encodeTopology } from "../../../ring/topology-codec.js";
import { diffTopologies, patchTopology } from "../../../ring/topology-patch.js";
import { initialTopology, isPlanCurrent, type LoadMove, type Topology } from "../../../ring/topology.js";
import { changed, codeOf, describeMember, planned, topologyOf } from "../../ring/topologies.js";

const FOUR = topologyOf(["a", "b", "c", "d"]);
const [FIRST, SECOND, THIRD] = FOUR.partitions[0]!.replicas as [string, string, string];
const OUTSIDER = ["a", "b", "c", "d"].find((id) => !FOUR.partitions[0]!.replicas.includes(id))!;
const PAUSE = { kind: "pauseBalancing", isPaused: true } as const;

function move({ epoch }: Topology, kind: LoadMove["kind"], from: string, to: string): TopologyChange {
  const moves = [{ kind, partition: 0, from, to, fromCpu: 0.9, toCpu: 0.2, meanCpu: 0.4 }];
  return { kind: "followLoad", basedOn: epoch, atMs: 5, moves };
}

function stepped(
  topology: Topology,
  ...kinds: ("addLearners" | "enterJoint" | "finishMove" | "cancelMove")[]
): Topology {
  return kinds.reduce(
    (before, kind) => changed(before, { kind, partition: 0, epoch: before.partitions[0]!.epoch }),
    topology,
  );
}

const LED = changed(FOUR, move(FOUR, "leader", FIRST, SECOND));
const COPYING = changed(LED, move(LED, "replica", SECOND, OUTSIDER));

test("a preferred leader changes neither the order of replicas nor the partition's epoch", () => {
  expect(LED.partitions[0]).toEqual({ ...FOUR.partitions[0], leader: SECOND });
  expect(configurationOf(LED.partitions[0]!).leader).toBe(SECOND);
  const back = changed(LED, move(LED, "leader", SECOND, FIRST));
  expect(back.partitions).toEqual(FOUR.partitions);
  const [start, ...later] = [FOUR, LED, back].map(encodeTopology) as [Uint8Array, Uint8Array, Uint8Array];
  const patches = [diffTopologies(start, later[0]), diffTopologies(later[0], later[1])];
  expect(decodeTopology(patchTopology(start, patches))).toEqual(back);
});

test("a decision for another epoch changes nothing, and so a repeated one does not", () => {
  expect(codeOf(LED, move(FOUR, "leader", FIRST, SECOND))).toBe("stale");
});

test("below cluster version 4, nothing of it is written", () => {
  const old = { ...FOUR, clusterVersion: 3 };
  for (const change of [move(old, "leader", FIRST, SECOND), PAUSE])
    expect(codeOf(old, change)).toBe("unsupportedVersion");
  expect(Buffer.from(encodeTopology(planned(old))).toString()).not.toMatch(/leaders|balancing|loadMoves/);
});

test.each([
  ["an operator has paused it", changed(FOUR, PAUSE)],
  ["partitions are splitting", changed(FOUR, { kind: "startSplit" })],
  ["name-e is joining", changed(FOUR, { kind: "join", member: describeMember("e") })],
  ["name-d is leaving", planned(FOUR, { kind: "decommission", nodeId: "d" })],
  ["partitions are moving", planned(COPYING, { kind: "setReplicationFactor", replicationFactor: 4 })],
])("nothing moves while %s", (reason, topology) => {
  expect(obstacleToBalancing(topology)).toBe(reason);
  expect(codeOf(topology, move(topology, "leader", FIRST, THIRD))).toBe("wrongState");
});

test("a replica takes its predecessor's place, and its leadership once it has arrived", () => {
  expect(obstacleToBalancing(COPYING)).toBeUndefined();
  const joint = stepped(COPYING, "addLearners", "enterJoint");
  expect(joint.partitions[0]!.leader).toBe(SECOND);
  expect(codeOf(joint, move(joint, "leader", SECOND, THIRD))).toBe("invalidReplicas");
  const done = stepped(joint, "finishMove");
  expect(done.partitions[0]).toMatchObject({ replicas: [FIRST, OUTSIDER, THIRD], leader: OUTSIDER });
  expect(done.balancing!.copying).toEqual([]);
});

test("an abandoned copy leaves the partition as it was", () => {
  const abandon = { kind: "abandonCopy", partition: 0 } as const;
  const after = stepped(changed(stepped(COPYING, "addLearners"), abandon), "cancelMove");
  expect(after.partitions[0]).toEqual({ ...LED.partitions[0], epoch: 3 });
  expect(codeOf(after, abandon)).toBe("wrongState");
});

test("a move needs a replica that leads or leaves, and a node on another machine in the right zone", () => {
  expect(codeOf(FOUR, move(FOUR, "leader", FIRST, OUTSIDER))).toBe("invalidReplicas");
  for (const to of [SECOND, "unknown"])
    expect(codeOf(FOUR, move(FOUR, "replica", FIRST, to))).toBe("invalidReplicas");
  for (const place of ["zone", "machine"]) {
    const members = ["a1", "a2", "b1", "b2", "c1", "c2"].map((id) => describeMember(id, { [place]: id[0] }));
    const six = initialTopology({ clusterId: "c", members, partitionCount: 2, replicationFactor: 3 });
    const from = six.partitions[0]!.replicas[0]!;
    const allowed = members.filter(
      ({ nodeId }) => codeOf(six, move(six, "replica", from, nodeId)) === "changed",
    );
    expect(allowed.map(({ nodeId }) => nodeId[0])).toEqual([from[0]]);
  }
});

test("a plan that an operator has seen outlasts moves of leaders and a pause, but no other change", () => {
  const planOf = (topology: Topology) =>
    planMoves(topology, [{ kind: "decommission", nodeId: SECOND }], () => 1) as MovePlan;
  const later = changed(LED, PAUSE);
  expect(planIdOf(planOf(later))).toBe(planIdOf(planOf(FOUR)));
  expect([0, 1, 2, 3, 4].filter((epoch) => isPlanCurrent(later, epoch))).toEqual([1, 2, 3]);
  const committed = changed(later, ...commitChangesOf(planOf(FOUR)));
  expect(committed.partitions[0]!.leader).toBe("b");
  expect(committed.balancing!.isPaused).toBe(true);
  for (const topology of [committed, COPYING])
    expect(isPlanCurrent(topology, topology.epoch - 1)).toBe(false);
});

test("the topology remembers only the latest moves, and refuses a leader that is no replica", () => {
  let topology = FOUR;
  for (let i = 0; i < 40; i++) topology = changed(topology, move(topology, "leader", FIRST, SECOND));
  expect(topology.balancing!.moves.map(({ epoch }) => epoch)).toEqual(
    Array.from({ length: 32 }, (_, i) => i + 10),
  );
  const text = Buffer.from(encodeTopology(topology)).toString().replace('"leaders":[1', '"leaders":[3');
  expect(() => decodeTopology(Buffer.from(text))).toThrow("not a replica");
});
