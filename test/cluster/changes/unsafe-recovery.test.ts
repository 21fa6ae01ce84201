import { describe, expect, it } from "vitest";
import { recoveryView } from "../../../cluster/topology/recovery-view.js";
import { initialTopology, lastRecoveryOf, memberOf, type Topology } from "../../../ring/topology.js";
import { configurationOf, isQuorum } from "../../../ring/configuration.js";
import {
  planRecovery,
  recoveryOf,
  type CopyState,
  type RecoveryPlan,
  type SurvivorState,
} from "../../../cluster/changes/unsafe-recovery.js";
import { changed, describeMember, topologyOf } from "../../ring/topologies.js";
import { applyChanges } from "../../../cluster/changes/topology-change.js";
import { decodeTopology, encodeTopology } from "../../../ring/topology-codec.js";

const sizes = (): number => 100;

function copy(round: number, lastIndex: number, more: Partial<CopyState> = {}): CopyState {
  const lastBallot = { round, nodeId: "a", boot: 1 };
  return { lastBallot, lastIndex, commitIndex: lastIndex - 1, complete: true, ...more };
}

/**
 * Builds the state of a surviving node. Its copies of the partitions it owns are all in the same state, unless `more`
 * overrides them.
 */
function survivor(
  topology: Topology,
  nodeId: string,
  more: Partial<Omit<SurvivorState, "copies">> & { copies?: Record<number, CopyState> } = {},
): [string, SurvivorState] {
  const copies = new Map<number, CopyState>();
  for (const [partition, configuration] of topology.partitions.entries()) {
    const { voters, learners } = configurationOf(configuration);
    if (voters.flat().includes(nodeId) || learners.includes(nodeId)) copies.set(partition, copy(2, 10));
  }
  for (const [partition, state] of Object.entries(more.copies ?? {})) copies.set(Number(partition), state);
  return [
    nodeId,
    {
      topology,
      epochBound: topology.epoch,
      system: copy(3, 20),
      lastChild: 0,
      leftovers: [],
      ...more,
      copies,
    },
  ];
}

function planned(states: Iterable<[string, SurvivorState]>, lost: readonly string[]): RecoveryPlan {
  const plan = planRecovery(new Map(states), lost, sizes);
  if (plan.kind === "refused") throw new Error(`${plan.code}: ${plan.reason}`);
  return plan;
}

function codeFor(states: Iterable<[string, SurvivorState]>, lost: readonly string[]): string {
  const plan = planRecovery(new Map(states), lost, sizes);
  return plan.kind === "refused" ? plan.code : plan.kind;
}

function recovered(topology: Topology, plan: RecoveryPlan): Topology {
  const outcome = applyChanges(topology, recoveryOf(plan, "lineage-1"));
  if (outcome.kind === "refused") throw new Error(`${outcome.code}: ${outcome.reason}`);
  expect(decodeTopology(encodeTopology(outcome.topology))).toEqual(outcome.topology);
  return outcome.topology;
}

describe("an unsafe recovery (forced after quorum loss) with one surviving node of three", () => {
  const topology = topologyOf(["a", "b", "c"]);
  const plan = planned([survivor(topology, "c")], ["a", "b"]);
  const after = recovered(topology, plan);

  it("makes the survivor the only voter of every consensus group, with the data that it has", () => {
    expect(plan.system).toEqual({ survivor: "c", lastIndex: 20, commitIndex: 19, lost: ["a", "b"] });
    expect(plan.partitions).toHaveLength(8);
    for (const { survivor: chosen, lost } of plan.partitions)
      expect([chosen, lost.toSorted()]).toEqual(["c", ["a", "b"]]);
    expect(after).toMatchObject({ voters: ["c"], votersEpoch: 2 });
    for (const partition of after.partitions)
      expect(partition).toEqual({ epoch: 2, replicas: ["c"], phase: "stable", recoveredAt: 2 });
  });

  it("bans the lost nodes permanently, and records the recovery in all later topologies", () => {
    expect(after.fenced.toSorted()).toEqual(["store-a", "store-b"]);
    expect(memberOf(after, "a")?.state).toBe("leaving");
    expect(after.lineage).toEqual({ id: "lineage-1", epoch: after.epoch, lost: ["a", "b"] });
    const later = changed(after, { kind: "drop", nodeId: "a" });
    expect(later.lineage).toEqual(after.lineage);
  });
});

it("a second unsafe recovery is ordered after the first, even if both give their partitions the same epoch", () => {
  const { partitions, ...topology } = topologyOf(["a", "b", "c"]);
  // In the first recovery only partition 0 has lost its majority. In the second, only partition 1 has.
  const at = (places: readonly (readonly string[])[]): Topology => ({
    ...topology,
    partitions: partitions.map((one, id) => ({ ...one, replicas: places[id] ?? ["c"] })),
  });
  const first = at([["a", "c"]]);
  const once = recovered(first, planned([survivor(first, "b"), survivor(first, "c")], ["a"]));
  const second: Topology = {
    ...once,
    partitions: once.partitions.map((one, id) => (id === 1 ? { ...one, replicas: ["b", "c"] } : one)),
  };
  const twice = recovered(second, planned([survivor(second, "c")], ["a", "b"]));
  expect(once.partitions[0]?.recoveredAt).toBe(2);
  expect(twice.partitions[1]?.recoveredAt).toBe(2);
  expect([first, once, twice].map(lastRecoveryOf)).toEqual([0, once.epoch, twice.epoch]);
  expect(twice.epoch).toBeGreaterThan(once.epoch);
});

it("an unsafe recovery gives its topology a higher epoch than any that the survivors' logs may hold", () => {
  const topology = topologyOf(["a", "b", "c", "d", "e"]);
  const states = [
    survivor(topology, "c", { epochBound: 4 }),
    survivor(topology, "d", { epochBound: 9 }),
    survivor(topology, "e"),
  ];
  const plan = planned(states, ["a", "b"]);
  expect(recovered(topology, plan).epoch).toBe(10);
});

it("an unsafe recovery starts from the newest topology that any survivor has", () => {
  const old = topologyOf(["a", "b", "c"]);
  const newer = changed(old, { kind: "join", member: describeMember("d") });
  const plan = planned([survivor(old, "c"), survivor(newer, "d")], ["a", "b"]);
  expect(plan.basedOn).toBe(2);
  expect(plan.survivors.map(({ nodeId }) => nodeId)).toEqual(["c", "d"]);
});

describe("a second unsafe recovery with a survivor that missed the first", () => {
  const old = topologyOf(["a", "b", "c", "d", "e"]);
  const lost = ["a", "b", "c"];
  const after = recovered(old, planned([survivor(old, "d"), survivor(old, "e")], lost));
  const planWithOldLineageAt = (epoch: number) =>
    planRecovery(new Map([survivor({ ...old, epoch }, "e"), survivor(after, "d")]), lost, sizes);

  it.each([after.epoch, after.epoch + 7])("is refused if the old lineage has reached epoch %i", (epoch) => {
    expect(planWithOldLineageAt(epoch)).toHaveProperty(
      "reason",
      expect.stringContaining("(e) missed an earlier recovery"),
    );
  });

  it("does not blame a survivor that is only behind", () => {
    expect(planWithOldLineageAt(old.epoch)).toHaveProperty(
      "reason",
      expect.stringContaining("keeps its majority"),
    );
  });

  it("builds on the first once that survivor is declared lost too", () => {
    expect(planned([survivor(after, "d")], [...lost, "e"]).basedOn).toBe(after.epoch);
  });
});

describe("an unsafe recovery after two of five nodes are lost", () => {
  const topology = topologyOf(["a", "b", "c", "d", "e"], { partitionCount: 32 });
  const states = ["c", "d", "e"].map((nodeId) => survivor(topology, nodeId));
  const plan = planned(states, ["a", "b"]);
  const after = recovered(topology, plan);
  const isLost = (nodeId: string): boolean => nodeId === "a" || nodeId === "b";

  it("forces a new configuration only on partitions without a majority, and plans three replicas for all", () => {
    const touched = plan.partitions.map(({ partition }) => partition);
    expect(touched.length).toBeGreaterThan(0);
    for (const [partition, { replicas }] of topology.partitions.entries()) {
      expect(touched.includes(partition)).toBe(replicas.filter(isLost).length === 2);
      const { replicas: now, target = now, epoch } = after.partitions[partition]!;
      expect(target.filter(isLost)).toEqual([]);
      expect(new Set(target).size).toBe(3);
      if (!touched.includes(partition)) expect({ now, epoch }).toEqual({ now: replicas, epoch: 1 });
    }
  });

  it("leaves a quorum of living nodes everywhere", () => {
    for (const partition of after.partitions)
      expect(isQuorum(configurationOf(partition), (nodeId) => !isLost(nodeId))).toBe(true);
  });
});

describe("choosing a partition's copy in an unsafe recovery", () => {
  const five = initialTopology({
    clusterId: "cluster",
    members: ["a", "b", "c", "d", "e"].map((nodeId) => describeMember(nodeId)),
    partitionCount: 1,
    replicationFactor: 5,
  });
  const chosen = (copies: Record<string, CopyState>, topology = five): string | undefined => {
    const alive = Object.keys(copies);
    const lost = topology.members.map(({ nodeId }) => nodeId).filter((nodeId) => !alive.includes(nodeId));
    const states = alive.map((nodeId) => survivor(topology, nodeId, { copies: { 0: copies[nodeId]! } }));
    return planned(states, lost).partitions[0]?.survivor;
  };

  it("picks the copy with the newest ballot, even if another is longer", () => {
    expect(chosen({ d: copy(3, 9), e: copy(2, 90) })).toBe("d");
  });

  it("picks the longest copy among those with the same ballot", () => {
    expect(chosen({ d: copy(3, 9), e: copy(3, 10) })).toBe("e");
  });

  it("never picks an incomplete copy", () => {
    expect(chosen({ d: copy(9, 99, { complete: false }), e: copy(2, 3) })).toBe("e");
  });

  it("adds the other survivors back as learners that are to become replicas", () => {
    const states = [
      survivor(five, "d", { copies: { 0: copy(3, 9) } }),
      survivor(five, "e", { copies: { 0: copy(2, 90) } }),
    ];
    const [partition] = recovered(five, planned(states, ["a", "b", "c"])).partitions;
    expect(partition).toMatchObject({ replicas: ["d"], phase: "learners" });
    expect(partition!.next!.toSorted()).toEqual(["d", "e"]);
    expect(partition!.target).toEqual(partition!.next);
  });

  it("during a replica move, may pick an old or a new voter, but a learner only if no voter is left", () => {
    const before = topologyOf(["a", "b", "c", "d", "e", "f"], { partitionCount: 1 });
    const replicas = before.partitions[0]!.replicas;
    const others = ["a", "b", "c", "d", "e", "f"].filter((nodeId) => !replicas.includes(nodeId));
    const target = [replicas[0]!, others[0]!, others[1]!];
    const learners = changed(
      before,
      { kind: "commitPlan", basedOn: 1, targets: [{ partition: 0, replicas: target }] },
      { kind: "addLearners", partition: 0, epoch: 1 },
    );
    const joint = changed(learners, { kind: "enterJoint", partition: 0, epoch: 2 });
    const [voter, learner] = [replicas[1]!, others[0]!];
    const spare = others[2]!;
    expect(chosen({ [voter]: copy(2, 5), [learner]: copy(3, 9), [spare]: copy(1, 1) }, learners)).toBe(voter);
    expect(chosen({ [learner]: copy(3, 9), [spare]: copy(1, 1) }, learners)).toBe(learner);
    expect(chosen({ [voter]: copy(2, 5), [learner]: copy(3, 9), [spare]: copy(1, 1) }, joint)).toBe(learner);
  });
});

describe("an unsafe recovery of a partition without a complete copy", () => {
  const topology = topologyOf(["a", "b", "c", "d"], { partitionCount: 4 });
  const away = topology.partitions.findIndex(({ replicas }) => !replicas.includes("d"));

  it("recreates the partition empty on a survivor that has none of its rows, and reports that in the plan", () => {
    const plan = planned([survivor(topology, "d")], ["a", "b", "c"]);
    expect(plan.emptied).toEqual([{ partition: away, survivor: "d" }]);
    expect(recovered(topology, plan).partitions[away]).toMatchObject({ replicas: ["d"], phase: "stable" });
  });

  it("leaves the partition unchanged if every survivor has an incomplete copy", () => {
    const plan = planned([survivor(topology, "d", { leftovers: [away] })], ["a", "b", "c"]);
    expect(plan).toMatchObject({ emptied: [], stuck: [away] });
    expect(recovered(topology, plan).partitions[away]!.replicas).not.toContain("d");
  });
});

it("an unsafe recovery leaves the metadata group's voters unchanged if that group still has its majority", () => {
  const topology = topologyOf(["a", "b", "c", "d", "e"], { partitionCount: 32 });
  expect(topology.voters).toEqual(["a", "b", "c"]);
  const states = ["a", "b", "c"].map((nodeId) => survivor(topology, nodeId));
  const plan = planned(states, ["d", "e"]);
  expect(plan.system).toBeUndefined();
  const after = recovered(topology, plan);
  expect(after).toMatchObject({ epoch: 2, voters: ["a", "b", "c"], votersEpoch: 1 });
});

it("an unsafe recovery is refused if it would not help, or if a member is unreachable but not declared lost", () => {
  const topology = topologyOf(["a", "b", "c"]);
  const state = (nodeId: string): [string, SurvivorState] => survivor(topology, nodeId);
  expect(codeFor([state("b"), state("c")], ["a"])).toBe("wrongState");
  expect(codeFor([state("c")], ["a"])).toBe("unreachableMember");
  expect(codeFor([state("c")], ["a", "b", "z"])).toBe("unknownMember");
  expect(codeFor([state("a")], ["a", "b", "c"])).toBe("tooFewMembers");
  const blind = survivor(topology, "c", { system: copy(1, 1, { complete: false }) });
  expect(codeFor([blind], ["a", "b"])).toBe("lostMajority");
});

describe("an unsafe recovery during a split (L19)", () => {
  const open = changed(
    topologyOf(["a", "b", "c"]),
    { kind: "startSplit" },
    { kind: "openSplits", openTo: 10 },
  );
  const cutOver = changed(open, { kind: "recordCutover", child: 8, cutoverAtMs: 1 });
  const viewOf = (state: [string, SurvivorState]) => recoveryView(planned([state], ["a", "b"]));

  it("names no partition as lost if the survivor has both halves, or has not cut over", () => {
    expect(viewOf(survivor(cutOver, "c", { lastChild: 8 })).emptied).toEqual([]);
  });

  it.each([
    ["waits for its first transfer", copy(0, 0, { complete: false })],
    ["runs release 0.2.0, and offers to make it from the parent", copy(0, 0)],
  ])("names a child as lost, and restarts it on the survivor, if that %s", (_, child) => {
    const state = survivor(cutOver, "c", { copies: { 8: child } });
    expect(planned([state], ["a", "b"]).emptied).toEqual([{ partition: 8, survivor: "c" }]);
    expect(viewOf(state).confirmation).toContain("so are all items of the partitions 8");
  });

  it("restarts a child on its replica, which may have its twin, and not on a node with less load", () => {
    const joined = changed(cutOver, { kind: "join", member: describeMember("d") });
    const [, state] = survivor(joined, "c");
    const copies = new Map([...state.copies].filter(([partition]) => partition !== 8));
    const plan = planned([survivor(joined, "d"), ["c", { ...state, copies }]], ["a", "b"]);
    expect(plan.emptied).toEqual([{ partition: 8, survivor: "c" }]);
  });

  it("does not delete an incomplete copy of a child that was once complete", () => {
    const state = survivor(cutOver, "c", { copies: { 8: copy(2, 10, { complete: false }) } });
    expect(viewOf(state)).toMatchObject({ emptied: [], stuck: [8] });
  });

  it("names every child that the topology lacks, up to the last one whose cutover is in a log", () => {
    expect(viewOf(survivor(open, "c", { lastChild: 9 })).emptied).toEqual([8, 9]);
  });
});
