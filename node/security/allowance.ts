/**
 * The time that a node spends on one principal before any policy has allowed the work (W9): opening calls, unpacking,
 * parsing and validating. An allowed request clears the account, so an application with rights is never held back, and its
 * requests pay with one look at the clock.
 *
 * A session has a burst of its own, and beyond that draws on the allowance of its role. So a revoked session cannot lock
 * the others out, and many of them get no larger part of the time than one.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError, type Outcome } from "../../core/errors.js";

/** Of the node's time. */
const PART = 1 / 20;
/** May be spent at once. */
const BURST_MS = 200;
/** Bounds the wait of a principal that has just got its rights, to half a minute. */
const SPENT_MS_MAX = BURST_MS + 30_000 * PART;
/** The first piece of work this long after an allowed request is free: the whole process may have been paused. */
const PAUSE_MS = 50;

export class Allowance {
  readonly #clock: Clock;
  readonly #onExhausted: () => void;
  readonly #ofRole: Allowance | undefined;
  #spentMs = 0;
  /** When `#spentMs` was last brought up to date. */
  #updatedMs = 0;
  #startedMs = 0;
  #isTiming = false;
  #excusesPause = true;
  #hasDecoded = false;
  #timesAllowed = 0;

  constructor(clock: Clock, onExhausted: () => void, ofRole?: Allowance) {
    this.#clock = clock;
    this.#onExhausted = onExhausted;
    this.#ofRole = ofRole;
  }

  /** While true, the principal's requests are to be refused unread, with `allowanceExhausted`. */
  get isExhausted(): boolean {
    if (this.#spentMs <= BURST_MS) return false;
    if (this.#ofRole !== undefined) return this.#ofRole.isExhausted;
    this.#refill();
    return this.#spentMs > BURST_MS;
  }

  get timesAllowed(): number {
    return this.#timesAllowed;
  }

  /** To be asked before a request is unpacked or decoded. */
  admitDecoding(): boolean {
    if (this.isExhausted) return false;
    this.#hasDecoded = true;
    return true;
  }

  /**
   * To be asked before a request is parsed and judged. One is always admitted after decoding: a request whose decoding
   * takes the whole burst would otherwise be refused at every attempt.
   */
  admitJudging(): boolean {
    const isAdmitted = this.#hasDecoded || !this.isExhausted;
    this.#hasDecoded = false;
    return isAdmitted;
  }

  /** Charges the time until `stop`, unless a request is allowed meanwhile. Nothing may be awaited between the two. */
  start(): void {
    this.#isTiming = true;
    this.#startedMs = this.#clock.monotonicMs();
  }

  stop(): void {
    if (this.#isTiming) this.charge(this.#clock.monotonicMs() - this.#startedMs);
    this.#isTiming = false;
  }

  charge(ms: number): void {
    if (ms >= PAUSE_MS && this.#excusesPause) {
      this.#excusesPause = false;
      return;
    }
    if (this.#ofRole !== undefined) {
      this.#spentMs += ms;
      if (this.#spentMs > BURST_MS) this.#ofRole.charge(ms);
      return;
    }
    this.#refill();
    if (this.#spentMs <= BURST_MS && this.#spentMs + ms > BURST_MS) this.#onExhausted();
    this.#spentMs = Math.min(this.#spentMs + ms, SPENT_MS_MAX);
  }

  /** A policy has allowed one of the principal's requests. */
  allowed(): void {
    this.#timesAllowed++;
    this.#spentMs = 0;
    this.#isTiming = false;
    this.#excusesPause = true;
  }

  #refill(): void {
    const nowMs = this.#clock.monotonicMs();
    this.#spentMs = Math.max(0, this.#spentMs - (nowMs - this.#updatedMs) * PART);
    this.#updatedMs = nowMs;
  }
}

export function allowanceExhausted(outcome: Outcome = "none"): CoveyError {
  return new CoveyError(
    "ThrottlingException",
    "this node has spent too much time on refused requests of this user or role; try again later",
    { outcome },
  );
}
