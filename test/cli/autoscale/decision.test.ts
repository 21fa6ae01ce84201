import { expect, it } from "vitest";
import {
  decide,
  removalOf,
  type Cluster,
  type Limits,
  type Member,
  type Pods,
} from "../../../cli/autoscale/rules/decision.js";
import type { Load } from "../../../cli/autoscale/rules/load-history.js";

const LIMITS: Limits = { min: 3, max: 5, cpu: 0.6, disk: 0.7 };
const LOW: Load = { cpu: 0.1, cpuPeak: 0.1, disk: 0.1 };
const HIGH: Load = { cpu: 0.8, cpuPeak: 0.8, disk: 0.1 };
const UNKNOWN: Load = { cpu: undefined, cpuPeak: undefined, disk: undefined };

function member(ordinal: number, change: Partial<Member> = {}): Member {
  return {
    name: `covey-${ordinal}`,
    ordinal,
    state: "active",
    problem: "",
    partitions: 8,
    isFenced: false,
    ...change,
  };
}

function clusterOf(nodes: number, change: Partial<Cluster> = {}): Cluster {
  const members = Array.from({ length: nodes }, (_, ordinal) => member(ordinal));
  return { members, unmanaged: [], replicationFactor: 3, isMoving: false, withoutMajority: 0, ...change };
}

function podsOf(replicas: number, change: Partial<Pods> = {}): Pods {
  return { replicas, firstOrdinal: 0, isRollingOut: false, removing: undefined, ...change };
}

it("adds one node when load is above a target, and none above the maximum", () => {
  expect(decide(clusterOf(3), podsOf(3), HIGH, LIMITS)).toMatchObject({ kind: "setReplicas", replicas: 4 });
  const fullDisk = { ...LOW, disk: 0.75 };
  expect(decide(clusterOf(3), podsOf(3), fullDisk, LIMITS)).toMatchObject({
    kind: "setReplicas",
    replicas: 4,
  });
  expect(decide(clusterOf(5), podsOf(5), HIGH, LIMITS).kind).toBe("rest");
});

it("decommissions the highest ordinal when the others have room, and lowers replicas when it has left", () => {
  const decision = decide(clusterOf(4), podsOf(4), LOW, LIMITS);
  expect(decision).toMatchObject({ kind: "decommission", member: { name: "covey-3" } });
  // A CPU load of 0.4 on four nodes would be 0.53 on three. That is too close to the target of 0.6, so no node is
  // removed.
  expect(decide(clusterOf(4), podsOf(4), { ...LOW, cpuPeak: 0.4 }, LIMITS).kind).toBe("rest");

  const leaving = clusterOf(4).members.with(3, member(3, { state: "leaving" }));
  expect(decide(clusterOf(4, { members: leaving }), podsOf(4), LOW, LIMITS).kind).toBe("wait");
  expect(removalOf(clusterOf(4, { members: leaving }), podsOf(4))).toBe(3);
  expect(decide(clusterOf(3), podsOf(4, { removing: 3 }), HIGH, LIMITS)).toMatchObject({
    kind: "setReplicas",
    replicas: 3,
  });
});

it("stops no pod while it may have been told an old topology by a node that is cut off", () => {
  const members = clusterOf(3).members.with(1, member(1, { problem: "dead" }));
  expect(decide(clusterOf(3, { members }), podsOf(4, { removing: 3 }), LOW, LIMITS).kind).toBe("wait");
});

it("tells a node that has left from one that has yet to join", () => {
  expect(decide(clusterOf(3), podsOf(4), HIGH, LIMITS)).toEqual({
    kind: "wait",
    reason: "the node with ordinal 3 has not joined",
  });
  // Scale back down if the load has been low for a long time and the new pod still has not started.
  expect(decide(clusterOf(3), podsOf(4), LOW, LIMITS)).toMatchObject({ kind: "setReplicas", replicas: 3 });
  expect(removalOf(clusterOf(3), podsOf(3, { removing: 3 }))).toBeUndefined();
});

it("never has fewer nodes than the replication factor, whatever the minimum", () => {
  const limits = { ...LIMITS, min: 1, max: 2 };
  expect(decide(clusterOf(3), podsOf(3), LOW, limits).kind).toBe("rest");
  const five = clusterOf(5, { replicationFactor: 5 });
  expect(decide(five, podsOf(5), LOW, limits).kind).toBe("rest");
});

it("keeps to changed limits, but removes no node whose disk is needed", () => {
  const limits = { ...LIMITS, min: 4, max: 4 };
  expect(decide(clusterOf(3), podsOf(3), UNKNOWN, limits)).toMatchObject({
    kind: "setReplicas",
    replicas: 4,
  });
  expect(decide(clusterOf(5), podsOf(5), HIGH, limits).kind).toBe("decommission");
  expect(decide(clusterOf(5), podsOf(5), { ...HIGH, disk: 0.65 }, limits).kind).toBe("rest");
});

it("brings back a node that was scaled away with its data, unless its store is fenced", () => {
  expect(decide(clusterOf(5), podsOf(3), LOW, LIMITS)).toMatchObject({ kind: "setReplicas", replicas: 5 });
  const members = [...clusterOf(3).members, member(3, { isFenced: true, state: "leaving" })];
  expect(decide(clusterOf(3, { members }), podsOf(3), LOW, LIMITS).kind).toBe("wait");
});

it("does not remove the pod of a node that is replaced or declared lost: a new one joins there", () => {
  const lost = member(3, { state: "leaving", isFenced: true });
  const members = [...clusterOf(3).members, lost];
  expect(removalOf(clusterOf(3, { members }), podsOf(4))).toBeUndefined();
  const replaced = [...members, member(3, { state: "joining" })];
  expect(removalOf(clusterOf(3, { members: replaced }), podsOf(4))).toBeUndefined();
});

it("gives a share to a node that joined without one", () => {
  const members = [...clusterOf(3).members, member(3, { state: "joining", partitions: 0 })];
  expect(decide(clusterOf(3, { members }), podsOf(4), HIGH, LIMITS).kind).toBe("rebalance");
});

it.each<[string, Partial<Cluster>, Partial<Pods>]>([
  ["a dead node", { members: clusterOf(4).members.with(1, member(1, { problem: "dead" })) }, {}],
  ["a draining node", { members: clusterOf(4).members.with(1, member(1, { problem: "draining" })) }, {}],
  ["partitions without a majority", { withoutMajority: 2 }, {}],
  ["moves under way", { isMoving: true }, {}],
  ["a rollout", {}, { isRollingOut: true }],
  ["members from elsewhere", { unmanaged: ["node-9"] }, {}],
])("waits for %s, under high and low load", (_what, cluster, pods) => {
  for (const load of [HIGH, LOW])
    expect(decide(clusterOf(4, cluster), podsOf(4, pods), load, LIMITS).kind).toBe("wait");
});

it("gives up a pod whose node has not joined when a rollout would wait for it", () => {
  const pods = podsOf(5, { isRollingOut: true });
  expect(decide(clusterOf(4), pods, HIGH, LIMITS)).toMatchObject({ kind: "setReplicas", replicas: 4 });
  const ill = clusterOf(4).members.with(1, member(1, { problem: "dead" }));
  expect(decide(clusterOf(4, { members: ill }), pods, HIGH, LIMITS).kind).toBe("wait");
  expect(decide(clusterOf(2), podsOf(3, { isRollingOut: true }), LOW, LIMITS).kind).toBe("wait");
});

it("counts from the StatefulSet's first ordinal", () => {
  const members = [1, 2, 3, 4].map((ordinal) => member(ordinal));
  const pods = podsOf(4, { firstOrdinal: 1 });
  expect(decide(clusterOf(4, { members }), pods, LOW, LIMITS)).toMatchObject({
    kind: "decommission",
    member: { name: "covey-4" },
  });
  expect(decide(clusterOf(4, { members }), pods, HIGH, LIMITS)).toMatchObject({ replicas: 5 });
});

it("ignores disks when their target is 100 %", () => {
  const limits = { ...LIMITS, disk: 1 };
  const sharedDisk = { ...LOW, disk: 0.9 };
  expect(decide(clusterOf(4), podsOf(4), sharedDisk, limits).kind).toBe("decommission");
  expect(decide(clusterOf(6), podsOf(6), sharedDisk, limits).kind).toBe("decommission");
  expect(decide(clusterOf(3), podsOf(4), sharedDisk, limits)).toMatchObject({ replicas: 3 });
});
