/**
 * When a message that the process has just read can have arrived: now, or, after the process was frozen (stopped, swapped out,
 * busy for long), at any time since it last ran. A request that waited in a socket for minutes must not get a new deadline
 * (R11).
 *
 * Marks tell when the process ran last. One pass of the event loop accepts connections, the next one reads them; so after a
 * freeze the mark from before it counts for a few more passes.
 *
 * While a machine is suspended, its monotonic clock stands still. The wall clock tells, by a jump. A jump may also mean that
 * somebody has set the clock; then some requests are refused for nothing, and no harm is done.
 */
import type { Clock } from "../../core/clock.js";

/** How often a process with nothing to do marks that it runs. */
const MARK_MS = 250;
/** After a freeze the event loop is given so many pauses, each long enough for a pass. */
const PAUSES = 5;
const PAUSE_MS = 50;
/** Shorter freezes count as load. Milliseconds. */
const FREEZE_MS = 1_000;
/** Of the wall clock: less than clients may take for a retry, and more than clocks are corrected by. Milliseconds. */
const JUMP_MS = 60_000;

export class Arrivals {
  readonly #clock: Clock;
  /** When the process was last seen to run. */
  #markMs: number;
  /** The wall clock's lead over the monotonic one at that time. */
  #leadMs: number;
  /** The mark from before the last freeze, while messages may have waited since then. */
  #frozenMs: number | undefined;
  #pausesLeft = 0;
  /** How often the machine may have been suspended. */
  #suspensions = 0;
  readonly #stopMarking: () => void;
  #cancelPause: () => void = () => undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#markMs = clock.monotonicMs();
    this.#leadMs = clock.wallMs() - this.#markMs;
    this.#stopMarking = clock.every(MARK_MS, () => this.#mark());
  }

  /** On the monotonic clock: no later than what is being handled arrived, and now if there was no freeze. */
  earliestMs(): number {
    this.#mark();
    return this.#frozenMs ?? this.#markMs;
  }

  /** Grows with every suspension: what began under a lower number may be older than its deadline says. */
  get suspensions(): number {
    this.#mark();
    return this.#suspensions;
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
