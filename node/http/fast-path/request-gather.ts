/**
 * Under load, begins the requests of one event-loop turn together at its end. They then go through each step one after the
 * other, while its code is in the processor's caches, and their responses leave together, which wakes a client once for many.
 * Requests that come alone or in small numbers do not wait.
 */
import type { Clock } from "../../../core/clock.js";

/** Gathering starts after so many requests in quick succession, and lasts while turns bring so many. */
const CROWD_MIN = 4;
/** Requests that are further apart are not in quick succession. */
const GAP_MS_MAX = 0.2;
/** So many begin without waiting for more, so that clients have work while a long turn goes on. */
const WAITING_MAX = 32;

/** Begins a connection's complete request, and does not throw. The same function for all its requests. */
type Begin = () => void;

export class RequestGather {
  readonly #clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  #waiting: Begin[] = [];
  #isCrowded = false;
  /** Requests in this turn while it is crowded; otherwise in quick succession. */
  #count = 0;
  #last: Begin | undefined;
  #lastMs = -Infinity;

  constructor(clock: Pick<Clock, "monotonicMs" | "atTurnEnd">) {
    this.#clock = clock;
  }

  /** Calls `begin` now or by the end of this turn, in the order of these calls. */
  add(begin: Begin): void {
    if (!this.#isCrowded) {
      this.#watchForCrowd(begin);
      return begin();
    }
    if (this.#count++ === 0) this.#clock.atTurnEnd(this.#endTurn);
    if (this.#waiting.push(begin) >= WAITING_MAX) this.#beginAll();
  }

  #watchForCrowd(begin: Begin): void {
    const nowMs = this.#clock.monotonicMs();
    if (begin === this.#last || nowMs - this.#lastMs > GAP_MS_MAX) this.#count = 0;
    this.#last = begin;
    this.#lastMs = nowMs;
    if (++this.#count < CROWD_MIN) return;
    this.#isCrowded = true;
    this.#count = 0;
  }

  readonly #endTurn = (): void => {
    this.#isCrowded = this.#count >= CROWD_MIN;
    this.#count = 0;
    this.#beginAll();
  };

  #beginAll(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const begin of waiting) begin();
  }
}
