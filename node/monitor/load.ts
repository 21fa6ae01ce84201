/** Turns readings of the nodes' totals into rates and percentiles. */
import type { RouteOutput } from "../admin/api/routes.js";
import { percentileMs } from "../metrics/latency-histogram.js";
import type { Reading } from "./poll-requests.js";

export type Load = RouteOutput<"nodes">["total"];

/** Two readings of one node. Without `before`, or if the node restarted in between, the interval begins at its start. */
export interface Interval<Totals = Reading> {
  readonly before: Totals | undefined;
  readonly after: Totals;
}

/** The part of a reading that a node makes without its monitor. */
export type OwnReading = Omit<Reading, "accesses" | "partitionsPerRow" | "historyMs">;

/**
 * Returns the load of one or more nodes. Each node's rates come from its own clock. The percentiles come from the sum
 * of the histograms, because percentiles cannot be averaged.
 */
export function loadOf(intervals: readonly Interval[]): Load {
  const sum = (of: (interval: Interval) => number): number =>
    intervals.reduce((total, interval) => total + of(interval), 0);
  const rate = (of: (reading: Reading) => number): number => rounded(sum((one) => rateOf(one, of)));
  const latencies = sumRates(intervals, ({ latencies }) => latencies);
  const [p50Ms, p99Ms] = [0.5, 0.99].map((share) => percentileMs(latencies, share));
  return {
    requestsPerSecond: rounded(latencies.reduce((total, one) => total + one, 0)),
    errorsPerSecond: rate(({ errors }) => errors),
    clientErrorsPerSecond: rate(({ clientErrors }) => clientErrors),
    throttlesPerSecond: rate(({ throttles }) => throttles),
    overCapacityPerSecond: rate(({ overCapacity }) => overCapacity),
    p50Ms: p50Ms && rounded(p50Ms),
    p99Ms: p99Ms && rounded(p99Ms),
    cpu: rounded(sum(cpuOf) / Math.max(1, intervals.length)),
    memoryBytes: sum(({ after }) => after.memoryBytes),
    diskBytesUsed: sum(({ after }) => after.diskBytesUsed),
  };
}

/** Returns the reads and writes per second in each row of the heat map. */
export function heatOf(intervals: readonly Interval[]): number[] {
  return sumRates(intervals, ({ accesses }) => accesses).map(rounded);
}

/** Keeps three decimals, which makes responses much shorter. */
export function rounded(value: number): number {
  return Math.round(value * 1_000) / 1_000;
}

/** Returns the share that the node has used of its cores or of its main thread, whichever is more. */
export function cpuOf(interval: Interval<OwnReading>): number {
  const process = rateOf(interval, ({ cpuMs }) => cpuMs) / interval.after.details.cpuCores;
  return Math.min(
    1,
    Math.max(
      process,
      rateOf(interval, ({ mainThreadMs }) => mainThreadMs),
    ) / 1_000,
  );
}

function sumRates(intervals: readonly Interval[], of: (reading: Reading) => readonly number[]): number[] {
  const sums: number[] = [];
  for (const interval of intervals)
    for (const i of of(interval.after).keys())
      sums[i] = (sums[i] ?? 0) + rateOf(interval, (reading) => of(reading)[i] ?? 0);
  return sums;
}

/** Returns how much a total grew per second. */
function rateOf<Totals extends OwnReading>(
  { before, after }: Interval<Totals>,
  of: (reading: Totals) => number,
): number {
  const growth = (total: typeof of): number => total(after) - (before?.run === after.run ? total(before) : 0);
  const elapsedMs = growth(({ uptimeMs }) => uptimeMs);
  return elapsedMs > 0 ? (Math.max(0, growth(of)) * 1_000) / elapsedMs : 0;
}
