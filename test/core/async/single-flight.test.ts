import { expect, it } from "vitest";
import { sharedResult, sharedRuns, singleFlight } from "../../../core/async/single-flight.js";

/** Returns work that resolves to the number of its run, and fails in the run `failing`. */
function counter(failing?: number): () => Promise<number> {
  let runs = 0;
  return async () => {
    if (++runs === failing) throw new Error("failed");
    return runs;
  };
}

it("singleFlight joins the run in progress, and starts a new one after it ends or fails", async () => {
  const run = singleFlight(counter(2));
  const first = run();
  expect(run()).toBe(first);
  expect(run.running).toBe(first);
  expect(await first).toBe(1);
  expect(run.running).toBeUndefined();
  await expect(run()).rejects.toThrow("failed");
  expect(await run()).toBe(3);
});

it("sharedRuns makes all calls that arrive during a run share one new run after it", async () => {
  const run = sharedRuns(counter());
  const first = run();
  await Promise.resolve();
  expect(await Promise.all([first, run(), run()])).toEqual([1, 2, 2]);
});

it("sharedResult reuses a result while it is fresh, and never reuses an error", async () => {
  let nowMs = 0;
  const run = sharedResult({ monotonicMs: () => nowMs }, counter(2), () => 10);
  expect(await Promise.all([run(), run()])).toEqual([1, 1]);
  nowMs = 9;
  expect(await run()).toBe(1);
  nowMs = 10;
  await expect(run()).rejects.toThrow("failed");
  expect(await run()).toBe(3);
});
