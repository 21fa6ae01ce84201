import { expect, test } from "vitest";
import { runLoad, type Session } from "../../../bench/load/load.js";

function session(perform: Session["perform"]): Session {
  return { perform, verify: () => Promise.resolve(0), close: () => undefined };
}

/** Yields to the event loop so that time passes during a run. */
const respond = () => new Promise<void>((resolve) => setImmediate(resolve));

test("the load generator sends requests from every worker, counts them all and reports latency percentiles", async () => {
  const turns = [0, 0, 0];
  const result = await runLoad(
    session(async (worker) => {
      turns[worker]!++;
      await respond();
    }),
    { workers: turns.length },
    200,
  );
  expect(result.operations).toBe(turns.reduce((sum, count) => sum + count, 0));
  expect(Math.min(...turns)).toBeGreaterThan(0);
  expect(result.errors).toBe(0);
  const { p50, p95, p99, max } = result.latencyMs;
  expect([p50, p95, p99, max]).toEqual([p50, p95, p99, max].toSorted((a, b) => a - b));
  expect(p50).toBeGreaterThan(0);
});

test("the load generator stops early and reports the first error if every request fails", async () => {
  let calls = 0;
  const result = await runLoad(
    session(() => Promise.reject(new Error(`wrong ${++calls}`))),
    { workers: 4 },
    60_000,
  );
  expect(result.firstError).toBe("wrong 1");
  expect(result.errors).toBeGreaterThanOrEqual(1_000);
  expect(result.errors).toBeLessThan(1_010);
});
