/** Aggregates the stats of many windows and computes ratios between two servers. */
import type { Window } from "../cluster/window.js";
import { latencyOf, type LoadResult } from "../load/load.js";
import { median, quantile } from "../load/quantile.js";

/** Stats over all windows, with none discarded. Percentiles are computed over all operations. */
export interface Summary {
  readonly operationsPerSecond: number;
  /** Server CPU time per operation. */
  readonly serverCpuMicroseconds: number;
  readonly clientCpuMicroseconds: number;
  readonly serverCores: number;
  readonly latencyMs: LoadResult["latencyMs"];
  readonly otherCores: number;
  readonly stolenCores: number;
}

/** The median and quartiles of the per-round ratios. */
export interface Ratio {
  readonly median: number;
  readonly low: number;
  readonly high: number;
}

export interface Comparison {
  readonly own: Summary;
  readonly other: Summary;
  /** `own` divided by `other`. */
  readonly ratios: Readonly<Record<"throughput" | "cpu" | "p50" | "p99", Ratio>>;
}

/** Compares two servers. Windows with the same index must come from the same round. */
export function compareWindows(own: readonly Window[], other: readonly Window[]): Comparison {
  const ratio = (statOf: (window: Window) => number): Ratio => {
    const ratios = own.map((window, round) => statOf(window) / statOf(other[round]!));
    return { median: median(ratios), low: quantile(ratios, 0.25), high: quantile(ratios, 0.75) };
  };
  return {
    own: summarize(own),
    other: summarize(other),
    ratios: {
      throughput: ratio((window) => window.operations / window.chargedMs),
      cpu: ratio((window) => window.serverCpuMicroseconds / window.operations),
      p50: ratio((window) => window.latencyMs.p50),
      p99: ratio((window) => window.latencyMs.p99),
    },
  };
}

export function ratioText({ median, low, high }: Ratio): string {
  return `${median.toFixed(2)} (${low.toFixed(2)}–${high.toFixed(2)})`;
}

function summarize(windows: readonly Window[]): Summary {
  const sum = (stat: Exclude<keyof Window, `latenc${string}` | "firstError">) =>
    windows.reduce((total, window) => total + window[stat], 0);
  return {
    operationsPerSecond: (sum("operations") / sum("chargedMs")) * 1000,
    serverCpuMicroseconds: sum("serverCpuMicroseconds") / sum("operations"),
    clientCpuMicroseconds: sum("cpuMicroseconds") / sum("operations"),
    serverCores: sum("serverCpuMicroseconds") / 1000 / sum("elapsedMs"),
    latencyMs: latencyOf(windows.flatMap((window) => window.latenciesMs)),
    otherCores: sum("otherCores") / windows.length,
    stolenCores: sum("stolenCores") / windows.length,
  };
}
