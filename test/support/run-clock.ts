/** Advances a manual clock while a test waits for background work. */
import { setImmediate } from "node:timers/promises";
import type { ManualClock } from "./manual-clock.js";

type Advancing = Pick<ManualClock, "nowMs" | "advance">;

const STEP_MS = 100;
const VIRTUAL_MS_MAX = 600_000;

/** Advances the clock until `condition` holds. Throws after ten minutes of virtual time. */
export async function runUntil(clock: Advancing, condition: () => boolean | Promise<boolean>): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < VIRTUAL_MS_MAX; elapsedMs += STEP_MS) {
    await setImmediate();
    if (await condition()) return;
    clock.advance(STEP_MS);
  }
  throw new Error(`still not true after ten virtual minutes: ${String(condition)}`);
}

/** Advances the clock until `work` settles, and settles like it. */
export async function runThrough<T>(clock: Advancing, work: Promise<T>): Promise<T> {
  let isSettled = false;
  const settle = (): boolean => (isSettled = true);
  void work.then(settle, settle);
  await runUntil(clock, () => isSettled);
  return await work;
}

export async function runFor(clock: Advancing, durationMs: number): Promise<void> {
  const endMs = clock.nowMs + durationMs;
  await runUntil(clock, () => clock.nowMs >= endMs);
}
