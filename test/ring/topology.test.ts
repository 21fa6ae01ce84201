import { expect, it } from "vitest";
import { hasHandedOver, initialTopology, type Topology } from "../../ring/topology.js";
import { describeMember, topologyOf } from "./topologies.js";

const active = topologyOf(["a", "b", "c", "d"]);
const storeId = active.members.find(({ nodeId }) => nodeId === "d")!.storeId;
const leaving = withState("leaving");
const gone: Topology = {
  ...active,
  members: active.members.filter(({ nodeId }) => nodeId !== "d"),
  fenced: [storeId],
};

function withState(state: "active" | "leaving"): Topology {
  const members = active.members.map((member) => (member.nodeId === "d" ? { ...member, state } : member));
  return { ...active, members };
}

it("a removed node counts as having handed over its data only if it was decommissioned, not declared dead", () => {
  expect(hasHandedOver("d", leaving, gone)).toBe(true);
  expect(hasHandedOver("d", active, leaving)).toBe(false);
  expect(hasHandedOver("a", leaving, gone)).toBe(false);
  // There is no handover if the node was declared dead, or if the topologies in between are unknown.
  expect(hasHandedOver("d", { ...leaving, fenced: [storeId] }, gone)).toBe(false);
  expect(hasHandedOver("d", active, gone)).toBe(false);
  const recovered = { ...gone, lineage: { id: "x", epoch: 9, lost: ["d"] } };
  expect(hasHandedOver("d", leaving, recovered)).toBe(false);
});

it("the first topology of a cluster that release 0.1.0 formed has the voters that it had then", () => {
  const members = ["a", "b", "c", "d", "e"].map((nodeId) => describeMember(nodeId));
  const votersAt = (clusterVersion: number) =>
    initialTopology({ clusterId: "c", clusterVersion, members, partitionCount: 8, replicationFactor: 5 })
      .voters;
  expect(votersAt(1)).toEqual(["a", "b", "c"]);
  expect(votersAt(2)).toHaveLength(5);
});
