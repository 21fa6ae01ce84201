import type { Clock } from "../clock.js";

/**
 * Starts a timer and then `work`. Settles like `work`, or resolves to undefined after `timeoutMs`. The work is not
 * canceled, and its later result or error is ignored.
 */
export function within<T>(
  clock: Pick<Clock, "after">,
  timeoutMs: number,
  work: () => Promise<T>,
): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(timeoutMs, () => resolve(undefined));
    work().then(resolve, reject).finally(cancel);
  });
}
