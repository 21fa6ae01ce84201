/**
 * Spreads expensive work over event-loop turns, so that heartbeats and other requests are not starved. This affects
 * only when the work runs, never its result.
 */
import { BoundedMap } from "../core/bounded-map.js";
import type { Clock } from "../core/clock.js";

/** Time for evaluating writes in one turn, in milliseconds. Remaining work waits for the next turn. */
export const TIME_SLICE_MS = 20;
/** The length of a `TimeSlice`. It is shorter, because only writes get cheaper in large batches. */
const SLICE_MS = 3;

/** A read handles this many bytes of plain rows before it starts to use the slice. Most reads are smaller. */
export const UNSLICED_BYTES = 64 * 1024;

/** For how many users and roles a slice is kept. */
const OWNERS_MAX = 10_000;

/** One slice for each user or role, so that none of them waits for another's backlog. */
export class TimeSlices {
  readonly #clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  readonly #slices = new BoundedMap<string | undefined, TimeSlice>(OWNERS_MAX);

  constructor(clock: Pick<Clock, "monotonicMs" | "atTurnEnd">) {
    this.#clock = clock;
  }

  of(owner: string | undefined): TimeSlice {
    let slice = this.#slices.get(owner);
    if (slice === undefined) this.#slices.set(owner, (slice = new TimeSlice(this.#clock)));
    return slice;
  }
}

export class TimeSlice {
  readonly #clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  #usedMs = 0;
  /** Called when the time budget is reset at the end of the turn. Undefined while no time has been used. */
  #waiting: (() => void)[] | undefined;

  constructor(clock: Pick<Clock, "monotonicMs" | "atTurnEnd">) {
    this.#clock = clock;
  }

  get isUsedUp(): boolean {
    return this.#usedMs >= SLICE_MS;
  }

  /** Resolves when the time budget is reset. Other waiters may use it up again before the caller runs. */
  nextTurn(): Promise<void> {
    const waiting = this.#waiting;
    return waiting === undefined ? Promise.resolve() : new Promise((resolve) => waiting.push(resolve));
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
      if (this.#usedMs > 0) this.#waiting ??= this.#renewAtTurnEnd();
    }
  }

  #renewAtTurnEnd(): (() => void)[] {
    const waiting: (() => void)[] = [];
    this.#clock.atTurnEnd(() => {
      this.#usedMs = 0;
      this.#waiting = undefined;
      // The first to wait is the one that used up the slice. It goes last, so that short work need not wait for all of it.
      for (const resume of [...waiting.slice(1), ...waiting.slice(0, 1)]) resume();
    });
    return waiting;
  }
}
