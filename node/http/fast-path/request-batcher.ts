/**
 * Under load, defers the requests of one event-loop turn and starts them together at its end. They then pass through
 * each step back to back, while its code is still in the CPU caches, and their responses leave together, so a client
 * wakes once for many. Under light load, requests start immediately.
 */
import type { Clock } from "../../../core/clock.js";

/**
 * Batching starts after this many requests in quick succession, and continues while each turn has at least this many.
 */
const BATCH_MIN = 4;
/** Maximum gap between requests that count as being in quick succession. */
const GAP_MS_MAX = 0.2;
/** A batch of this size starts immediately, so that clients are not left idle during a long turn. */
const WAITING_MAX = 32;

/**
 * Starts a connection's complete request. Must not throw. Each connection uses the same function for all its requests.
 */
type Begin = () => void;

export class RequestBatcher {
  readonly #clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  #waiting: Begin[] = [];
  #isBatching = false;
  /** While batching, the number of requests in this turn. Otherwise, the number in quick succession. */
  #count = 0;
  #last: Begin | undefined;
  #lastMs = -Infinity;

  constructor(clock: Pick<Clock, "monotonicMs" | "atTurnEnd">) {
    this.#clock = clock;
  }

  /** Calls `begin` now or by the end of this turn, preserving the order of calls. */
  add(begin: Begin): void {
    if (!this.#isBatching) {
      this.#detectBurst(begin);
      return begin();
    }
    if (this.#count++ === 0) this.#clock.atTurnEnd(this.#endTurn);
    if (this.#waiting.push(begin) >= WAITING_MAX) this.#beginAll();
  }

  #detectBurst(begin: Begin): void {
    const nowMs = this.#clock.monotonicMs();
    if (begin === this.#last || nowMs - this.#lastMs > GAP_MS_MAX) this.#count = 0;
    this.#last = begin;
    this.#lastMs = nowMs;
    if (++this.#count < BATCH_MIN) return;
    this.#isBatching = true;
    this.#count = 0;
  }

  readonly #endTurn = (): void => {
    this.#isBatching = this.#count >= BATCH_MIN;
    this.#count = 0;
    this.#beginAll();
  };

  #beginAll(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const begin of waiting) begin();
  }
}
