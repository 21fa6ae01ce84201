/**
 * How late the event loop is, under the names that prom-client gives these figures. Its own measurement wakes the process a
 * hundred times a second, which is most of what an idle node costs. This one looks the more often, the busier the
 * process is. A pause shows as shorter than it was by up to the time between two looks.
 */
import { createHistogram, performance } from "node:perf_hooks";
import type { Registry } from "prom-client";
import { nextMultiple } from "../../core/intervals.js";
import { PHASE_MS } from "../../core/system.js";
import { figuresOf } from "./figures.js";

const LOOK_MS = { idle: 250, working: 100, busy: 20 };
/** The part of the time since the last look in which the event loop has not waited. */
const UTILIZATION_MIN = { working: 0.03, busy: 0.3 };
const PREFIX = "nodejs_eventloop_lag";
const NS_PER_MS = 1e6;
const NS_PER_SECOND = 1e9;

/** Replaces the figures of the same names. Goes on until the process ends, and does not keep it from ending. */
export function registerEventLoopLag(registry: Registry): void {
  const lags = createHistogram();
  look((lagMs) => lags.record(Math.max(1, Math.round(lagMs * NS_PER_MS))));
  // What was recorded since the last scrape; read with the first figure.
  const summary = { min: 0, max: 0, mean: 0, stddev: 0, p50: 0, p90: 0, p99: 0 };
  const gauge = (name: string, help: string, read: () => number | Promise<number>): void => {
    registry.removeSingleMetric(name);
    figuresOf(registry, "gauge")(name, help, read);
  };
  gauge(`${PREFIX}_seconds`, "Lag of event loop in seconds.", () => {
    if (lags.count > 0) {
      const { min, max, mean, stddev } = lags;
      const [p50, p90, p99] = [lags.percentile(50), lags.percentile(90), lags.percentile(99)];
      Object.assign(summary, { min, max, mean, stddev, p50, p90, p99 });
      lags.reset();
    }
    return presentLagSeconds();
  });
  const recorded = (name: keyof typeof summary, what: string): void =>
    gauge(`${PREFIX}_${name}_seconds`, what, () => summary[name] / NS_PER_SECOND);
  recorded("min", "The minimum recorded event loop delay.");
  recorded("max", "The maximum recorded event loop delay.");
  recorded("mean", "The mean of the recorded event loop delays.");
  recorded("stddev", "The standard deviation of the recorded event loop delays.");
  recorded("p50", "The 50th percentile of the recorded event loop delays.");
  recorded("p90", "The 90th percentile of the recorded event loop delays.");
  recorded("p99", "The 99th percentile of the recorded event loop delays.");
}

/** Calls `seen` again and again with the milliseconds by which it is late. */
function look(seen: (lagMs: number) => void, intervalMs = LOOK_MS.idle): void {
  const startMs = performance.now();
  const idleMs = performance.nodeTiming.idleTime;
  // Wakes together with the node's intervals. Timers fire up to a millisecond early.
  const dueMs = nextMultiple(startMs + 1, intervalMs, PHASE_MS);
  const looked = (): void => {
    const nowMs = performance.now();
    seen(nowMs - dueMs);
    const utilization = 1 - (performance.nodeTiming.idleTime - idleMs) / (nowMs - startMs);
    if (utilization > UTILIZATION_MIN.busy) look(seen, LOOK_MS.busy);
    else look(seen, utilization > UTILIZATION_MIN.working ? LOOK_MS.working : LOOK_MS.idle);
  };
  setTimeout(looked, Math.ceil(dueMs - startMs)).unref();
}

function presentLagSeconds(): Promise<number> {
  const startMs = performance.now();
  return new Promise((resolve) => {
    setImmediate(() => resolve((performance.now() - startMs) / 1_000));
  });
}
