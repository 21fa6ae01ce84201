/**
 * Holds one class of work to a share of the time, while there is someone to protect from it. Each piece of the work adds to
 * a pause that the whole class observes, so the share bounds the sum, however many senders there are. See ADR 0058.
 */
import type { Clock } from "./clock.js";

const DEFAULT_PERCENT = 25;
const PAUSE_MS_MAX = 2_000;

export class DutyCycle {
  /** The monotonic time at which nobody needs protection any more. That ends any pause. */
  protectsUntilMs = -Infinity;
  readonly #clock: Pick<Clock, "monotonicMs" | "after">;
  readonly #pauseFactor: number;
  #endMs = -Infinity;

  constructor(clock: Pick<Clock, "monotonicMs" | "after">, percent = DEFAULT_PERCENT) {
    this.#clock = clock;
    this.#pauseFactor = 100 / percent - 1;
  }

  get pausedUntilMs(): number {
    return Math.min(this.#endMs, this.protectsUntilMs);
  }

  /** Lengthens the pause for work that has just ended. Calls `resume` when the pause so far is over, which may be at once. */
  charge(workMs: number, resume?: () => void): void {
    const nowMs = this.#clock.monotonicMs();
    const startMs = this.protectsUntilMs > nowMs ? Math.max(this.#endMs, nowMs) : nowMs;
    this.#endMs = Math.min(startMs + workMs * this.#pauseFactor, nowMs + PAUSE_MS_MAX);
    if (resume !== undefined) this.#resumeAt(this.#endMs, resume);
  }

  #resumeAt(endMs: number, resume: () => void): void {
    const leftMs = Math.min(endMs, this.protectsUntilMs) - this.#clock.monotonicMs();
    if (leftMs < 1) resume();
    else this.#clock.after(leftMs, () => this.#resumeAt(endMs, resume));
  }
}
