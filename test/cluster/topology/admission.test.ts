import { describe, expect, it } from "vitest";
import { admissionOf, type JoinContext } from "../../../cluster/topology/admission.js";
import { changed, codeOf, describeMember, topologyOf } from "../../ring/topologies.js";

const topology = topologyOf(["a", "b", "c", "d"]);

function context(options: Partial<JoinContext> & { readonly dead?: readonly string[] }): JoinContext {
  const { dead = [], ...rest } = options;
  return {
    policy: { rebalance: "automatic", replace: "automatic" },
    isDead: ({ nodeId }) => dead.includes(nodeId),
    runningAs: () => undefined,
    bytesOf: () => 1,
    ...rest,
  };
}

function admission(member: Parameters<typeof admissionOf>[1], options: Parameters<typeof context>[0] = {}) {
  return admissionOf(topology, member, context(options));
}

describe("a node that wants to join", () => {
  it("becomes a member and gets its share of the partitions in one topology change", () => {
    const changes = admission(describeMember("e"));
    if ("kind" in changes) throw new Error(changes.reason);
    expect(changes.map(({ kind }) => kind)).toEqual(["join", "commitPlan"]);
    const after = changed(topology, ...changes);
    expect(after.partitions.some(({ target }) => target?.includes("e"))).toBe(true);
  });

  it("is not admitted while a member on the same machine is still registered under an old machine name (S17)", () => {
    const renamed = { name: "new", zone: "", machine: "new" };
    const runningAs = (nodeId: string) => (nodeId === "a" ? renamed : undefined);
    expect(admission(describeMember("e", { machine: "new" }), { runningAs })).toMatchObject({
      reason: expect.stringContaining("covey update-members") as string,
    });
    expect(admission(describeMember("e"), { runningAs })).toHaveLength(2);
  });

  it("becomes a member without partitions if rebalancing is manual", () => {
    const policy = { rebalance: "manual", replace: "automatic" } as const;
    expect(admission(describeMember("e"), { policy })).toEqual([
      { kind: "join", member: describeMember("e") },
    ]);
  });

  it("is told so if it is already a member", () => {
    expect(admission(describeMember("a"))).toEqual([]);
  });

  it("replaces a dead member with the same name, whose data directory is then banned from the cluster", () => {
    const changes = admission(describeMember("e", { name: "name-b" }), { dead: ["b"] });
    if ("kind" in changes) throw new Error(changes.reason);
    const after = changed(topology, ...changes);
    expect(after.fenced).toEqual(["store-b"]);
    for (const { replicas, target = replicas } of after.partitions) {
      expect(target.includes("e")).toBe(replicas.includes("b"));
      expect(target).not.toContain("b");
    }
  });

  it("takes over the partitions of a dead member whose first replacement also died before catching up", () => {
    const replace = (before: typeof topology, nodeId: string, dead: string[]) => {
      const member = describeMember(nodeId, { name: "name-b", machine: nodeId });
      const changes = admissionOf(before, member, context({ dead }));
      if ("kind" in changes) throw new Error(changes.reason);
      return changed(before, ...changes);
    };
    const after = replace(replace(topology, "b2", ["b"]), "b3", ["b", "b2"]);
    expect(after.fenced).toEqual(["store-b", "store-b2"]);
    for (const { replicas, target = replicas } of after.partitions)
      expect(target.filter((nodeId) => nodeId.startsWith("b"))).toEqual(replicas.includes("b") ? ["b3"] : []);
    const { members } = changed(after, { kind: "drop", nodeId: "b2" });
    expect(members.at(-1)).toMatchObject({ nodeId: "b3", replaces: "b" });
  });

  it.each([
    ["the member of its name is alive", {}],
    ["an operator decides", { dead: ["b"], policy: { rebalance: "automatic", replace: "manual" } }],
    ["more than a third of the members are dead", { dead: ["b", "c"] }],
  ] as const)("may not replace a member when %s", (_, options) => {
    expect(admission(describeMember("e", { name: "name-b" }), options)).toMatchObject({ kind: "refused" });
  });

  it("is refused permanently if it has the data directory of a removed node", () => {
    const without = changed(topology, { kind: "removeDead", nodeId: "d" });
    const again = admissionOf(without, describeMember("e", { storeId: "store-d" }), context({}));
    expect(again).toMatchObject({ kind: "refused", code: "storeFenced" });
    expect(codeOf(without, { kind: "join", member: describeMember("e", { storeId: "store-d" }) })).toBe(
      "storeFenced",
    );
  });
});
