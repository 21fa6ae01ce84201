import { describe, expect, test } from "vitest";
import { planSplit, type SplitContext } from "../../../cluster/changes/split-plan.js";
import { scheduleSplit, TWINS_MAX, type SplitReport } from "../../../cluster/changes/split-schedule.js";
import type { Topology } from "../../../ring/topology.js";
import { changed, codeOf, describeMember, planned, topologyOf } from "../../ring/topologies.js";

const NODES = ["a", "b", "c"];
const idle = topologyOf(NODES);
const started = changed(idle, { kind: "startSplit" });
const opened = changed(started, { kind: "openSplits", openTo: 10 });

describe("a plan to split the cluster's partitions", () => {
  const plan = (topology: Topology, context: Partial<SplitContext> = {}) =>
    planSplit(topology, {
      isReachable: () => true,
      bytesOf: () => 1e6,
      freeBytesOf: () => undefined,
      ...context,
    });

  test("doubles the partition count, and requires disk space for the partitions that a node copies at once", () => {
    expect(plan(idle)).toMatchObject({ from: 8, to: 16, bytes: 24e6, diskBytes: 2 * TWINS_MAX * 1e6 });
  });

  test("after a half-finished, canceled split raises the partition count to the next power of two", () => {
    const cutOver = changed(opened, { kind: "recordCutover", child: 8, cutoverAtMs: 1 });
    expect(plan(changed(cutOver, { kind: "endSplit" }))).toMatchObject({ from: 9, to: 16 });
  });

  test.each<[string, Topology, Partial<SplitContext>, RegExp]>([
    ["a node is down", idle, { isReachable: (nodeId) => nodeId !== "b" }, /name-b is unreachable/],
    [
      "a disk is too full",
      idle,
      { freeBytesOf: () => 7e6 },
      /has 7 MB of free disk space, but a split needs 8 MB/,
    ],
    ["partitions are moving", planned(idle, { kind: "join", member: describeMember("d") }), {}, /are moving/],
    ["another is under way", started, {}, /already under way/],
    ["the cluster has 1,024 partitions", topologyOf(NODES, { partitionCount: 1_024 }), {}, /at most 1024/],
  ])("is refused if %s", (_, topology, context, reason) => {
    expect(plan(topology, context)).toMatchObject({ kind: "refused", reason: expect.stringMatching(reason) });
  });
});

describe("the cluster topology during partition splitting", () => {
  test("records partitions as split only in order, and only those that were cleared to start splitting", () => {
    expect(codeOf(started, { kind: "recordCutover", child: 8, cutoverAtMs: 1 })).toBe("stale");
    expect(codeOf(opened, { kind: "recordCutover", child: 9, cutoverAtMs: 1 })).toBe("stale");
    const { partitions } = changed(opened, { kind: "recordCutover", child: 8, cutoverAtMs: 1 });
    expect(partitions[8]).toEqual(partitions[0]);
  });

  test("marks the split as canceled when a node joins, which stops the partitions that may have started splitting", () => {
    const joined = planned(opened, { kind: "join", member: describeMember("d") });
    expect(joined.split).toMatchObject({ isCanceled: true });
    expect(scheduleSplit(joined, joined.split!, new Map())).toMatchObject({
      commands: [0, 1].map((partition) => ({ partition, step: "cancel" })),
      change: { kind: "endSplit" },
    });
  });
});

describe("the scheduler of partition splits", () => {
  const next = (topology: Topology, reportOf: (nodeId: string) => Partial<SplitReport>) => {
    const report = { id: started.epoch, partitionCount: 8, families: 16, twins: [], unswept: [] };
    return scheduleSplit(
      topology,
      topology.split!,
      new Map(NODES.map((id) => [id, { ...report, ...reportOf(id) }])),
    );
  };
  const twin = { partition: 0, isComplete: true, lacksRoom: false, bytes: 1 };

  test("has nodes reopen their stores with more column families one at a time, before any partition splits", () => {
    const steps = next(started, (nodeId) => (nodeId === "a" ? {} : { families: 8 }));
    expect(steps).toEqual({ grow: "b", commands: [], waitingFor: "name-b to reopen its store" });
  });

  test("starts no more splits at once than the limit on a node's temporary partition copies", () => {
    expect(next(started, () => ({})).change).toEqual({ kind: "openSplits", openTo: 8 + TWINS_MAX });
  });

  test("finalizes a partition's split only when every replica has a complete local copy for the new partition", () => {
    expect(next(opened, () => ({ twins: [twin] })).commands[0]).toEqual({ partition: 0, step: "cutover" });
    const steps = next(opened, (nodeId) => ({
      twins: [{ ...twin, isComplete: nodeId !== "c", lacksRoom: true }],
    }));
    expect(steps.commands[0]).toEqual({ partition: 0, step: "begin" });
    expect(steps.waitingFor).toBe("name-c to have disk space for a copy of partition 0");
  });
});
