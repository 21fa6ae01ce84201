/**
 * Makes principals run out of time (S23). A simulated step takes none, so without this no request would ever wait for the
 * scheduler, and no write would pass another in a leader's queue.
 */
import type { Clock } from "../../../core/clock.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { ANONYMOUS, Scheduler } from "../../../core/scheduler.js";

/** Those that simulated clients may use. Requests without one are the node's own. */
export const PRINCIPALS = [ANONYMOUS, "other"] as const;
const EVERY_MS = 100;
/** Costly clients then pause for up to 30 ms, or three times as long as this while another client sends requests. */
const STEP_MS_MAX = 80;

/** Returns a simulated node's scheduler. With `random`, it is regularly charged for a long step. */
export function schedulerOf(clock: Clock, random: Random | undefined): Scheduler {
  const scheduler = new Scheduler(clock);
  if (random === undefined) return scheduler;
  const slices = [scheduler.own, ...PRINCIPALS.map((name) => scheduler.sliceOf(name))];
  clock.every(EVERY_MS, () =>
    slices[nextInteger(random, slices.length)]!.spend(nextBetween(random, 0, STEP_MS_MAX)),
  );
  return scheduler;
}
