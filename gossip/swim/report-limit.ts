/**
 * Rate-limits reports and replies to one per key every `intervalMs`, so that a persistent problem is not reported for
 * every packet. The oldest keys are evicted, so a flood of distinct senders causes more reports but cannot exhaust
 * memory.
 */
export class ReportLimit {
  readonly #intervalMs: number;
  readonly #keysMax: number;
  /** When each key was last allowed, oldest first. */
  readonly #reportedMs = new Map<string, number>();

  constructor(intervalMs: number, keysMax: number) {
    this.#intervalMs = intervalMs;
    this.#keysMax = keysMax;
  }

  /** Whether `keysMax` keys were allowed within the last interval. */
  isFull(nowMs: number): boolean {
    if (this.#reportedMs.size < this.#keysMax) return false;
    const [oldestMs] = this.#reportedMs.values();
    return nowMs - oldestMs! < this.#intervalMs;
  }

  /** Returns true and records the time if `key` is allowed now. */
  allows(key: string, nowMs: number): boolean {
    const before = this.#reportedMs.get(key);
    if (before !== undefined && nowMs - before < this.#intervalMs) return false;
    this.#reportedMs.delete(key);
    this.#reportedMs.set(key, nowMs);
    if (this.#reportedMs.size > this.#keysMax) {
      const [oldest] = this.#reportedMs.keys();
      this.#reportedMs.delete(oldest!);
    }
    return true;
  }
}
