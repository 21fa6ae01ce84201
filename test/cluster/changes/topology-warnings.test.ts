import { expect, test } from "vitest";
import type { MembershipChange } from "../../../cluster/changes/membership-change.js";
import { currentWarnings, remainingWarnings } from "../../../cluster/changes/topology-warnings.js";
import type { Topology } from "../../../ring/topology.js";
import { changed, describeMember, planned, topologyOf } from "../../ring/topologies.js";

const join = (nodeId: string): MembershipChange => ({ kind: "join", member: describeMember(nodeId) });
const factor = (replicationFactor: number): MembershipChange => ({
  kind: "setReplicationFactor",
  replicationFactor,
});

/** Assigns zones to the members, one letter each. */
function zones({ members }: Topology, letters: string): MembershipChange {
  return { kind: "updateMembers", updates: members.map((member, i) => ({ ...member, zone: letters[i]! })) };
}

test("a cluster of three nodes gets no warning, and a single node is warned that it has no second copy", () => {
  expect(currentWarnings(topologyOf([..."abc"]))).toEqual([]);
  expect(currentWarnings(topologyOf(["a"]))).toEqual([
    "8 partitions have only 1 replica: if a node's disk is lost, so is its data. Add 2 nodes.",
  ]);
});

test("a cluster of two nodes is warned that partitions need both, and that the cluster metadata depends on one of them", () => {
  const both = expect.stringMatching(
    /^8 partitions have only 2 replicas, and both are needed.* Add 1 node\.$/,
  ) as string;
  expect(remainingWarnings(planned(topologyOf(["a"]), join("b")))).toEqual([both]);
  expect(currentWarnings(topologyOf(["a", "b"]))).toEqual([
    both,
    expect.stringMatching(/^While name-a is down/),
  ]);
});

test("a warning about missing replicas says how to add them", () => {
  const growing = planned(topologyOf(["a"]), join("b"), join("c"));
  expect(currentWarnings(growing)[0]).toMatch(/only 1 replica.* Wait for the moves in progress\.$/);
  expect(remainingWarnings(growing)).toEqual([]);
  expect(currentWarnings(changed(growing, { kind: "cancelPlan" }))[0]).toMatch(/ Run "covey rebalance"\.$/);
  const three = topologyOf([..."abc"]);
  expect(remainingWarnings(planned(three, factor(1)))[0]).toMatch(/ Run "covey set-replication-factor 3"\.$/);
  expect(remainingWarnings(planned(three, factor(5)))).toEqual([
    "8 partitions have only 3 of 5 replicas. Add 2 nodes.",
  ]);
});

test("a warning reports a zone whose failure would cost partitions their majority", () => {
  const six = topologyOf([..."abcdef"], { partitionCount: 64 });
  expect(remainingWarnings(planned(six, zones(six, "xxxyyy")))).toEqual([
    "64 partitions would be without a majority if one zone failed. Spread the nodes over more zones.",
  ]);
  expect(remainingWarnings(planned(six, zones(six, "xxyyzz")))).toEqual([]);
  expect(currentWarnings(changed(six, zones(six, "xxyyzz")))).toEqual([
    expect.stringMatching(/if one zone failed\. Run "covey rebalance"\.$/),
  ]);
});

test("a warning reports a member that gets no replica", () => {
  expect(remainingWarnings(planned(topologyOf([..."abc"], { partitionCount: 1 }), join("d")))).toEqual([
    `No replica is placed on name-d. The cluster's partition count is 1. Run "covey split".`,
  ]);
});
