/**
 * Limits the CPU time that a node spends on a principal's requests before they are authorized (W9). That covers opening
 * calls, decompressing, parsing and validating. An authorized request resets the budget, so a legitimate application is
 * never throttled. The time that resets forgive is limited too. Otherwise one authorized request could excuse any
 * amount of junk that is sent with it.
 *
 * Each session has its own burst allowance, and after that draws on its role's budget. A revoked session therefore
 * cannot lock out the role's other sessions, and opening many sessions does not increase the sustained rate.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError, type Outcome } from "../../core/errors.js";

/** Refill rate of a budget, as a fraction of elapsed time. */
const PART = 1 / 20;
/** CPU time that may be spent in one burst. */
const BURST_MS = 200;
/**
 * Caps the recorded CPU time, so that a throttled principal who is then granted permissions waits at most 30 seconds.
 */
const SPENT_MS_MAX = BURST_MS + 30_000 * PART;
/**
 * After each authorized request, one charge of at least this many milliseconds is waived, because it may be due to a
 * pause of the whole process.
 */
const PAUSE_MS = 50;
/**
 * Requests that wait for admission cannot be authorized yet, however legitimate they are. So charges are forgiven while
 * some wait, for up to this long after an authorized request.
 */
const BACKLOG_MS = 10_000;
/** Each authorized request forgives this much without limit. It is more than decoding an ordinary request takes. */
const REQUEST_MS = 0.1;
/** Beyond that, a user or role is forgiven this fraction of elapsed time, in bursts of up to `FORGIVEN_BURST_MS`. */
const FORGIVEN_PART = 1 / 5;
const FORGIVEN_BURST_MS = 1_000;

export class CpuBudget {
  readonly #clock: Clock;
  readonly #onExhausted: () => void;
  readonly #ofRole: CpuBudget | undefined;
  #spentMs = 0;
  /** Time of the last refill. */
  #updatedMs = 0;
  #startedMs = 0;
  #isTiming = false;
  #excusesPause = true;
  #hasDecoded = false;
  #timesAllowed = 0;
  #allowedMs = -Infinity;
  #waiting = 0;
  /** Monotonic time before which nothing more is forgiven. A session uses its role's. */
  #forgivesAtMs = -Infinity;

  constructor(clock: Clock, onExhausted: () => void, ofRole?: CpuBudget) {
    this.#clock = clock;
    this.#onExhausted = onExhausted;
    this.#ofRole = ofRole;
  }

  /** While true, the principal's requests must be refused with `cpuBudgetExhausted` before they are read. */
  get isExhausted(): boolean {
    if (this.#spentMs <= BURST_MS) return false;
    if (this.#ofRole !== undefined) return this.#ofRole.isExhausted;
    this.#refill();
    return this.#spentMs > BURST_MS;
  }

  get timesAllowed(): number {
    return this.#timesAllowed;
  }

  /** Returns true if a request may be decompressed or decoded. */
  admitDecoding(): boolean {
    if (this.isExhausted) return false;
    this.#hasDecoded = true;
    return true;
  }

  /**
   * Returns true if a request may be parsed and authorized. One request is always admitted after decoding. Otherwise a
   * request whose decoding uses up the whole burst would be refused on every attempt.
   */
  admitParsing(): boolean {
    const isAdmitted = this.#hasDecoded || !this.isExhausted;
    this.#hasDecoded = false;
    return isAdmitted;
  }

  /** Runs `work`, and charges the time until it returns or throws, unless it gets a request authorized. */
  charged<T>(work: () => T): T {
    this.#isTiming = true;
    this.#startedMs = this.#clock.monotonicMs();
    try {
      return work();
    } finally {
      if (this.#isTiming) this.charge(this.#clock.monotonicMs() - this.#startedMs);
      this.#isTiming = false;
    }
  }

  /** Call this with 1 when a request begins to wait for admission, and with -1 when the wait ends. */
  countWaiting(change: 1 | -1): void {
    this.#waiting += change;
    // From here on, admission limits the rate of this request and of those like it.
    if (change === 1 && this.#hasBacklog) this.#isTiming = false;
  }

  charge(ms: number): void {
    if (this.#hasBacklog && this.#tryToForgive(ms)) return;
    if (ms >= PAUSE_MS && this.#excusesPause && this.#tryToForgive(ms)) {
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

  /** Resets the budget. Called when a policy allows one of the principal's requests. */
  allowed(): void {
    this.#timesAllowed++;
    this.#allowedMs = this.#startedMs;
    const restMs = this.#spentMs - REQUEST_MS;
    this.#spentMs = restMs <= 0 || this.#tryToForgive(restMs) ? 0 : restMs;
    this.#isTiming = false;
    this.#excusesPause = true;
  }

  get #hasBacklog(): boolean {
    return this.#waiting > 0 && this.#clock.monotonicMs() - this.#allowedMs < BACKLOG_MS;
  }

  /** Returns false if too much has been forgiven lately. A longer time than the burst is a pause of the process. */
  #tryToForgive(ms: number): boolean {
    const owner = this.#ofRole ?? this;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < owner.#forgivesAtMs) return false;
    const fromMs = Math.max(owner.#forgivesAtMs, nowMs - FORGIVEN_BURST_MS / FORGIVEN_PART);
    owner.#forgivesAtMs = fromMs + Math.min(ms, FORGIVEN_BURST_MS) / FORGIVEN_PART;
    return true;
  }

  #refill(): void {
    const nowMs = this.#clock.monotonicMs();
    this.#spentMs = Math.max(0, this.#spentMs - (nowMs - this.#updatedMs) * PART);
    this.#updatedMs = nowMs;
  }
}

export function cpuBudgetExhausted(outcome: Outcome = "none"): CoveyError {
  return new CoveyError(
    "ThrottlingException",
    "this node has spent too much time on refused requests of this user or role; try again later",
    { outcome },
  );
}
