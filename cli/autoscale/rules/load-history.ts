/**
 * How busy the cluster was since its members last changed. Two windows keep it from flapping: a short one, over which load is
 * averaged before a node is added, and a long one, in which no such average may have been high before a node is removed. What was
 * measured with other members does not count, so every change is followed by a pause as long as the window.
 */

/** What one node has used since it started; see node/composition/node-load.ts. */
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
  /** Mean of all nodes: 1 when none has CPU time left. */
  readonly cpu: number;
  /** Of the fullest disk. */
  readonly disk: number;
}

export interface Load {
  /** Mean over the short window; undefined until that is full. */
  readonly cpu: number | undefined;
  /** The highest such mean in the long window; undefined until that is full. */
  readonly cpuPeak: number | undefined;
  /** Undefined until the long window is full: disks shrink and grow for a while after partitions have moved. */
  readonly disk: number | undefined;
}

export interface Windows {
  readonly upAfterMs: number;
  readonly downAfterMs: number;
}

/** A node that throttles more of its requests than this has no room left, whatever its CPU does. */
const THROTTLED_SHARE_MAX = 0.01;

/** Between two readings; undefined when the node was started in between, or no time has passed. */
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
  /** Names the members that the samples are of. */
  #members = "";
  #sinceMs = 0;
  /** Of the long window, oldest first; each with the mean over the short window that ended then, if that was full. */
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

  /** What was measured before says nothing about what comes. */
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
