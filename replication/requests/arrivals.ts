/**
 * Estimates the earliest time at which a message that was just read could have arrived. Normally that is the current
 * time. After a freeze (the process was stopped, swapped out or blocked), it is the last time the process ran, because
 * a request that waited in a socket for minutes must not get a fresh deadline (R11).
 *
 * The process periodically records that it is running. One event-loop pass accepts connections and the next one reads
 * them, so the timestamp from before a freeze stays in effect for a few more passes.
 *
 * The monotonic clock stops while a machine is suspended, so a suspension is detected by a jump in the wall clock. A
 * jump can also mean that someone set the clock. Some requests are then refused unnecessarily, which is safe.
 */
import type { Clock } from "../../core/clock.js";

/** How often an idle process records that it is running. */
const MARK_MS = 250;
/**
 * The timestamp from before a freeze stays in effect for this many waits of `PAUSE_MS`. Each wait allows at least one
 * event-loop pass.
 */
const PAUSES = 5;
const PAUSE_MS = 50;
/** Shorter delays count as load, not as a freeze. */
const FREEZE_MS = 1_000;
/**
 * A wall-clock jump larger than this counts as a suspension. The threshold is below the clients' retry window and above
 * normal clock corrections.
 */
const JUMP_MS = 60_000;

export class Arrivals {
  readonly #clock: Clock;
  /** When the process was last known to be running. */
  #markMs: number;
  /** The wall clock minus the monotonic clock at that time. */
  #leadMs: number;
  /** The timestamp from before the last freeze, for as long as messages from that period may still be unread. */
  #frozenMs: number | undefined;
  #pausesLeft = 0;
  /** Number of suspected machine suspensions. */
  #suspensions = 0;
  /** When the last suspension was detected, and the total time spent suspended. */
  #resumedMs = -Infinity;
  #suspendedMs = 0;
  readonly #stopMarking: () => void;
  #cancelPause: () => void = () => undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#markMs = clock.monotonicMs();
    this.#leadMs = clock.wallMs() - this.#markMs;
    this.#stopMarking = clock.every(MARK_MS, () => this.#mark());
  }

  /**
   * Returns the earliest monotonic time at which the current message could have arrived. This is the current time
   * unless the process was recently frozen.
   */
  earliestMs(): number {
    this.#mark();
    return this.#frozenMs ?? this.#markMs;
  }

  /**
   * Number of suspected suspensions so far. If it has changed since a request started, the request may be older than
   * its deadline implies.
   */
  get suspensions(): number {
    this.#mark();
    return this.#suspensions;
  }

  /**
   * Corrects a request's arrival time for freezes and suspensions. If the machine has been suspended since `arrivedMs`,
   * the result is earlier, because the monotonic clock did not count that time.
   */
  correctedMs(arrivedMs: number): number {
    const earliestMs = this.earliestMs();
    return Math.min(earliestMs, arrivedMs <= this.#resumedMs ? arrivedMs - this.#suspendedMs : arrivedMs);
  }

  stop(): void {
    this.#stopMarking();
    this.#cancelPause();
  }

  #mark(): void {
    const nowMs = this.#clock.monotonicMs();
    const leadMs = this.#clock.wallMs() - nowMs;
    const jumpMs = leadMs - this.#leadMs;
    const beforeMs = this.#markMs;
    this.#markMs = nowMs;
    this.#leadMs = leadMs;
    if (jumpMs > JUMP_MS) {
      this.#suspensions++;
      this.#resumedMs = nowMs;
      this.#suspendedMs += jumpMs;
      this.#wasFrozen((this.#frozenMs ?? beforeMs) - jumpMs);
    } else if (nowMs - beforeMs > FREEZE_MS) {
      this.#wasFrozen(this.#frozenMs ?? beforeMs);
    }
  }

  #wasFrozen(sinceMs: number): void {
    this.#frozenMs = sinceMs;
    this.#pausesLeft = PAUSES;
    this.#cancelPause();
    this.#pause();
  }

  #pause(): void {
    this.#cancelPause = this.#clock.after(PAUSE_MS, () => {
      if (--this.#pausesLeft > 0) this.#pause();
      else this.#frozenMs = undefined;
    });
  }
}
