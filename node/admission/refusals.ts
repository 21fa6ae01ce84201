/**
 * Sends the refusals of one queue. A refusal over TLS takes a tenth to a quarter of the work of a write, so clients that
 * retry without a pause could fill the node with refusals. Beyond a certain rate they are therefore delayed, which also
 * delays the next request on each connection.
 */
import { CoveyError } from "../../core/errors.js";

/** A token bucket for refusals: its rate per millisecond, and its size. */
const PER_MS = 0.25;
const BURST = 64;
/** Beyond these limits, a refusal is sent whatever the rate. */
const DELAYED_MAX = 4_096;
const DELAY_MS_MAX = 1_000;

/** The error for all requests that one queue refuses. They share it, because capturing a stack trace is expensive. */
export class Overloaded extends CoveyError {
  /** The table of the refused requests. */
  readonly table: string;

  constructor(table: string) {
    super(
      "ThrottlingException",
      "this node is receiving more of your requests than it can serve; retry with backoff",
    );
    this.table = table;
  }
}

export class Refusals {
  readonly #delayed: { readonly dueMs: number; readonly refuse: () => void }[] = [];
  /** How many refusals may be sent, as of `#allowedMs`. */
  #allowed = BURST;
  #allowedMs = 0;

  /** While true, `send` must be called regularly. */
  get areDelayed(): boolean {
    return this.#delayed.length > 0;
  }

  /** Calls `refuse` as soon as the rate allows. */
  add(refuse: () => void, nowMs: number): void {
    this.#delayed.push({ dueMs: nowMs + DELAY_MS_MAX, refuse });
    this.send(nowMs);
  }

  send(nowMs: number): void {
    const allowed = this.#allowed + (nowMs - this.#allowedMs) * PER_MS;
    let count = Math.max(Math.floor(allowed), this.#delayed.length - DELAYED_MAX);
    while ((this.#delayed[count]?.dueMs ?? Infinity) <= nowMs) count++;
    const due = this.#delayed.splice(0, count);
    this.#allowed = Math.min(Math.max(allowed - due.length, 0), BURST);
    this.#allowedMs = nowMs;
    for (const { refuse } of due) refuse();
  }
}
