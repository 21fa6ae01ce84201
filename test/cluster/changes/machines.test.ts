/** S17 across plans, voter changes, requests and warnings. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { MembershipChange } from "../../../cluster/changes/membership-change.js";
import { commitChangesOf, planMoves } from "../../../cluster/changes/move-plan.js";
import { scheduleMoves } from "../../../cluster/changes/move-schedule.js";
import { currentWarnings } from "../../../cluster/changes/topology-warnings.js";
import { nextVoterChange } from "../../../cluster/changes/voters.js";
import { planOf, type TopologyRequest } from "../../../cluster/topology/topology-request.js";
import { initialTopology, memberOf, type Topology } from "../../../ring/topology.js";
import { changed, codeOf, describeMember, planned } from "../../ring/topologies.js";

/** The node "b2" is on the machine "b". */
const member = (nodeId: string) => describeMember(nodeId, { name: nodeId, machine: nodeId[0]! });

function clusterOf(nodeIds: string): Topology {
  const members = nodeIds.split(" ").map(member);
  return initialTopology({ clusterId: "c", members, partitionCount: 8, replicationFactor: 3 });
}

function machinesOf(topology: Topology, nodeIds: readonly string[]): number {
  return new Set(nodeIds.map((nodeId) => memberOf(topology, nodeId)!.machine)).size;
}

/** Returns every topology on the way to rest, when all nodes keep up. */
function stepsFrom(topology: Topology): Topology[] {
  const all = new Set(topology.members.map(({ nodeId }) => nodeId));
  const each = <Key, Value>(keys: Iterable<Key>, value: Value) =>
    new Map([...keys].map((key) => [key, value]));
  const partitions = [...topology.partitions.keys()];
  const { changes } = scheduleMoves(
    topology,
    {
      persisted: each(
        all,
        partitions.map(() => Infinity),
      ),
      matched: each(partitions, all),
      opened: each(partitions, Infinity),
      votersSettled: true,
      reachable: all,
    },
    { total: 99, perSource: 99, perTarget: 99 },
  );
  const vote = nextVoterChange(topology, { persisted: each(all, Infinity), reachable: all, opened: true });
  const step = vote === undefined ? changes : [vote];
  return step.length === 0 ? [topology] : [topology, ...stepsFrom(changed(topology, ...step))];
}

function request(topology: Topology, wanted: TopologyRequest, dead = ""): string {
  const plan = planOf(topology, wanted, {
    isReachable: () => true,
    isDead: ({ nodeId }) => dead.includes(nodeId),
    newcomers: [],
    runningAs: () => undefined,
    bytesOf: () => 1,
  });
  if (plan.kind === "refused") return plan.reason;
  return plan.changes.map((change) => ("nodeId" in change ? change.nodeId : "")).join(" ");
}

test("no machine holds two replicas of a partition at any step of a change, and none ends up with two votes", () => {
  const kinds = ["join", "join", "decommission", "recommission", "removeDead", "replace"] as const;
  const action = fc.record({
    kind: fc.constantFrom(...kinds),
    target: fc.nat(),
    machine: fc.constantFrom(..."abcd"),
    // The next change comes after this many steps, often before the moves have ended.
    steps: fc.nat(12),
  });
  fc.assert(
    fc.property(fc.constantFrom("a1 a2", "a1 a2 b1 b2 c1 c2"), fc.array(action), (first, actions) => {
      let topology = clusterOf(first);
      const seen = [topology];
      for (const [i, { kind, target, machine, steps }] of actions.entries()) {
        const { nodeId } = topology.members[target % topology.members.length]!;
        const change = { kind, nodeId, member: member(machine + (i + 3)), fence: true } as MembershipChange;
        const plan = planMoves(topology, [change], () => 1);
        if (plan.kind === "refused") continue;
        seen.push(...stepsFrom(changed(topology, ...commitChangesOf(plan))).slice(0, steps + 1));
        topology = seen.at(-1)!;
      }
      seen.push(...stepsFrom(topology));
      for (const one of seen)
        for (const nodeIds of one.partitions.flatMap(({ replicas, next = [] }) => [replicas, next]))
          expect(machinesOf(one, nodeIds)).toBe(nodeIds.length);
      const last = seen.at(-1)!;
      const machines = new Set(last.members.map(({ machine }) => machine)).size;
      for (const { replicas } of last.partitions) expect(replicas).toHaveLength(Math.min(3, machines));
      expect(last.voters).toHaveLength(machines < 3 ? 1 : 3);
      expect(machinesOf(last, last.voters)).toBe(last.voters.length);
    }),
    { numRuns: 40 },
  );
});

test("a leaving metadata voter is replaced by a node on a machine without a voter, or else by one on its own machine", () => {
  const votersAfter = (nodeIds: string) =>
    stepsFrom(planned(clusterOf(nodeIds), { kind: "decommission", nodeId: "b1" })).at(-1)!.voters;
  expect(votersAfter("a1 a2 b1 b2 c1 d1")).toEqual(["a1", "c1", "d1"]);
  expect(votersAfter("a1 a2 b1 b2 c1")).toEqual(["a1", "c1", "b2"]);
});

test("all five metadata voters can be decommissioned at once, as when every machine is set to run fewer nodes", () => {
  const before = clusterOf([..."abcdefg"].map((machine) => `${machine}1 ${machine}2`).join(" "));
  const leaving = before.voters.map((nodeId) => ({ kind: "decommission", nodeId }) as const);
  const { voters, members } = stepsFrom(planned(before, ...leaving)).at(-1)!;
  expect([leaving.length, voters.length, members.length]).toEqual([5, 5, 9]);
});

test("a one-machine cluster has one replica per partition and one metadata voter however many nodes it runs, and gets a warning", () => {
  const topology = clusterOf("a1 a2 a3 a4");
  expect(topology.voters).toEqual(["a1"]);
  expect(currentWarnings(topology)).toEqual([
    "8 partitions have only 1 replica: if a node's disk is lost, so is its data. Nodes on one machine never hold the same partition: add 2 machines.",
  ]);
});

test("rebalancing separates replicas and metadata voters when two nodes turn out to share a machine", () => {
  const before = clusterOf("a1 b1 c1 d1");
  const update: MembershipChange = { kind: "updateMembers", updates: [{ ...member("b1"), machine: "a" }] };
  expect(currentWarnings(changed(before, update))).toEqual([
    expect.stringMatching(/several replicas on one machine\. Run "covey rebalance"\.$/),
  ]);
  const after = stepsFrom(planned(before, update)).at(-1)!;
  expect(currentWarnings(after)).toEqual([]);
  expect(after.voters).toEqual(["a1", "c1", "d1"]);
});

test("a change that would lose a replica, or put two replicas on one machine, is refused", () => {
  const topology = clusterOf("a1 a2 b1 b2 c1");
  expect(codeOf(topology, { kind: "decommission", nodeId: "a2" })).toBe("changed");
  expect(codeOf(topology, { kind: "decommission", nodeId: "c1" })).toBe("tooFewMembers");
  expect(codeOf(topology, { kind: "replace", nodeId: "c1", member: member("a3"), fence: true })).toBe(
    "tooFewMembers",
  );
  const targets = [{ partition: 0, replicas: ["a1", "a2", "b1"] }];
  expect(codeOf(topology, { kind: "commitPlan", basedOn: 1, targets })).toBe("invalidReplicas");
});

test("the only machine cannot leave, and a lower replication factor is not offered as a remedy", () => {
  expect(request(clusterOf("a1 a2"), { change: "decommission", node: "a" })).toBe(
    "a is the cluster's only machine: add another one first",
  );
});

test("naming a machine in a request to decommission, recommission or remove selects all its nodes", () => {
  const topology = clusterOf("a1 a2 b1 c1 d1 d2");
  expect(request(topology, { change: "decommission", node: "d" })).toBe("d1 d2");
  expect(request(topology, { change: "decommission", node: "d2" })).toBe("d2");
  expect(request(topology, { change: "removeDead", node: "d" }, "d1 d2")).toBe("d1 d2");
  expect(request(topology, { change: "removeDead", node: "d" }, "d1")).toMatch(/^d2 \(d2\) is alive/);
  const begun = planned(topology, { kind: "decommission", nodeId: "d2" });
  expect(request(begun, { change: "decommission", node: "d" })).toBe("d1");
  expect(request(begun, { change: "recommission", node: "d" })).toBe("d2");
});
