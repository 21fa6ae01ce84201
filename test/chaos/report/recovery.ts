/** Computes how long each fault made clients wait. */
import type { RunResult, InjectedFault } from "../run.js";

export interface Recovery {
  readonly fault: InjectedFault;
  /** The fault's position in the run, starting at 1. */
  readonly number: number;
  /**
   * The longest time that a write spent retrying, or 0 if no write was slow. If the fault left a partition without a
   * majority, the time is measured from the start of healing.
   */
  readonly waitedMs: number;
  /** Time from the start of healing until every node was ready. */
  readonly readyMs: number;
  /** Topology changes that overlapped the fault. */
  readonly changes: readonly string[];
}

export function recoveriesOf({
  faults,
  topologySteps,
  load: { slowWrites },
  toMs,
}: Pick<RunResult, "faults" | "topologySteps" | "toMs"> & {
  readonly load: Pick<RunResult["load"], "slowWrites">;
}): Recovery[] {
  return faults.map((fault, i) => {
    const { isSurvivable, fromMs, heldUntilMs, readyAtMs } = fault;
    const startMs = isSurvivable ? fromMs : heldUntilMs;
    const nextMs = faults[i + 1]?.fromMs ?? toMs;
    const waitedMs = slowWrites
      .filter(({ calledMs, doneMs }) => calledMs < nextMs && doneMs > startMs)
      // Any wait after the next fault starts is attributed to that fault.
      .map(({ calledMs, doneMs }) => Math.min(doneMs, nextMs) - Math.max(calledMs, startMs));
    return {
      ...{ fault, number: i + 1 },
      waitedMs: Math.max(0, ...waitedMs),
      readyMs: readyAtMs - heldUntilMs,
      changes: topologySteps
        .filter((step) => step.fromMs < heldUntilMs && step.toMs > fromMs)
        .map(({ name }) => name),
    };
  });
}

export interface Kind {
  readonly name: string;
  readonly numbers: readonly number[];
  readonly waitedMs: number;
  readonly readyMs: number;
  readonly changes: readonly string[];
}

/** Returns the worst case for each kind of fault, in order of first occurrence. */
export function kindsOf(recoveries: readonly Recovery[]): Kind[] {
  const names = [...new Set(recoveries.map(({ fault }) => fault.nemesis))];
  return names.map((name) => {
    const own = recoveries.filter(({ fault }) => fault.nemesis === name);
    return {
      name,
      numbers: own.map(({ number }) => number),
      waitedMs: Math.max(...own.map(({ waitedMs }) => waitedMs)),
      readyMs: Math.max(...own.map(({ readyMs }) => readyMs)),
      changes: [...new Set(own.flatMap(({ changes }) => changes))],
    };
  });
}
