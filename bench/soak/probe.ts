/**
 * Preloaded into a node with `--import probe.js?directory=D`. Twice a second, it appends a `Sample` to `D/<process id>`
 * as a line of JSON. The node's own event-loop delay metric samples too rarely to catch the longest pause. Linux only.
 */
import { createWriteStream, openSync, readSync } from "node:fs";
import { join } from "node:path";
import { PerformanceObserver } from "node:perf_hooks";
import { isMainThread } from "node:worker_threads";
import { NO_PAUSE, PAUSE_MS_MAX, SAMPLE_MS, type Sample } from "./samples.js";

/**
 * Timer interval for detecting pauses. A pause is the time between two ticks, so it can be overstated by up to this
 * much but is never understated.
 */
const TICK_MS = 4;

if (isMainThread) watch(new URL(import.meta.url).searchParams.get("directory")!);

function watch(directory: string): void {
  const output = createWriteStream(join(directory, String(process.pid)));
  const schedstat = openSync("/proc/thread-self/schedstat", "r");
  const buffer = Buffer.alloc(128);
  const clocks = () => {
    const length = readSync(schedstat, buffer, 0, buffer.length, 0);
    const [running, waiting] = buffer.toString("latin1", 0, length).split(" ");
    return { ms: performance.now(), runningMs: Number(running) / 1e6, waitingMs: Number(waiting) / 1e6 };
  };
  const fresh = () => ({ pause: NO_PAUSE, longPauses: 0, ownPauseMs: 0, gcMs: 0 });
  let found = fresh();
  let last = clocks();
  let writtenMs = last.ms;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) found.gcMs = Math.max(found.gcMs, duration);
  }).observe({ entryTypes: ["gc"] });
  setInterval(() => {
    const now = clocks();
    const pause = {
      ms: now.ms - last.ms,
      runningMs: now.runningMs - last.runningMs,
      waitingMs: now.waitingMs - last.waitingMs,
    };
    last = now;
    if (pause.ms > found.pause.ms) found.pause = pause;
    if (pause.ms > PAUSE_MS_MAX) found.longPauses++;
    found.ownPauseMs = Math.max(found.ownPauseMs, pause.ms - pause.waitingMs);
    if (now.ms - writtenMs < SAMPLE_MS) return;
    const sample: Sample = {
      ...found,
      residentBytes: process.memoryUsage.rss(),
      peakBytes: process.resourceUsage().maxRSS * 1024,
    };
    output.write(`${JSON.stringify(sample)}\n`);
    found = fresh();
    writtenMs = now.ms;
  }, TICK_MS).unref();
}
