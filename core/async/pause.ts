import type { Clock } from "../clock.js";

/** Resolves after `durationMs`, or as soon as `signal` is aborted. */
export function pause(
  clock: Pick<Clock, "after">,
  durationMs: number,
  signal?: AbortSignal | undefined,
): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      cancel();
      signal?.removeEventListener("abort", finish);
      resolve();
    };
    const cancel = clock.after(durationMs, finish);
    if (signal?.aborted === true) finish();
    else signal?.addEventListener("abort", finish);
  });
}
