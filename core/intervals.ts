/**
 * Calls back at regular intervals, all callers together: an interval is over at the multiples of its length, so that a
 * process with many of them wakes once for all that are due. Waking costs far more than most of what is done then.
 */
import type { Clock } from "./clock.js";

interface Interval {
  readonly lengthMs: number;
  readonly callback: () => void;
  dueMs: number;
}

/** What is due this soon is done at once: timers count whole milliseconds, and fire up to one early. */
const EARLY_MS = 1;

/** The first multiple of `lengthMs`, shifted by `phaseMs`, that is later than `afterMs`. */
export function nextMultiple(afterMs: number, lengthMs: number, phaseMs: number): number {
  return (Math.floor((afterMs - phaseMs) / lengthMs) + 1) * lengthMs + phaseMs;
}

export class Intervals {
  readonly #clock: Pick<Clock, "monotonicMs" | "after">;
  readonly #phaseMs: number;
  readonly #intervals = new Set<Interval>();
  #timer: { readonly dueMs: number; readonly cancel: () => void } | undefined;

  /** `phaseMs` shifts all multiples by so much, so that processes that start together do not wake together. */
  constructor(clock: Pick<Clock, "monotonicMs" | "after">, phaseMs = 0) {
    this.#clock = clock;
    this.#phaseMs = phaseMs;
  }

  /** The first time comes after half an interval at the earliest, and after one and a half at the latest. */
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
    // Before the callbacks: one that throws must not end the others' intervals.
    this.#arm(nextMs);
    // An earlier one may have ended a later one's.
    for (const interval of due) if (this.#intervals.has(interval)) interval.callback();
  }

  /** The next multiple, or the one after it when that is too close: a process that was frozen is late once, not twice. */
  #dueAfter(nowMs: number, lengthMs: number): number {
    return nextMultiple(nowMs + lengthMs / 2, lengthMs, this.#phaseMs);
  }
}
