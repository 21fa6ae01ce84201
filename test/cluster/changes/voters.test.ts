import { expect, test } from "vitest";
import { nextVoterChange, type VoterObservation } from "../../../cluster/changes/voters.js";
import type { Topology } from "../../../ring/topology.js";
import { changed, describeMember, topologyOf } from "../../ring/topologies.js";

function observe(topology: Topology, more: Partial<VoterObservation> = {}): VoterObservation {
  const nodes = topology.members.map(({ nodeId }) => nodeId);
  return {
    persisted: new Map(nodes.map((nodeId) => [nodeId, topology.votersEpoch])),
    reachable: new Set(nodes),
    opened: true,
    ...more,
  };
}

/** Applies all voter changes without waiting, and returns each step's kind and node. */
function follow(topology: Topology): string[] {
  const steps: string[] = [];
  for (let now = topology; ;) {
    const change = nextVoterChange(now, observe(now));
    if (change === undefined) return steps;
    steps.push(`${change.kind} ${"nodeId" in change ? change.nodeId : ""}`);
    now = changed(now, change);
  }
}

test("a decommissioned metadata voter is removed after its successor is added, but a dead one is removed first", () => {
  const stepsOf = (kind: "decommission" | "removeDead") =>
    follow(changed(topologyOf([..."abcd"]), { kind, nodeId: "b" }));
  expect(stepsOf("decommission")).toEqual(["addVoter d", "removeVoter b"]);
  expect(stepsOf("removeDead")).toEqual(["removeVoter b", "addVoter d"]);
});

test("the metadata consensus group grows to three voters at three nodes and five at seven, in as many zones as possible", () => {
  const join = (nodeId: string): Parameters<typeof changed>[1] => ({
    kind: "join",
    member: describeMember(nodeId, { zone: nodeId === "g" ? "far" : "" }),
  });
  expect(follow(changed(topologyOf(["a", "b"]), join("c")))).toEqual(["addVoter b", "addVoter c"]);
  expect(follow(changed(topologyOf([..."abcdef"]), join("g")))).toEqual(["addVoter g", "addVoter d"]);
});

test("metadata voters do not change until a majority has stored the last change and the leader has committed an entry", () => {
  const topology = changed(topologyOf(["a", "b", "c", "d"]), { kind: "removeDead", nodeId: "b" });
  expect(nextVoterChange(topology, observe(topology, { opened: false }))).toBeUndefined();
  expect(nextVoterChange(topology, observe(topology, { persisted: new Map([["a", 1]]) }))).toBeUndefined();
  expect(nextVoterChange(topology, observe(topology, { reachable: new Set(["a", "c"]) }))).toBeUndefined();
});

test("metadata voters are spread over new zones, but not while a voter is unreachable", () => {
  const five = topologyOf([..."abcde"]);
  const updates = five.members.map((member, i) => ({ ...member, zone: "xxxyz"[i]! }));
  const zoned = changed(five, { kind: "updateMembers", updates });
  expect(follow(zoned)).toEqual(["addVoter d", "removeVoter c", "addVoter e", "removeVoter b"]);
  expect(nextVoterChange(zoned, observe(zoned, { reachable: new Set("bcde") }))).toBeUndefined();
});

test("a leaving voter keeps its vote while the group needs it for a majority", () => {
  const leaving = changed(
    topologyOf([..."abc"]),
    { kind: "setReplicationFactor", replicationFactor: 1 },
    { kind: "decommission", nodeId: "a" },
  );
  expect(nextVoterChange(leaving, observe(leaving, { reachable: new Set("ab") }))).toBeUndefined();
  expect(follow(changed(leaving, { kind: "removeDead", nodeId: "c" }))).toEqual([
    "removeVoter c",
    "removeVoter a",
  ]);
});

test("a dead voter is removed before a live one that is leaving", () => {
  const shrinking = changed(
    { ...topologyOf([..."abcde"]), voters: [..."abcde"] },
    { kind: "decommission", nodeId: "a" },
    { kind: "removeDead", nodeId: "e" },
  );
  expect(follow(shrinking)).toEqual(["removeVoter e", "removeVoter a"]);
});

test("the metadata voters of a healthy cluster do not change", () => {
  expect(follow(topologyOf(["a", "b", "c", "d", "e"]))).toEqual([]);
});
