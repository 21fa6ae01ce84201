/** The time source for drivers. Protocol cores never hold a Clock. They take `nowMs` as an argument instead. */
export interface Clock {
  /** Milliseconds since the Unix epoch. May jump in both directions. */
  wallMs(): number;
  /** Milliseconds since an arbitrary point. Never goes backwards, so use it for all timeouts. */
  monotonicMs(): number;
  /** Calls `callback` once after `delayMs`. Returns a function that cancels the timer. */
  after(delayMs: number, callback: () => void): () => void;
  /**
   * Calls `callback` every `intervalMs`, starting about one interval from now. Returns a function that cancels the
   * timer.
   */
  every(intervalMs: number, callback: () => void): () => void;
  /** Calls `callback` at the end of the current event-loop turn, after ready I/O has been handled. */
  atTurnEnd(callback: () => void): void;
}

/** Timers fire at once if their delay is longer than this. */
export const TIMER_MS_MAX = 2 ** 31 - 1;

/** The most by which two nodes' wall clocks can differ before `covey doctor` and the alerts report it. */
export const CLOCK_OFFSET_MS_MAX = 5_000;
