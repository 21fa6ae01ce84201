import type { Clock } from "../../core/clock.js";

/** A clock that advances only when the test calls `advance`. Timers never fire on their own. */
export class ManualClock implements Clock {
  nowMs = Date.UTC(2026, 10, 22);
  readonly #timers: { atMs: number; callback: () => void }[] = [];

  wallMs(): number {
    return this.nowMs;
  }

  monotonicMs(): number {
    return this.nowMs;
  }

  after(delayMs: number, callback: () => void): () => void {
    const timer = { atMs: this.nowMs + delayMs, callback };
    this.#timers.push(timer);
    return () => {
      const at = this.#timers.indexOf(timer);
      if (at >= 0) this.#timers.splice(at, 1);
    };
  }

  every(intervalMs: number, callback: () => void): () => void {
    const again = (): void => {
      cancel = this.after(intervalMs, again);
      callback();
    };
    let cancel = this.after(intervalMs, again);
    return () => cancel();
  }

  atTurnEnd(callback: () => void): void {
    setImmediate(callback);
  }

  advance(ms: number): void {
    this.nowMs += ms;
    for (const timer of this.#timers.filter((one) => one.atMs <= this.nowMs)) {
      const at = this.#timers.indexOf(timer);
      // An earlier callback may have canceled it.
      if (at < 0) continue;
      this.#timers.splice(at, 1);
      timer.callback();
    }
  }
}
