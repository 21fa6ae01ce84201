/**
 * A latency histogram that records a value in tens of nanoseconds, using a few comparisons and two additions on
 * preallocated arrays. prom-client's histogram hashes its labels on every observation, which measurably slows down
 * requests.
 */
import type { Sample } from "./collectors.js";

/** Bucket upper bounds in seconds, ranging from a cache hit to a timeout, with about three per decade. */
export const LATENCY_BOUNDS_SECONDS: readonly number[] = [
  0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
];

export class LatencyHistogram {
  readonly #boundsMs: Float64Array;
  /** Non-cumulative count per bucket. The last bucket has no upper bound. */
  readonly #counts: Float64Array;
  #sumMs = 0;

  constructor(boundsSeconds: readonly number[] = LATENCY_BOUNDS_SECONDS) {
    this.#boundsMs = Float64Array.from(boundsSeconds, (seconds) => seconds * 1000);
    this.#counts = new Float64Array(boundsSeconds.length + 1);
  }

  observeMs(durationMs: number): void {
    const boundsMs = this.#boundsMs;
    let bucket = 0;
    while (bucket < boundsMs.length && durationMs > boundsMs[bucket]!) bucket++;
    this.#counts[bucket]!++;
    this.#sumMs += durationMs;
  }

  /** The count of each bucket, not cumulative. */
  get counts(): Iterable<number> {
    return this.#counts;
  }

  get count(): number {
    return this.#counts.reduce((sum, count) => sum + count, 0);
  }

  /** Returns the samples for the Prometheus text format, or none if nothing has been observed. */
  samples(name: string, labels: Sample["labels"]): Sample[] {
    let total = 0;
    const buckets = Array.from(this.#counts, (count, i) => ({
      metricName: `${name}_bucket`,
      labels: { ...labels, le: i < this.#boundsMs.length ? this.#boundsMs[i]! / 1000 : "+Inf" },
      value: (total += count),
    }));
    if (total === 0) return [];
    return [
      ...buckets,
      { metricName: `${name}_sum`, labels, value: this.#sumMs / 1000 },
      { metricName: `${name}_count`, labels, value: total },
    ];
  }
}

/**
 * Estimates a percentile from the counts of the default buckets, as Prometheus does: it interpolates within a bucket,
 * and returns the highest bound for the last one. `share` is 0.99 for p99. Returns undefined if all counts are 0.
 */
export function percentileMs(counts: readonly number[], share: number): number | undefined {
  let rank = share * counts.reduce((sum, count) => sum + count, 0);
  if (rank === 0) return undefined;
  for (const [bucket, high] of LATENCY_BOUNDS_SECONDS.entries()) {
    const count = counts[bucket] ?? 0;
    const low = LATENCY_BOUNDS_SECONDS[bucket - 1] ?? 0;
    if (rank <= count) return (low + ((high - low) * rank) / count) * 1000;
    rank -= count;
  }
  return LATENCY_BOUNDS_SECONDS.at(-1)! * 1000;
}
