/**
 * Tracks cluster load since the last membership change. Two windows prevent flapping: a node is added when the average
 * over the short window is high, and removed only if that average stayed low throughout the long window. Samples are
 * discarded when the membership changes, so scaling pauses until a window has filled again.
 */

/** A node's cumulative usage since it started. See `node/composition/node-load.ts`. */
export interface NodeUsage {
  readonly uptimeMs: number;
  readonly cpuMs: number;
  readonly cpuCores: number;
  readonly mainThreadMs: number;
  readonly requests: number;
  readonly requestsThrottled: number;
}

export interface Sample {
  readonly atMs: number;
  /** Mean CPU utilization across nodes, from 0 to 1. */
  readonly cpu: number;
  /** Utilization of the fullest disk. */
  readonly disk: number;
}

export interface Load {
  /** Mean over the short window. Undefined until that window is full. */
  readonly cpu: number | undefined;
  /** The highest short-window mean in the long window. Undefined until the long window is full. */
  readonly cpuPeak: number | undefined;
  /** Undefined until the long window is full, because disk usage fluctuates for a while after partitions move. */
  readonly disk: number | undefined;
}

export interface Windows {
  readonly upAfterMs: number;
  readonly downAfterMs: number;
}

/** A node that throttles more than this fraction of its requests counts as saturated, regardless of CPU usage. */
const THROTTLED_SHARE_MAX = 0.01;

/**
 * Returns the CPU utilization between two readings, or undefined if the node restarted in between or no time has
 * passed.
 */
export function cpuShareOf(before: NodeUsage, after: NodeUsage): number | undefined {
  const elapsedMs = after.uptimeMs - before.uptimeMs;
  if (elapsedMs <= 0 || after.cpuMs < before.cpuMs) return undefined;
  const requests = after.requests - before.requests;
  const throttled = after.requestsThrottled - before.requestsThrottled;
  if (throttled > requests * THROTTLED_SHARE_MAX) return 1;
  const process = (after.cpuMs - before.cpuMs) / (elapsedMs * after.cpuCores);
  const mainThread = (after.mainThreadMs - before.mainThreadMs) / elapsedMs;
  return Math.min(1, Math.max(process, mainThread));
}

export class LoadHistory {
  readonly #windows: Windows;
  /** Identifies the set of members that the samples cover. */
  #members = "";
  #sinceMs = 0;
  /**
   * Samples in the long window, oldest first. `mean` is the average over the short window ending at that sample, or
   * undefined if that window was not full yet.
   */
  #samples: (Sample & { readonly mean: number | undefined })[] = [];

  constructor(windows: Windows) {
    this.#windows = windows;
  }

  add(sample: Sample, members: string): void {
    const { upAfterMs, downAfterMs } = this.#windows;
    const last = this.#samples.at(-1);
    const isGap = last !== undefined && sample.atMs - last.atMs > upAfterMs;
    if (last === undefined || isGap || members !== this.#members) {
      this.#members = members;
      this.#samples = [];
      this.#sinceMs = sample.atMs;
    }
    const recent = this.#samples.filter(({ atMs }) => atMs > sample.atMs - upAfterMs);
    const sum = recent.reduce((total, { cpu }) => total + cpu, sample.cpu);
    const isFull = sample.atMs - this.#sinceMs >= upAfterMs;
    this.#samples = this.#samples.filter(({ atMs }) => atMs > sample.atMs - downAfterMs);
    this.#samples.push({ ...sample, mean: isFull ? sum / (recent.length + 1) : undefined });
  }

  /** Discards all samples. Call this when past load no longer predicts future load. */
  clear(): void {
    this.#samples = [];
  }

  load(): Load {
    const last = this.#samples.at(-1);
    const isFull = last !== undefined && last.atMs - this.#sinceMs >= this.#windows.downAfterMs;
    const means = this.#samples.flatMap(({ mean }) => (mean === undefined ? [] : [mean]));
    return {
      cpu: last?.mean,
      cpuPeak: isFull ? Math.max(...means) : undefined,
      disk: isFull ? last.disk : undefined,
    };
  }
}
