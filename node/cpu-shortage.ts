/** Measures the time in which this node had work, but its machine gave it no core. Only Linux reports that. */
import type { Clock } from "../core/clock.js";
import { groupsOf, kernelText } from "./machine-size.js";

/** Unit of the CPU times in /proc. It is the same on all systems that Node.js supports. */
export const TICK_MS = 10;
const WINDOW_MS = 10_000;

/**
 * `waiting`: the main thread was ready to run. `throttled`: a control group had used up its quota, which also makes the
 * thread wait. `stolen`: the hypervisor ran something else on the average core.
 */
export type CpuShortage = Record<"waiting" | "throttled" | "stolen", number>;

/** Returns totals in milliseconds. Never waits for a disk. */
export function cpuShortageMs(read = kernelText): CpuShortage {
  const [, waitedNs = 0] = read(`/proc/self/task/${process.pid}/schedstat`).split(" ");
  const statOf = (group: string, name: string): number =>
    Number(new RegExp(`^${name} (\\d+)$`, "m").exec(read(`${group}/cpu.stat`))?.[1] ?? 0);
  const throttled = [
    ...groupsOf("", read).map((group) => statOf(group, "throttled_usec") / 1e3),
    ...groupsOf("cpu", read).map((group) => statOf(group, "throttled_time") / 1e6),
  ];
  const cores = read("/proc/stat").match(/^cpu\d+ .*/gm) ?? [];
  const stolenTicks = cores.reduce((sum, line) => sum + Number(line.split(" ")[8]), 0);
  return {
    waiting: Number(waitedNs) / 1e6,
    throttled: throttled.reduce((sum, ms) => sum + ms, 0),
    stolen: (stolenTicks * TICK_MS) / Math.max(1, cores.length),
  };
}

/** Returns a function that gives each cause's share of the time, from 0 to 1, over the last whole window between its calls. */
export function recentCpuShortage(
  clock: Pick<Clock, "monotonicMs">,
  totalsMs: () => CpuShortage = cpuShortageMs,
): () => CpuShortage {
  let last = { atMs: clock.monotonicMs(), totals: totalsMs() };
  let shares = { waiting: 0, throttled: 0, stolen: 0 };
  return () => {
    const atMs = clock.monotonicMs();
    if (atMs - last.atMs < WINDOW_MS) return shares;
    const totals = totalsMs();
    // The kernel adds up the throttling of all cores, and a process can be moved to a group with a smaller total.
    const share = (cause: keyof CpuShortage): number =>
      Math.min(
        1,
        Math.max(0, Math.round((100 * (totals[cause] - last.totals[cause])) / (atMs - last.atMs)) / 100),
      );
    shares = { waiting: share("waiting"), throttled: share("throttled"), stolen: share("stolen") };
    last = { atMs, totals };
    return shares;
  };
}
