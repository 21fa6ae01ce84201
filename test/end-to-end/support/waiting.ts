/**
 * Helpers for waiting on conditions, however slow the machine is. The deadline only determines how soon a failure is
 * reported.
 */
import { setTimeout as delay } from "node:timers/promises";

/** Far longer than any step takes, even on a machine that is running ten times slower than usual. */
export const WAIT_MS = 180_000;
const POLL_MS = 50;

/** The options of a CoveyClient that only makes load. It retries until the deadline, also if a starved node throttles it. */
export const PATIENT_CLIENT = {
  requestTimeoutMs: WAIT_MS,
  retryPolicy: { attemptsMax: 10_000, delayMsMin: 20, delayMsMax: 1_000 },
};

/** Polls until `isSo` returns true. Rejects on timeout, naming `what`, or if `isSo` rejects. */
export async function until(
  what: string,
  isSo: () => boolean | Promise<boolean>,
  waitMs = WAIT_MS,
): Promise<void> {
  const deadlineMs = performance.now() + waitMs;
  while (!(await isSo())) {
    if (performance.now() > deadlineMs) throw new Error(`not so after ${waitMs} ms: ${what}`);
    await delay(POLL_MS);
  }
}

/** Repeats an expensive check every second until it passes. Rejects with its last error on timeout. */
export async function eventually<T>(check: () => Promise<T>): Promise<T> {
  for (const deadlineMs = performance.now() + WAIT_MS; ; await delay(1_000)) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
    }
  }
}
