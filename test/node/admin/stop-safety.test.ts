/** Goal: a machine is never called safe to stop if a partition or the system group would lose its majority. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { judgeStop, survivableLosses, type Placement } from "../../../node/admin/api/stop-safety.js";
import { configurationOf, isQuorum } from "../../../ring/configuration.js";

const READY = { waitingFor: "", replicasWithoutVote: 0 };

/** Each letter is a node, and a capital one is on the machine of the small one. "abc>abd" is in the middle of a move. */
function placement(partitions: string[], voters = "abc", leaving = ""): Placement {
  const nodes = [...new Set(partitions.join("").replaceAll(">", "") + voters)];
  return {
    replicationFactor: 3,
    members: nodes.map((nodeId) => ({
      nodeId,
      name: nodeId,
      machine: nodeId.toLowerCase(),
      state: leaving.includes(nodeId) ? "leaving" : "active",
      votes: voters.includes(nodeId),
    })),
    partitions: partitions.map((text) => {
      const [replicas, next] = text.split(">").map((ids) => ids.split(""));
      return { phase: next ? "joint" : "stable", replicas: replicas!, next };
    }),
  };
}

/** Judges a stop of the machine a. A node that is `null` in `changes` does not reply. */
function judged(cluster: Placement, changes: Record<string, object | null> = {}): string {
  const replying = cluster.members.filter(({ nodeId }) => changes[nodeId] !== null);
  const reports = new Map(replying.map(({ nodeId }) => [nodeId, { ...READY, ...changes[nodeId] }]));
  const { verdict, reason } = judgeStop(cluster, reports, "a");
  return `${verdict}: ${reason}`;
}

it.each<[RegExp, Placement, Record<string, object | null>]>([
  [/^safe/, placement(["abc"]), {}],
  [/^safe/, placement(["abc"]), { a: { waitingFor: "draining" } }],
  [/^safe/, placement(["abc", "bde"]), { d: null }],
  [/^safe/, placement(["abcde"], "abcde"), { b: null }],
  [/^wait: .* 1 of 2 partitions .* lacks d \(it does not respond\)$/, placement(["abc", "abd"]), { d: null }],
  [/^wait: .* lacks b \(draining\)$/, placement(["abc"]), { b: { waitingFor: "draining" } }],
  [/^wait: .* lacks b \(2 of its replicas/, placement(["abc"]), { b: { replicasWithoutVote: 2 } }],
  [/^wait: .* the system group .* lacks c/, placement(["abd"]), { c: null }],
  [/^wait: .* lacks d/, placement(["abc>abd"]), { d: null }],
  [/^wait: .* lacks d/, placement(["abc", "Abd"]), { d: null }],
  [/^wait: a is leaving/, placement(["abc", "bcd"], "bcd", "a"), {}],
  [/^wait: .* a move or a rebalance/, placement(["abc", "ab"]), {}],
  [/^outage: .* fewer than three replicas/, placement(["a"], "a"), {}],
  [/^outage/, placement(["ab"], "ab"), {}],
  [/^wait: .* lacks b/, placement(["ab"], "ab"), { b: { waitingFor: "draining" } }],
])("the judgement of a stop matches %s (case %#)", (expected, cluster, changes) => {
  expect(judged(cluster, changes)).toMatch(expected);
});

it("a machine that holds two votes counts as one loss of both", () => {
  expect(survivableLosses(placement(["abc"]), () => true)).toBe(1);
  expect(survivableLosses(placement(["abc"], "aAbc"), () => true)).toBe(0);
});

it("the judgement agrees with the quorums that replication uses", () => {
  const voters = fc.shuffledSubarray("abcde".split(""), { minLength: 1 }).map((ids) => ids.join(""));
  const partition = fc.array(voters, { minLength: 1, maxLength: 2 }).map((sets) => sets.join(">"));
  const down = fc.subarray("bcde".split(""));
  fc.assert(
    fc.property(fc.array(partition, { maxLength: 3 }), down, (partitions, down) => {
      const cluster = placement(partitions, "abcde");
      const groups = placement([...partitions, "abcde"]).partitions.map((one) =>
        configurationOf({ epoch: 1, ...one } as never),
      );
      const worksWithout = (gone: string[]) =>
        groups.every((group) => isQuorum(group, (nodeId) => !gone.includes(nodeId)));
      fc.pre(worksWithout(down));
      const verdict = judged(cluster, Object.fromEntries(down.map((nodeId) => [nodeId, null])));
      expect(verdict.startsWith("safe")).toBe(worksWithout([...down, "a"]));
      expect(survivableLosses(cluster, (nodeId) => !down.includes(nodeId)) > 0).toBe(
        "abcde".split("").every((nodeId) => worksWithout([...down, nodeId])),
      );
    }),
  );
});
