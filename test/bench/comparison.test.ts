import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { runWindow, type Window } from "../../bench/cluster/window.js";
import { withResults } from "../../bench/comparison/document.js";
import { compareWindows } from "../../bench/comparison/summary.js";
import { latencyOf } from "../../bench/load/load.js";

function windowOf(operations: number, latencyMs = 1): Window {
  const latenciesMs = new Array<number>(operations).fill(latencyMs);
  return {
    operations,
    latenciesMs,
    latencyMs: latencyOf(latenciesMs),
    elapsedMs: 1_000,
    chargedMs: 1_000,
    cpuMicroseconds: 0,
    serverCpuMicroseconds: 500_000,
    errors: 0,
    otherCores: 0,
    stolenCores: 0,
  };
}

test("comparing two benchmarked systems takes their ratio in each round, so one outlier round does not skew the result", () => {
  const { ratios } = compareWindows(
    [100, 20, 150, 40, 900].map((count) => windowOf(count)),
    [100, 10, 50, 10, 10].map((count) => windowOf(count)),
  );
  expect(ratios.throughput).toEqual({
    low: expect.closeTo(2),
    median: expect.closeTo(3),
    high: expect.closeTo(4),
  });
  expect(ratios.cpu.median).toBeCloseTo(1 / 3);
});

test("benchmark latency percentiles and CPU cost cover all operations, including those of a slow measurement period", () => {
  const windows = [windowOf(145, 2), windowOf(10, 100), windowOf(145, 2)];
  expect(compareWindows(windows, windows).own).toMatchObject({
    operationsPerSecond: 100,
    serverCpuMicroseconds: 5_000,
    serverCores: 0.5,
    latencyMs: { p50: 2, p95: 2, p99: 100 },
  });
});

test("the benchmark keeps counting a server's CPU time after its last response, until the server is idle", async () => {
  const readings = [0, 100_000, 150_000, 200_000, 250_000, 250_100, 999_999];
  const cluster = { cpuMicroseconds: () => Promise.resolve(readings.shift()!) };
  const window = await runWindow({ cluster, load: { run: () => Promise.resolve(windowOf(1)) } }, 1_000);
  expect(window.serverCpuMicroseconds).toBe(250_100);
  expect(window.chargedMs).toBeGreaterThan(window.elapsedMs);
});

test("writing benchmark results into docs/performance.md replaces the previous results and keeps the text around them", () => {
  const page = readFileSync(new URL("../../docs/performance.md", import.meta.url), "utf8");
  const updated = withResults(withResults(page, "OLD"), "NEW");
  expect(updated).toMatch(/^# Performance.*NEW.*## Method/s);
  expect(updated).not.toContain("OLD");
});
