import type { Clock } from "../clock.js";

/**
 * Returns a function that runs `compute` for many callers at once. Callers share a run while it lasts, and then for
 * `freshMs(result)`, so the cost of a poll does not grow with the number of open consoles.
 */
export function sharedResult<Result>(
  clock: Pick<Clock, "monotonicMs">,
  compute: () => Promise<Result>,
  freshMs: (result: Result) => number,
): () => Promise<Result> {
  let result: Promise<Result>;
  let staleAtMs = -Infinity;
  const run = async (): Promise<Result> => {
    let keepMs = 0;
    staleAtMs = Infinity;
    try {
      const value = await compute();
      keepMs = freshMs(value);
      return value;
    } finally {
      staleAtMs = clock.monotonicMs() + keepMs;
    }
  };
  return () => (clock.monotonicMs() < staleAtMs ? result : (result = run()));
}
