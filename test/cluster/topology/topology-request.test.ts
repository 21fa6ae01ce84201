import { describe, expect, it } from "vitest";
import { planOf, type TopologyRequest } from "../../../cluster/topology/topology-request.js";
import { describeMember, topologyOf } from "../../ring/topologies.js";

const topology = topologyOf(["a", "b", "c", "d"]);

function plan(
  request: TopologyRequest,
  unreachable: readonly string[] = [],
  dead: readonly string[] = unreachable,
) {
  return planOf(topology, request, {
    isReachable: (nodeId) => !unreachable.includes(nodeId),
    isDead: ({ nodeId }) => dead.includes(nodeId),
    newcomers: [describeMember("e")],
    runningAs: () => undefined,
    bytesOf: () => 10,
  });
}

describe("an operator's topology request", () => {
  it("to decommission a node yields a plan that moves every replica off that node", () => {
    const shown = plan({ change: "decommission", node: "name-b" });
    if (shown.kind !== "plan") throw new Error(shown.reason);
    expect(shown.basedOn).toBe(topology.epoch);
    expect(shown.targets.every(({ replicas }) => !replicas.includes("b"))).toBe(true);
    expect(shown.bytes).toBe(10 * shown.moves.filter(({ to }) => to !== undefined).length);
  });

  it("can name a node by its id or its name", () => {
    expect(plan({ change: "decommission", node: "b" })).toEqual(
      plan({ change: "decommission", node: "name-b" }),
    );
    expect(plan({ change: "decommission", node: "nobody" })).toMatchObject({ code: "unknownMember" });
  });

  it("removes or bans a node only if it is dead, not if it is merely unreachable from this node", () => {
    const request = { change: "removeDead", node: "b" } as const;
    expect(plan(request)).toMatchObject({ kind: "refused", code: "wrongState" });
    expect(plan(request, ["b"], [])).toMatchObject({ kind: "refused", code: "wrongState" });
    expect(plan(request, ["b"])).toMatchObject({ kind: "plan" });
    const replacement = { change: "replace", node: "b", successor: "name-e" } as const;
    expect(plan(replacement, ["b"], [])).toMatchObject({ changes: [{ kind: "replace", fence: false }] });
  });

  it("is refused when partitions have lost their majority", () => {
    expect(plan({ change: "removeDead", node: "b" }, ["b", "c"])).toMatchObject({
      code: "lostMajority",
      // The message says "this node cannot reach", because a node that has just come back may itself be the one that is
      // cut off.
      reason: expect.stringContaining("because this node cannot reach name-b, name-c:") as string,
    });
  });

  it("replaces a member with a node waiting to join, and bans the old member only if it is dead", () => {
    const request = { change: "replace", node: "b", successor: "name-e" } as const;
    expect(plan(request)).toMatchObject({ changes: [{ kind: "replace", nodeId: "b", fence: false }] });
    expect(plan(request, ["b"])).toMatchObject({ changes: [{ kind: "replace", fence: true }] });
    expect(plan({ ...request, successor: "f" })).toMatchObject({ code: "unknownMember" });
  });
});
