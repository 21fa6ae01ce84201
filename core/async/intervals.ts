/**
 * Runs periodic callbacks from one shared timer. Each interval fires at multiples of its length, so the process wakes
 * only once for all the intervals that are due. Waking up costs far more than most of the callbacks do.
 */
import type { Clock } from "../clock.js";

interface Interval {
  readonly lengthMs: number;
  readonly callback: () => void;
  dueMs: number;
}

/**
 * Intervals due within this time run immediately, because timers count whole milliseconds and can fire up to 1 ms
 * early.
 */
const EARLY_MS = 1;

/** Returns the first multiple of `lengthMs`, offset by `phaseMs`, that is later than `afterMs`. */
export function nextMultiple(afterMs: number, lengthMs: number, phaseMs: number): number {
  return (Math.floor((afterMs - phaseMs) / lengthMs) + 1) * lengthMs + phaseMs;
}

export class Intervals {
  readonly #clock: Pick<Clock, "monotonicMs" | "after">;
  readonly #phaseMs: number;
  readonly #intervals = new Set<Interval>();
  #timer: { readonly dueMs: number; readonly cancel: () => void } | undefined;

  /** `phaseMs` offsets all due times, so that processes that start together do not wake together. */
  constructor(clock: Pick<Clock, "monotonicMs" | "after">, phaseMs = 0) {
    this.#clock = clock;
    this.#phaseMs = phaseMs;
  }

  /**
   * Adds an interval and returns a function that cancels it. The first call comes after 0.5 to 1.5 times `lengthMs`.
   */
  add(lengthMs: number, callback: () => void): () => void {
    const interval = { lengthMs, callback, dueMs: this.#dueAfter(this.#clock.monotonicMs(), lengthMs) };
    this.#intervals.add(interval);
    this.#arm(interval.dueMs);
    return () => {
      this.#intervals.delete(interval);
      if (this.#intervals.size > 0) return;
      this.#timer?.cancel();
      this.#timer = undefined;
    };
  }

  #arm(dueMs: number): void {
    if (this.#timer !== undefined && this.#timer.dueMs <= dueMs) return;
    this.#timer?.cancel();
    const delayMs = Math.max(1, Math.ceil(dueMs - this.#clock.monotonicMs()));
    this.#timer = { dueMs, cancel: this.#clock.after(delayMs, () => this.#run()) };
  }

  #run(): void {
    this.#timer = undefined;
    const nowMs = this.#clock.monotonicMs() + EARLY_MS;
    const due: Interval[] = [];
    let nextMs = Infinity;
    for (const interval of this.#intervals) {
      if (interval.dueMs <= nowMs) {
        interval.dueMs = this.#dueAfter(nowMs, interval.lengthMs);
        due.push(interval);
      }
      nextMs = Math.min(nextMs, interval.dueMs);
    }
    // Re-arm first, so that a callback that throws cannot stop the other intervals.
    this.#arm(nextMs);
    // Skip any interval that an earlier callback has just canceled.
    for (const interval of due) if (this.#intervals.has(interval)) interval.callback();
  }

  /**
   * Returns the next multiple that is more than half an interval away, so that a callback does not run twice in quick
   * succession after a process freeze.
   */
  #dueAfter(nowMs: number, lengthMs: number): number {
    return nextMultiple(nowMs + lengthMs / 2, lengthMs, this.#phaseMs);
  }
}
