import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runLoad } from "../../../bench/load/load.js";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Runs 10 ms of load in virtual time. */
async function run(pace: { workers: number; rate?: number }, responseMs: number, signal?: AbortSignal) {
  const startMs = performance.now();
  const sentMs: number[] = [];
  const workers: number[] = [];
  const perform = (worker: number) => {
    sentMs.push(performance.now() - startMs);
    workers.push(worker);
    return new Promise<void>((resolve) => setTimeout(resolve, responseMs));
  };
  const result = runLoad({ perform }, pace, 10, signal);
  // Advance by a fixed time instead of running all timers, because other test files in this worker leave intervals
  // running.
  await vi.advanceTimersByTimeAsync(100);
  return { sentMs, workers, ...(await result) };
}

test("the load generator spreads a fixed request rate evenly over time and connections", async () => {
  expect(await run({ workers: 3, rate: 500 }, 3)).toMatchObject({
    sentMs: [2, 4, 6, 8, 10],
    workers: [0, 1, 2, 0, 1],
    latenciesMs: [3, 3, 3, 3, 3],
  });
});

test("at a fixed request rate, a slow server still gets every request, and waiting for a connection counts as latency", async () => {
  expect((await run({ workers: 1, rate: 500 }, 5)).latenciesMs).toEqual([5, 8, 11, 14, 17]);
});

test("without a fixed request rate, a worker sends its next request when the response arrives", async () => {
  expect((await run({ workers: 2 }, 4)).sentMs).toEqual([0, 0, 4, 4, 8, 8]);
});

test("the load generator stops sending requests when its run is aborted", async () => {
  expect((await run({ workers: 3, rate: 500 }, 1, AbortSignal.abort())).operations).toBeLessThan(3);
});
