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

it("calls to a singleFlight function share the execution in progress, and start a new one after it ends or fails", async () => {
  const run = singleFlight(counter(2));
  const first = run();
  expect(run()).toBe(first);
  expect(run.running).toBe(first);
  expect(await first).toBe(1);
  expect(run.running).toBeUndefined();
  await expect(run()).rejects.toThrow("failed");
  expect(await run()).toBe(3);
});

it("calls to a sharedRuns function that arrive while it is executing all share one follow-up execution", async () => {
  const run = sharedRuns(counter());
  const first = run();
  await Promise.resolve();
  expect(await Promise.all([first, run(), run()])).toEqual([1, 2, 2]);
});

it("a sharedResult function caches its result until it expires, and never caches an error", async () => {
  let nowMs = 0;
  const run = sharedResult({ monotonicMs: () => nowMs }, counter(2), () => 10);
  expect(await Promise.all([run(), run()])).toEqual([1, 1]);
  nowMs = 9;
  expect(await run()).toBe(1);
  nowMs = 10;
  await expect(run()).rejects.toThrow("failed");
  expect(await run()).toBe(3);
});
