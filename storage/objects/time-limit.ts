import { ObjectStoreError } from "../../core/object-store.js";

/** The time that one request to a store may take. */
export const TIMEOUT_MS = 60_000;

/**
 * Settles like `work`, but stops waiting for it after `TIMEOUT_MS` or when `signal` is aborted. It then calls
 * `onGiveUp`, and rejects with an ObjectStoreError which says that `what` did not respond.
 */
export function withTimeLimit<T>(
  work: Promise<T>,
  what: string,
  signal: AbortSignal,
  onGiveUp?: () => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", giveUp);
    };
    const giveUp = (): void => {
      end();
      onGiveUp?.();
      reject(new ObjectStoreError("unreachable", `${what} did not respond in time`));
    };
    const timer = setTimeout(giveUp, TIMEOUT_MS);
    signal.addEventListener("abort", giveUp);
    work.finally(end).then(resolve, reject);
    if (signal.aborted) giveUp();
  });
}
