/**
 * Computes the time per function on a node's main thread from a V8 CPU profile. A profile consists of a call tree and
 * periodic samples of it.
 */

/** The measured interval, on the `process.hrtime` clock that CPU profiles also use. */
export interface Interval {
  readonly fromMicroseconds: number;
  readonly toMicroseconds: number;
}

/** The .cpuprofile fields that we use. Times are in microseconds. */
export interface CpuProfile {
  readonly startTime: number;
  readonly nodes: readonly {
    readonly id: number;
    readonly callFrame: CallFrame;
    readonly children?: readonly number[];
  }[];
  readonly samples: readonly number[];
  /** Time elapsed before each sample. */
  readonly timeDeltas: readonly number[];
}

export interface CallFrame {
  readonly functionName: string;
  readonly url: string;
  /** Line and column are zero-based. */
  readonly lineNumber: number;
  readonly columnNumber: number;
}

export interface FunctionTime {
  readonly frame: CallFrame;
  readonly selfMicroseconds: number;
  /** Includes callees. Recursive calls are counted once. */
  readonly totalMicroseconds: number;
}

/** Returns the time per function, unsorted, counting only the samples within `interval`. */
export function functionTimes(profile: CpuProfile, interval: Interval): FunctionTime[] {
  const selfByNode = selfTimes(profile, interval);
  const nodes = new Map(profile.nodes.map((node) => [node.id, node]));
  const times = new Map<string, { frame: CallFrame; selfMicroseconds: number; totalMicroseconds: number }>();
  /** Visits a subtree depth-first and returns its total time. `open` holds the functions already on the stack. */
  const visit = (id: number, open: ReadonlySet<string>): number => {
    const { callFrame: frame, children = [] } = nodes.get(id)!;
    const key = `${frame.functionName}|${frame.url}|${frame.lineNumber}|${frame.columnNumber}`;
    const below = open.has(key) ? open : new Set([...open, key]);
    const self = selfByNode.get(id) ?? 0;
    const total = children.reduce((sum, child) => sum + visit(child, below), self);
    if (total > 0) {
      let time = times.get(key);
      if (!time) times.set(key, (time = { frame, selfMicroseconds: 0, totalMicroseconds: 0 }));
      time.selfMicroseconds += self;
      if (!open.has(key)) time.totalMicroseconds += total;
    }
    return total;
  };
  visit(profile.nodes[0]!.id, new Set());
  return [...times.values()];
}

function selfTimes(profile: CpuProfile, { fromMicroseconds, toMicroseconds }: Interval): Map<number, number> {
  const self = new Map<number, number>();
  let at = profile.startTime;
  profile.samples.forEach((id, i) => {
    at += profile.timeDeltas[i]!;
    if (at < fromMicroseconds || at > toMicroseconds) return;
    // Attribute the time until the next sample to this sample's node.
    self.set(id, (self.get(id) ?? 0) + Math.max(0, profile.timeDeltas[i + 1] ?? 0));
  });
  return self;
}
