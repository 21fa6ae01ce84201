/** Limits background work to a number of bytes per second. */
import type { Clock } from "../../core/clock.js";
import { pause } from "../../core/pause.js";

/** Shorter pauses are skipped until they add up to this length. */
const PAUSE_MS_MIN = 10;

export class RateLimiter {
  readonly #clock: Clock;
  readonly #bytesPerSecond: number;
  /** The time at which the rate limit allows the next read. */
  #nextMs = 0;

  constructor(clock: Clock, bytesPerSecond: number) {
    this.#clock = clock;
    this.#bytesPerSecond = bytesPerSecond;
  }

  /** Call after reading `bytes`. Resolves when the next read may start. */
  async spent(bytes: number): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    this.#nextMs = Math.max(nowMs, this.#nextMs) + (bytes / this.#bytesPerSecond) * 1_000;
    const pauseMs = this.#nextMs - nowMs;
    if (pauseMs < PAUSE_MS_MIN) return;
    await pause(this.#clock, pauseMs);
  }
}
