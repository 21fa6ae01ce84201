/** Goal: the rules take no harmful step in states that the model of a cluster cannot reach. */
import { expect, it } from "vitest";
import { policyOf } from "../../../cli/controller/policy.js";
import { decide } from "../../../cli/controller/rules/decision.js";
import type { Cluster, Decision, Member, Pod, Pods } from "../../../cli/controller/rules/state.js";

interface LastPod {
  readonly pod?: Partial<Pod>;
  /** Undefined if the pod is not a member. */
  readonly member?: Partial<Member>;
}

/** Decides for four pods, of which the first three are healthy. */
function decideFor(
  annotations: Record<string, string>,
  last: LastPod,
  cluster: Partial<Cluster> = {},
  set: Partial<Pods> = {},
): Decision {
  const all = [0, 1, 2, 3].map((ordinal) => ({ name: `covey-${ordinal}`, uid: String(ordinal), ordinal }));
  const pods = all.map((one): Pod => ({ ...one, revision: "new", phase: "ready", detail: "" }));
  const health = { problem: "", isDead: false, isBehind: false, isFenced: false };
  const members = all.map((one): Member => ({ ...one, state: "active", partitions: 8, ...health }));
  const claims = all.map((one) => ({ ...one, isBound: true, isDeleting: false }));
  pods[3] = { ...pods[3]!, ...last.pod };
  members[3] = { ...members[3]!, ...last.member };
  return decide({
    set: {
      name: "covey",
      replicas: 4,
      firstOrdinal: 0,
      revision: "new",
      available: pods.filter(({ phase }) => phase === "ready").length,
      pods,
      claims,
      ...set,
    },
    cluster: {
      members: members.slice(0, last.member === undefined ? 3 : 4),
      unmanaged: [],
      replicationFactor: 3,
      replicasMin: 3,
      isMoving: false,
      isSplitting: false,
      withoutMajority: 0,
      disk: 0,
      ...cluster,
    },
    policy: policyOf(annotations),
    notes: { retiring: [], replacing: undefined },
    load: { cpu: undefined, cpuPeak: undefined, disk: undefined },
    strandedMs: new Map([["3", 3_600_000]]),
  });
}

it("scaling down does not remove a ready pod just because it is missing from the cluster's member list", () => {
  expect(decideFor({ "covey/pods": "3" }, { pod: { phase: "ready" } }).kind).toBe("wait");
  expect(decideFor({ "covey/pods": "3" }, { pod: { phase: "running" } }).kind).toBe("setReplicas");
});

it.each([
  ["deleteClaim", "1 node(s) had untolerated taint, 3 node(s) had volume node affinity conflict"],
  ["deleteClaim", "3 node(s) didn't match PersistentVolume's node affinity"],
  ["wait", 'persistentvolumeclaim "backups" is being deleted'],
  ["wait", "pod has unbound immediate PersistentVolumeClaims"],
  ["wait", "4 Insufficient cpu"],
])(
  "the controller deletes a dead, unschedulable pod's volume claim only if the volume's node affinity blocks scheduling (%s for: %s)",
  (kind, detail) => {
    const last = {
      pod: { phase: "unschedulable", detail },
      member: { problem: "dead", isDead: true },
    } as const;
    expect(decideFor({ "covey/pods": "4", "covey/replace-after": "30m" }, last).kind).toBe(kind);
  },
);

it("the controller does not restart an outdated pod while some of its database nodes are still leaving", () => {
  const last = { pod: { phase: "running", revision: "old" }, member: { state: "leaving" } } as const;
  expect(decideFor({ "covey/pods": "3" }, last).kind).toBe("wait");
});

it("the controller restarts no pod while the ConfigMap that pods need to start is missing", () => {
  const last = { pod: { revision: "old" }, member: {} };
  expect(decideFor({ "covey/pods": "4" }, last, {}, { missingConfigMap: "covey-bootstrap" })).toEqual({
    kind: "wait",
    reason: "no pod can start without the ConfigMap covey-bootstrap; apply the chart again",
  });
});

it("the controller does not restart a pod that the cluster cannot do without", () => {
  const last = { pod: { revision: "old" }, member: { whyNotStop: "it is needed" } };
  expect(decideFor({ "covey/pods": "4" }, last).reason).toBe("covey-3 cannot restart yet: it is needed");
});

it("a scale-up delay longer than the default scale-down delay raises the scale-down delay to match", () => {
  expect(policyOf({ "covey/pods": "3", "covey/up-after": "1h" }).downAfterMs).toBe(3_600_000);
});

it.each<[Decision["kind"], string, LastPod]>([
  ["setReplicas", "5", { member: {} }],
  ["decommission", "3", { member: {} }],
  ["evict", "4", { member: {}, pod: { revision: "old" } }],
  ["rebalance", "4", { member: { state: "joining", partitions: 0 } }],
  ["rest", "4", { member: {} }],
])(
  "the controller waits for a running partition split to finish before it takes any other action (%s)",
  (kind, pods, last) => {
    expect(decideFor({ "covey/pods": pods }, last).kind).toBe(kind);
    expect(decideFor({ "covey/pods": pods }, last, { isSplitting: true })).toEqual({
      kind: "wait",
      reason: expect.stringContaining("partitions are splitting") as string,
    });
  },
);
