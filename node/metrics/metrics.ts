/**
 * All metrics of one node. Each node has its own registry instead of the global one, so that tests can run several
 * nodes in one process.
 */
import { collectDefaultMetrics, Registry } from "prom-client";
import { registerEventLoopLag } from "./event-loop-lag.js";
import type { LagSample } from "./long-turns.js";
import { RequestMetrics } from "./request-metrics.js";
import { TableMetrics } from "./table-metrics.js";

export interface Metrics {
  /** The registry that `/metrics` serves. */
  readonly registry: Registry;
  readonly requests: RequestMetrics;
  readonly tables: TableMetrics;
}

/**
 * Default metrics that are removed. They are only sums of other metrics, and their `_total` suffix is reserved for
 * counters.
 */
const REDUNDANT = [
  "nodejs_active_handles_total",
  "nodejs_active_requests_total",
  "nodejs_active_resources_total",
];

/** prom-client's event-loop lag sampler cannot be disabled, so run it only once a day. */
const ONE_DAY_MS = 24 * 3_600_000;

/** `processMetrics` adds the process's memory, CPU, event loop and garbage collection metrics. */
export function createMetrics(options: {
  processMetrics: boolean;
  onLagSample?: (sample: LagSample) => void;
}): Metrics {
  const registry = new Registry();
  if (options.processMetrics) {
    collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: ONE_DAY_MS });
    registerEventLoopLag(registry, options.onLagSample);
    for (const name of REDUNDANT) registry.removeSingleMetric(name);
  }
  return { registry, requests: new RequestMetrics(registry), tables: new TableMetrics(registry) };
}
