import { describe, expect, it } from "vitest";
import type { SplitReport } from "../../../cluster/changes/split-schedule.js";
import { applyChanges } from "../../../cluster/changes/topology-change.js";
import { Splits, type SplitsOptions } from "../../../cluster/topology/splits.js";
import type { TopologyReport } from "../../../cluster/topology/topology-report.js";
import type { Topology } from "../../../ring/topology.js";
import { changed, topologyOf } from "../../ring/topologies.js";
import { ManualClock } from "../../support/manual-clock.js";

const HOUR_MS = 3_600_000;
const started = changed(topologyOf(["a", "b", "c"], { partitionCount: 2 }), { kind: "startSplit" });
const opened = changed(started, { kind: "openSplits", openTo: 4 });

/** Takes one step, and another after `laterMs`. Every node reports the same. Resolves to the topology and the reason afterwards. */
async function afterTwoSteps(
  topology: Topology,
  { report, cutOver, laterMs }: { report?: Partial<SplitReport>; cutOver?: number; laterMs: number },
): Promise<Topology & { waitingFor: string }> {
  const clock = new ManualClock();
  const errors: unknown[] = [];
  const split = {
    id: started.epoch,
    partitionCount: topology.partitionCount,
    families: 4,
    twins: [],
    unswept: [],
    ...report,
  };
  const change: SplitsOptions["writer"]["change"] = async (changesOf) => {
    const changes = changesOf(topology);
    return "kind" in changes ? changes : applyChanges(topology, changes);
  };
  const splits = new Splits({
    clock,
    writer: { change } as SplitsOptions["writer"],
    topology: () => topology,
    take: async (next) => void (topology = next),
    onDuty: () => true,
    reportOf: () => ({ split }) as unknown as TopologyReport,
    sendSplitStep: async (partition) => (partition === cutOver ? 1 : undefined),
    sendGrow: () => undefined,
    log: () => undefined,
    fail: (error) => errors.push(error),
  });
  splits.wake();
  await new Promise(setImmediate);
  clock.advance(laterMs);
  await new Promise(setImmediate);
  splits.stop();
  expect(errors).toEqual([]);
  return { ...topology, waitingFor: splits.waitingFor };
}

describe("the node that coordinates partition splitting", () => {
  it("cancels the split when copying rows to the new partitions has made no progress for an hour", async () => {
    expect((await afterTwoSteps(opened, { laterMs: HOUR_MS - 1 })).split).toMatchObject({
      isCanceled: false,
    });
    expect((await afterTwoSteps(opened, { laterMs: HOUR_MS + 1 })).split).toMatchObject({ isCanceled: true });
  });

  it("does not cancel the split while leftover rows are being deleted, however long that takes", async () => {
    const cutovers = [2, 3].map((child) => ({ kind: "recordCutover", child, cutoverAtMs: 1 }) as const);
    const after = await afterTwoSteps(changed(opened, ...cutovers), {
      report: { unswept: [0] },
      laterMs: 2 * HOUR_MS,
    });
    expect(after.split).toMatchObject({ isCanceled: false });
  });

  it("does not say that it waits for a partition whose cutover it has recorded", async () => {
    expect((await afterTwoSteps(opened, { laterMs: 0 })).waitingFor).toContain("partition 0");
    expect(await afterTwoSteps(opened, { cutOver: 0, laterMs: 0 })).toMatchObject({
      partitionCount: 3,
      waitingFor: "",
    });
  });

  it("records a partition as split although a forced recovery lost that fact, if the next partition has already split", async () => {
    const canceled = changed(opened, { kind: "cancelSplit" });
    expect(await afterTwoSteps(canceled, { cutOver: 1, laterMs: 1_000 })).toMatchObject({
      partitionCount: 4,
    });
  });
});
