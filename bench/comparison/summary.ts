/** Aggregates the stats of many windows, computes ratios between servers, and formats them. */
import type { Traffic } from "../cluster/traffic.js";
import type { Window } from "../cluster/window.js";
import { latencyOf } from "../load/load.js";
import { median, quantile } from "../load/quantile.js";
import { loadName, type Load } from "../options.js";
import { tableLines, TRAFFIC_HEADINGS, trafficCells } from "../report.js";
import type { WarmUp } from "./warm-up.js";

/** A value, with the quartiles of the rounds. */
export interface Spread {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

interface Stats {
  /** Operations per second. */
  readonly throughput: Spread;
  /** The server's CPU microseconds per operation, if they are known. */
  readonly cpu?: Spread;
  /** In milliseconds. */
  readonly p50: Spread;
  readonly p99: Spread;
}

/** Values cover all operations of all windows, so one slow round can put a value outside its quartiles. */
interface Summary extends Stats {
  /** The first server's stats divided by this one's. Values are medians of the rounds. */
  readonly ratios?: Stats;
  readonly clientCpuMicroseconds: number;
  readonly otherCores: number;
  readonly stolenCores: number;
}

export interface ServerResult extends Summary {
  readonly name: string;
  readonly warmUp: WarmUp;
  /** Per operation. Only Covey reports it. */
  readonly traffic?: Traffic;
}

export interface Result extends Load {
  readonly rounds: number;
  /** This build comes first. */
  readonly servers: readonly ServerResult[];
}

type Stat = (windows: readonly Window[]) => number;

/** `windows` is indexed by server and then by round. */
export function summarize(windows: readonly (readonly Window[])[]): Summary[] {
  return windows.map((own, server) => {
    const hasCpu = sum(own, "serverCpuMicroseconds") > 0;
    const total = (stat: Stat) => ({ ...spreadOf(own.map((window) => stat([window]))), value: stat(own) });
    const ratio = (stat: Stat) => spreadOf(own.map((window, i) => stat([windows[0]![i]!]) / stat([window])));
    return {
      ...statsOf(total, hasCpu),
      ...(server > 0 && { ratios: statsOf(ratio, hasCpu) }),
      clientCpuMicroseconds: sum(own, "cpuMicroseconds") / sum(own, "operations"),
      otherCores: sum(own, "otherCores") / own.length,
      stolenCores: sum(own, "stolenCores") / own.length,
    };
  });
}

/** Formats a title and a table with one row per server, and one of ratios for each but the first. The counts follow. */
export function resultText(result: Result, nodes: number): string {
  const rows = result.servers.flatMap((server) => {
    const { name, throughput, cpu, p50, p99, ratios, warmUp } = server;
    const row = [
      name,
      ...[spreadText(throughput), spreadText(cpu), spreadText(p50, 2), spreadText(p99, 2)],
      ...[server.clientCpuMicroseconds, server.otherCores, server.stolenCores].map((n) => n.toFixed(2)),
      `${warmUp.seconds.toFixed()} s${warmUp.isSettled ? "" : ", NOT SETTLED"}`,
    ];
    if (ratios === undefined) return [row];
    const cells = [ratios.throughput, ratios.cpu, ratios.p50, ratios.p99].map((one) => spreadText(one, 2));
    return [row, ["  ratio", ...cells, "", "", "", ""]];
  });
  const headings = [
    "",
    "ops/s",
    "CPU µs/op",
    "p50 ms",
    "p99 ms",
    "client µs/op",
    "other cores",
    "steal",
    "warm-up",
  ];
  const title = `${loadName(result)}, ${nodes} node${nodes === 1 ? "" : "s"}, ${result.protocol}`;
  const counts = result.servers.flatMap(({ name, traffic }) =>
    traffic ? [[name, ...trafficCells(traffic)]] : [],
  );
  const countLines = counts.length === 0 ? [] : tableLines([["", ...TRAFFIC_HEADINGS], ...counts], 1);
  return ["", title, ...tableLines([headings, ...rows], 1), ...countLines].join("\n");
}

export function spreadText(spread: Spread | undefined, digits = 0): string {
  if (spread === undefined) return "unknown";
  const [value, low, high] = [spread.value, spread.low, spread.high].map((n) => numberText(n, digits));
  return `${value} (${low}–${high})`;
}

export function numberText(value: number, digits = 0): string {
  if (!Number.isFinite(value)) return "unknown";
  return value.toLocaleString("en-US", { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

function statsOf(spread: (stat: Stat) => Spread, hasCpu: boolean): Stats {
  const latency = (windows: readonly Window[]) => latencyOf(windows.flatMap((window) => window.latenciesMs));
  return {
    throughput: spread((windows) => (sum(windows, "operations") / sum(windows, "chargedMs")) * 1000),
    ...(hasCpu && {
      cpu: spread((windows) => sum(windows, "serverCpuMicroseconds") / sum(windows, "operations")),
    }),
    p50: spread((windows) => latency(windows).p50),
    p99: spread((windows) => latency(windows).p99),
  };
}

function spreadOf(rounds: readonly number[]): Spread {
  return { value: median(rounds), low: quantile(rounds, 0.25), high: quantile(rounds, 0.75) };
}

function sum(
  windows: readonly Window[],
  stat: Exclude<keyof Window, `latenc${string}` | "firstError">,
): number {
  return windows.reduce((total, window) => total + window[stat], 0);
}
