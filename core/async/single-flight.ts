/** Three ways for callers to share a run of the same work. They differ in how old the result can be. */
import type { Clock } from "../clock.js";

export interface SingleFlight<T> {
  (): Promise<T>;
  /** The run in progress, which a `stop` can await. Do not set it. */
  running?: Promise<T> | undefined;
}

/** Returns a function that starts `work`, or joins the run in progress. That run may have begun before the call. */
export function singleFlight<T>(work: () => Promise<T>): SingleFlight<T> {
  const run: SingleFlight<T> = () => (run.running ??= work().finally(() => (run.running = undefined)));
  return run;
}

/**
 * Returns a function that settles like a run of `work` which began after the call. Only one run is under way at a time,
 * and all calls that arrive meanwhile share the next.
 */
export function sharedRuns<T>(work: () => Promise<T>): () => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  let next: Promise<T> | undefined;
  const begin = (): Promise<T> => {
    next = undefined;
    return work();
  };
  return () => {
    next ??= last.then(begin, begin);
    last = next;
    return next;
  };
}

/** Like `singleFlight`, but callers also share a successful result for `freshMs(result)` after its run. */
export function sharedResult<T>(
  clock: Pick<Clock, "monotonicMs">,
  work: () => Promise<T>,
  freshMs: (result: T) => number,
): () => Promise<T> {
  let result: T;
  let staleAtMs = -Infinity;
  const run = singleFlight(async () => {
    result = await work();
    staleAtMs = clock.monotonicMs() + freshMs(result);
    return result;
  });
  return () => (clock.monotonicMs() < staleAtMs ? Promise.resolve(result) : run());
}
