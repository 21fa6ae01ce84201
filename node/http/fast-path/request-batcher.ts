/**
 * Under load, collects the requests of one event-loop turn and starts them together at the end of the turn. Running
 * them back to back keeps the code for each step in the CPU caches. Their responses are also sent together, so a client
 * wakes up once for many responses. Under light load, requests start immediately.
 */
import type { Clock } from "../../../core/clock.js";

/**
 * Batching starts after this many requests in quick succession, and continues while each turn has at least this many.
 */
const BATCH_MIN = 4;
/** Maximum gap between requests that count as being in quick succession. */
const GAP_MS_MAX = 0.2;
/** A batch starts as soon as it reaches this size, so that clients are not left waiting during a long turn. */
const WAITING_MAX = 32;

/**
 * Starts processing a fully received request. Must not throw. Each connection uses the same function for all its
 * requests, so the function also identifies the connection.
 */
type Begin = () => void;

export class RequestBatcher {
  readonly #clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  #waiting: Begin[] = [];
  #isBatching = false;
  /**
   * While batching, the number of requests in this turn. Otherwise, the number of requests that have arrived in quick
   * succession.
   */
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
