/**
 * Spreads expensive work over event-loop turns, so that heartbeats and other requests are not starved. This affects
 * only when the work runs, never its result.
 */
import type { Clock } from "../core/clock.js";

/** Time budget per turn, in milliseconds. Remaining work waits for the next turn. */
export const TIME_SLICE_MS = 20;

export class TimeSlice {
  readonly #clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  #usedMs = 0;
  /** Resolves when the time budget is reset at the end of the turn. Undefined while no time has been used. */
  #renewed: Promise<void> | undefined;

  constructor(clock: Pick<Clock, "monotonicMs" | "atTurnEnd">) {
    this.#clock = clock;
  }

  get isUsedUp(): boolean {
    return this.#usedMs >= TIME_SLICE_MS;
  }

  /** Resolves when the time budget is reset. Other waiters may use it up again before the caller runs. */
  nextTurn(): Promise<void> {
    return this.#renewed ?? Promise.resolve();
  }

  /** Runs `work` in the first turn that has time left. */
  async run<T>(work: () => T): Promise<T> {
    while (this.isUsedUp) await this.nextTurn();
    return this.measure(work);
  }

  /** Runs `work` now and counts its time, even if the slice is used up. */
  measure<T>(work: () => T): T {
    const startMs = this.#clock.monotonicMs();
    try {
      return work();
    } finally {
      this.#usedMs += this.#clock.monotonicMs() - startMs;
      if (this.#usedMs > 0) this.#renewed ??= this.#renewAtTurnEnd();
    }
  }

  #renewAtTurnEnd(): Promise<void> {
    return new Promise((resolve) => {
      this.#clock.atTurnEnd(() => {
        this.#usedMs = 0;
        this.#renewed = undefined;
        resolve();
      });
    });
  }
}
