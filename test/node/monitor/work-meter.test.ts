import { Registry } from "prom-client";
import { expect, it } from "vitest";
import { SYSTEM_PARTITION } from "../../../core/ids.js";
import { Scheduler } from "../../../core/scheduler.js";
import { registerStepMetrics } from "../../../node/metrics/step-metrics.js";
import { REPORTED_MAX, WorkMeter } from "../../../node/monitor/work-meter.js";
import { ManualClock } from "../../support/manual-clock.js";

/** Each replica has a partition, and its requests and milliseconds of steps for every report. */
function start(...replicas: [partition: number, requests: number, stepMs: number][]) {
  const clock = new ManualClock();
  const scheduler = new Scheduler(clock);
  const meter = new WorkMeter({
    monotonicMs: () => clock.nowMs,
    scheduler,
    replicas: () =>
      replicas.map(([partition, requests, stepMs]) => ({
        partition,
        consensus: { isLeading: partition === 1 },
        takeWork: () => ({ requests, stepMs }),
      })),
  });
  return { clock, scheduler, meter };
}

it("ranks replicas by their steps and their small reads, and leaves out idle ones", () => {
  const { clock, meter } = start([0, 1, 0], [1, 10, 1_000], [2, 100_000, 0], [SYSTEM_PARTITION, 10, 1_000]);
  clock.nowMs += 10_000;
  expect(meter.report().replicas).toEqual([
    { partition: 2, isLeader: false, requestsPerSecond: 10_000, stepShare: 0 },
    { partition: 1, isLeader: true, requestsPerSecond: 1, stepShare: 0.1 },
  ]);
});

it("reports only the time since the previous report, which close callers share", () => {
  const { clock, scheduler, meter } = start();
  for (const principal of ["earlier", "later"]) {
    scheduler.sliceOf(principal).spend(500);
    clock.nowMs += 2_000;
    meter.report();
    clock.nowMs += 1;
    expect(meter.report().principals).toEqual([{ principal, stepShare: 0.25 }]);
  }
});

it("reports and the balancer each see all of the work, whenever the other looks", () => {
  const { clock, meter } = start([1, 0, 1_000], [2, 0, 500], [SYSTEM_PARTITION, 0, 500]);
  clock.nowMs += 5_000;
  expect(meter.report().replicas[0]!.stepShare).toBe(0.2);
  clock.nowMs += 5_000;
  expect(meter.takeLoad()).toEqual({
    work: expect.closeTo(0.3),
    replicas: [
      [1, 0.2, true],
      [2, 0.1, false],
    ],
  });
  clock.nowMs += 5_000;
  expect(meter.report().replicas[0]!.stepShare).toBe(0.2);
});

it("the metrics have a bounded number of principals, without their names", async () => {
  const { clock, scheduler, meter } = start([1, 10, 1_000]);
  const registry = new Registry();
  registerStepMetrics(registry, scheduler, () => meter.report());
  for (let i = 1; i <= 100; i++) scheduler.sliceOf(`secret${i}`).spend(i);
  clock.nowMs += 10_000;
  const text = await registry.metrics();
  expect(text).not.toContain("secret");
  expect(text.match(/^covey_step_principal_ratio/gm)).toHaveLength(REPORTED_MAX);
  expect(text).toContain('covey_step_principal_ratio{rank="1"} 0.01\n');
  expect(text).toContain('covey_step_partition_ratio{partition="1",leader="true"} 0.1\n');
  expect(text).toContain('covey_step_seconds_total{kind="request"} 5.05\n');
});
