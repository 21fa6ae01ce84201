/**
 * Tests that the checker detects two majorities, without false positives from nodes that were polled at different
 * times.
 */
import { expect, it } from "vitest";
import type { PartitionConfiguration } from "../../ring/topology.js";
import { checkOneMajority, type ConfigurationsByNode } from "./one-majority.js";

const OLD: PartitionConfiguration = {
  epoch: 2,
  phase: "learners",
  replicas: ["a", "b", "c"],
  next: ["b", "c", "d"],
};
const JOINT: PartitionConfiguration = { ...OLD, epoch: 3, phase: "joint" };
const NEW: PartitionConfiguration = { epoch: 4, phase: "stable", replicas: ["c", "d", "e"] };

function sweep(epochs: Readonly<Record<string, PartitionConfiguration>>): ConfigurationsByNode {
  return new Map(Object.entries(epochs).map(([nodeId, configuration]) => [nodeId, [configuration]]));
}

it("the split-brain checker detects two majorities of one partition under different configurations", () => {
  const split = sweep({ a: OLD, b: OLD, c: NEW, d: NEW });
  expect(() => checkOneMajority(split, split)).toThrow(
    "I11: partition 0 has two majorities: a, b under epoch 2 (learners); c, d under epoch 4 (stable)",
  );
});

it("the split-brain checker accepts a joint configuration while a minority still has the old one", () => {
  const joint = sweep({ a: OLD, b: JOINT, c: JOINT, d: JOINT });
  expect(() => checkOneMajority(joint, joint)).not.toThrow();
});

it("the split-brain checker ignores a node whose configuration changed between two polls", () => {
  const before = sweep({ a: OLD, b: OLD, c: JOINT, d: JOINT });
  const after = sweep({ a: OLD, b: JOINT, c: NEW, d: NEW });
  expect(() => checkOneMajority(before, after)).not.toThrow();
});

it("the split-brain checker ignores a node that replied to only one of two polls", () => {
  const after = sweep({ a: OLD, b: OLD, c: NEW, d: NEW });
  expect(() => checkOneMajority(sweep({ a: OLD, c: NEW, d: NEW }), after)).not.toThrow();
});
