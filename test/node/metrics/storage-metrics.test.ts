import { tmpdir } from "node:os";
import { Registry } from "prom-client";
import { expect, it } from "vitest";
import { LatencyHistogram } from "../../../node/metrics/latency-histogram.js";
import { registerStorageMetrics } from "../../../node/metrics/storage-metrics.js";

it("storage metrics report an unresponsive disk without waiting for it", async () => {
  const registry = new Registry();
  let silentMs = 5_000;
  registerStorageMetrics(registry, {
    dataDirectory: tmpdir(),
    store: {
      cacheStats: undefined,
      mutationCount: () => 0,
      syncs: new LatencyHistogram(),
      stats: () => (silentMs > 0 ? new Promise(() => undefined) : Promise.resolve(undefined)),
    },
    silentMs: () => silentMs,
    isDiskFull: () => false,
  });
  const silent = await registry.metrics();
  expect(silent).toContain("\ncovey_disk_silent_seconds 5\n");
  expect(silent).not.toContain("\ncovey_disk_size_bytes ");
  silentMs = 0;
  expect(await registry.metrics()).toContain("\ncovey_disk_size_bytes ");
});
