import { describe, expect, test } from "vitest";
import { commitChangesOf, planMoves, type MovePlan } from "../../../cluster/changes/move-plan.js";
import type { MembershipChange } from "../../../cluster/changes/membership-change.js";
import { memberOf, partitionsOf, type Topology } from "../../../ring/topology.js";
import { changed, codeOf, describeMember, planned, topologyOf } from "../../ring/topologies.js";

function planOf(topology: Topology, ...changes: MembershipChange[]): MovePlan {
  const plan = planMoves(topology, changes, (partition) => 1_000 + partition);
  if (plan.kind === "refused") throw new Error(plan.reason);
  return plan;
}

describe("a rebalancing plan", () => {
  const four = topologyOf(["a", "b", "c", "d"], { partitionCount: 64 });

  test("for a join moves the new node's share to it, and says how many bytes", () => {
    const plan = planOf(four, { kind: "join", member: describeMember("e") });
    expect(plan.moves.filter(({ to }) => to !== undefined)).toHaveLength(38);
    expect(plan.moves.every(({ to }) => to === "e")).toBe(true);
    expect(plan.bytes).toBe(plan.moves.reduce((sum, { partition }) => sum + 1_000 + partition, 0));
    const committed = changed(four, ...commitChangesOf(plan));
    expect(committed.epoch).toBe(four.epoch + 1);
    expect(committed.partitions.filter(({ target }) => target !== undefined)).toHaveLength(
      plan.targets.length,
    );
  });

  test("for a node replacement moves each partition of the old node to the new one and nothing else", () => {
    const member = describeMember("e", { name: "name-d" });
    const plan = planOf(four, { kind: "replace", nodeId: "d", member, fence: true });
    expect(plan.moves.map(({ partition }) => partition)).toEqual(partitionsOf(four, "d"));
    expect(new Set(plan.moves.map(({ from, to }) => `${from} ${to}`))).toEqual(new Set(["d e"]));
  });

  test("for a replacement that is itself replaced moves the data straight to the newest node", () => {
    const replace = (nodeId: string, by: string): MembershipChange => ({
      kind: "replace",
      nodeId,
      member: describeMember(by),
      fence: true,
    });
    const plan = planOf(four, replace("d", "e"), replace("e", "f"));
    expect(new Set(plan.moves.map(({ from, to }) => `${from} ${to}`))).toEqual(new Set(["d f"]));
  });

  test("immediately activates a joining member that gets no partition, but not before a plan exists", () => {
    const join = { kind: "join", member: describeMember("e") } as const;
    const joined = changed(topologyOf([..."abc"], { partitionCount: 1 }), join);
    expect(memberOf(joined, "e")?.state).toBe("joining");
    expect(memberOf(planned(joined), "e")?.state).toBe("active");
    expect(memberOf(planned(four, join), "e")?.state).toBe("joining");
  });

  test("for another replication factor adds or deletes replicas", () => {
    const factor = (replicationFactor: number) =>
      ({ kind: "setReplicationFactor", replicationFactor }) as const;
    const raised = planOf(four, factor(4)).moves;
    expect(raised.map(({ from }) => from)).toEqual(Array(64).fill(undefined));
    expect(planned(four, factor(2)).partitions.map(({ target }) => target?.length)).toEqual(
      Array(64).fill(2),
    );
    expect([0, 8, 2.5].map((wrong) => codeOf(four, factor(wrong)))).toEqual(Array(3).fill("invalidReplicas"));
    expect(codeOf(four, factor(3))).toBe("wrongState");
  });

  test("for new zones puts the replicas of each partition in different ones", () => {
    const updates = four.members.map((member, i) => ({ ...member, zone: "xyzz"[i]! }));
    const after = planned(four, { kind: "updateMembers", updates });
    for (const { replicas, target = replicas } of after.partitions)
      expect(target.map((nodeId) => memberOf(after, nodeId)!.zone).toSorted()).toEqual(["x", "y", "z"]);
  });

  test("has no moves if nothing changes and the cluster is balanced", () => {
    expect(planOf(four)).toMatchObject({ moves: [], targets: [], bytes: 0 });
  });

  test("is refused if its change is invalid, or if the topology has changed since it was made", () => {
    expect(planMoves(four, [{ kind: "decommission", nodeId: "z" }], () => 0)).toMatchObject({
      kind: "refused",
      code: "unknownMember",
    });
    const plan = planOf(four, { kind: "join", member: describeMember("e") });
    const meanwhile = changed(four, { kind: "fence", storeId: "store-x" });
    expect(codeOf(meanwhile, ...commitChangesOf(plan))).toBe("stale");
  });

  test("treats a move in progress as done if it is still wanted, and reverses it otherwise", () => {
    const joined = changed(
      four,
      ...commitChangesOf(planOf(four, { kind: "join", member: describeMember("e") })),
    );
    const [moving] = partitionsOf(joined, "a").filter((id) => joined.partitions[id]!.target?.includes("e"));
    const under = changed(joined, { kind: "addLearners", partition: moving!, epoch: 1 });
    const same = planOf(under).targets.find(({ partition }) => partition === moving);
    expect(same?.replicas).toEqual(under.partitions[moving!]!.next);
    const gone = planOf(under, { kind: "removeDead", nodeId: "e" });
    const back = gone.targets.find(({ partition }) => partition === moving);
    expect(back?.replicas.toSorted()).toEqual(under.partitions[moving!]!.replicas.toSorted());
  });
});
