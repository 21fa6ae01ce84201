/**
 * Polls every few milliseconds while work is in progress, but only twice a second when idle, because frequent wake-ups
 * would dominate an idle node's CPU use.
 */
import type { Clock } from "../clock.js";

/** Tick interval while idle. */
const REST_MS = 500;
/** How long the node must be idle before ticks slow down, so that periodic messages to other nodes go out first. */
const QUIET_MS = 500;

export interface TickerOptions {
  readonly clock: Clock;
  /** Tick interval while work is in progress. */
  readonly tickMs: number;
  /** Returns true if work is in progress. */
  readonly tick: (nowMs: number) => boolean;
}

export class Ticker {
  readonly #options: TickerOptions;
  #stopResting: (() => void) | undefined;
  #stopHurrying: (() => void) | undefined;
  /** The last tick before which work was started or in progress. */
  #busyMs = 0;
  #wasBusy = false;
  #isTicking = false;

  constructor(options: TickerOptions) {
    this.#options = options;
  }

  start(): void {
    this.#stopResting = this.#options.clock.every(REST_MS, this.#tick);
    this.speedUp();
  }

  stop(): void {
    this.#stopResting?.();
    this.#stopHurrying?.();
    this.#stopResting = undefined;
  }

  /**
   * Switches to the fast tick interval. Call it whenever work may have started. Calls made during a tick are ignored,
   * because the tick's return value already says whether work is in progress.
   */
  speedUp(): void {
    if (this.#stopResting === undefined || this.#isTicking) return;
    this.#wasBusy = true;
    this.#stopHurrying ??= this.#options.clock.every(this.#options.tickMs, this.#tick);
  }

  readonly #tick = (): void => {
    const nowMs = this.#options.clock.monotonicMs();
    if (this.#wasBusy) this.#busyMs = nowMs;
    this.#wasBusy = false;
    this.#isTicking = true;
    const isBusy = this.#options.tick(nowMs);
    this.#isTicking = false;
    if (isBusy) return this.speedUp();
    if (nowMs - this.#busyMs < QUIET_MS) return;
    this.#stopHurrying?.();
    this.#stopHurrying = undefined;
  };
}
