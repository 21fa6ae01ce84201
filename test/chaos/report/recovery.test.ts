import { expect, test } from "vitest";
import type { InjectedFault } from "../run.js";
import { kindsOf, recoveriesOf } from "./recovery.js";

const fault = (fromMs: number, isSurvivable: boolean): InjectedFault => ({
  ...{ nemesis: "some fault", proof: "seen", isSurvivable },
  ...{ fromMs, heldUntilMs: fromMs + 10_000, readyAtMs: fromMs + 12_000 },
});

test("the chaos test measures write recovery time from a fault's start if a quorum survives the fault, and otherwise from its end", () => {
  const slowWrites = [
    { calledMs: 90_000, doneMs: 99_000 },
    { calledMs: 99_500, doneMs: 101_500 },
    { calledMs: 199_900, doneMs: 213_000 },
    { calledMs: 211_000, doneMs: 213_500 },
  ];
  const faults = [fault(100_000, true), fault(200_000, false)];
  const [first, second] = recoveriesOf({ faults, topologySteps: [], load: { slowWrites }, toMs: 300_000 });
  expect(first).toMatchObject({ number: 1, waitedMs: 1_500, readyMs: 2_000 });
  expect(second).toMatchObject({ number: 2, waitedMs: 3_000 });
});

test("the chaos test reports a write recovery time of zero for a fault that slowed no write", () => {
  const faults = [fault(100_000, true)];
  expect(recoveriesOf({ faults, topologySteps: [], load: { slowWrites: [] }, toMs: 300_000 })).toMatchObject([
    { waitedMs: 0 },
  ]);
});

test("the chaos test's report shows, per kind of fault, the longest recovery times and the membership changes running at the time", () => {
  const faults = [100_000, 200_000, 300_000].map((fromMs) => fault(fromMs, true));
  const steps = [
    ["join", 90_000, 101_000],
    ["replace", 111_000, 199_000],
    ["decommission", 205_000, 206_000],
  ] as const;
  const topologySteps = steps.map(([name, fromMs, toMs]) => ({ name, what: "done", fromMs, toMs }));
  const slowWrites = [{ calledMs: 201_000, doneMs: 204_000 }];
  expect(kindsOf(recoveriesOf({ faults, topologySteps, load: { slowWrites }, toMs: 400_000 }))).toEqual([
    {
      ...{ name: "some fault", numbers: [1, 2, 3], waitedMs: 3_000, readyMs: 2_000 },
      changes: ["join", "decommission"],
    },
  ]);
});
