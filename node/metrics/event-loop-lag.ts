/**
 * Event-loop lag metrics, under prom-client's names. prom-client's own sampler wakes the process 100 times a second,
 * which accounts for most of an idle node's CPU use. This sampler adapts its rate to how busy the process is. A pause
 * may be under-reported by up to one sampling interval.
 */
import { createHistogram, performance, PerformanceObserver, type PerformanceEntry } from "node:perf_hooks";
import { setImmediate as turnEnd } from "node:timers/promises";
import type { Registry } from "prom-client";
import { nextMultiple } from "../../core/async/intervals.js";
import { PHASE_MS } from "../../core/system.js";
import { metricsOf } from "./collectors.js";
import type { LagSample } from "./long-turns.js";

const POLL_MS = { idle: 250, working: 100, busy: 20 };
/** Event-loop utilization thresholds for switching to the shorter intervals in `POLL_MS`. */
const UTILIZATION_MIN = { working: 0.03, busy: 0.3 };
/** The latest garbage collections that are kept to explain a long turn. */
const COLLECTIONS_MAX = 64;
const PREFIX = "nodejs_eventloop_lag";
const NS_PER_MS = 1e6;
const NS_PER_SECOND = 1e9;

/**
 * Replaces prom-client's metrics of the same names. Sampling runs until the process exits, but does not keep it alive.
 */
export function registerEventLoopLag(registry: Registry, onSample?: (sample: LagSample) => void): void {
  const lags = createHistogram();
  const sampleOf = sampler();
  poll((lagMs) => {
    lags.record(Math.max(1, Math.round(lagMs * NS_PER_MS)));
    onSample?.(sampleOf(lagMs));
  });
  // Statistics since the previous scrape, updated when the first gauge is read.
  const summary = { min: 0, max: 0, mean: 0, stddev: 0, p50: 0, p90: 0, p99: 0 };
  const gauge = (name: string, help: string, read: () => number | Promise<number>): void => {
    registry.removeSingleMetric(name);
    metricsOf(registry, "gauge")(name, help, read);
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

/** Returns a function that describes the time since it was last called. */
function sampler(): (lagMs: number) => LagSample {
  let collections: PerformanceEntry[] = [];
  const observer = new PerformanceObserver((list) => {
    collections = [...collections, ...list.getEntries()].slice(-COLLECTIONS_MAX);
  });
  observer.observe({ type: "gc" });
  const read = () => {
    const { user, system } = process.cpuUsage();
    return { atMs: performance.now(), cpuMs: (user + system) / 1_000 };
  };
  let last = read();
  return (lagMs) => {
    const [before, after] = [last, (last = read())];
    const gcMs = async (): Promise<number> => {
      await turnEnd();
      return [...collections, ...observer.takeRecords()]
        .filter(({ startTime }) => startTime >= before.atMs && startTime < after.atMs)
        .reduce((sum, { duration }) => sum + duration, 0);
    };
    return { atMs: after.atMs, lagMs, cpuMs: after.cpuMs - before.cpuMs, gcMs };
  };
}

/** Runs a repeating timer and calls `seen` with how late it fired, in milliseconds. */
function poll(seen: (lagMs: number) => void, intervalMs = POLL_MS.idle): void {
  const startMs = performance.now();
  const idleMs = performance.nodeTiming.idleTime;
  // Align with the node's other timers, so that they share wakeups. Add 1 ms because a timer can fire that much early.
  const dueMs = nextMultiple(startMs + 1, intervalMs, PHASE_MS);
  const onTimer = (): void => {
    const nowMs = performance.now();
    seen(nowMs - dueMs);
    const utilization = 1 - (performance.nodeTiming.idleTime - idleMs) / (nowMs - startMs);
    if (utilization > UTILIZATION_MIN.busy) poll(seen, POLL_MS.busy);
    else poll(seen, utilization > UTILIZATION_MIN.working ? POLL_MS.working : POLL_MS.idle);
  };
  setTimeout(onTimer, Math.ceil(dueMs - startMs)).unref();
}

function presentLagSeconds(): Promise<number> {
  const startMs = performance.now();
  return new Promise((resolve) => {
    setImmediate(() => resolve((performance.now() - startMs) / 1_000));
  });
}
