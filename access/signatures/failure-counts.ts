/** Counts signature failures per address in the current second (W3). */

const FAILURES_MAX = 20;
const WINDOW_MS = 1_000;
const ADDRESSES_MAX = 10_000;

export class FailureCounts {
  readonly #counts = new Map<string, number>();
  #untilMs = -Infinity;

  /**
   * Counts a failure and returns true if the address is over the limit. When the table is full, every new address is
   * treated as over the limit.
   */
  add(address: string, monotonicMs: number): boolean {
    if (monotonicMs >= this.#untilMs) {
      this.#counts.clear();
      this.#untilMs = monotonicMs + WINDOW_MS;
    }
    const count = (this.#counts.get(address) ?? 0) + 1;
    if (count === 1 && this.#counts.size >= ADDRESSES_MAX) return true;
    this.#counts.set(address, count);
    return count > FAILURES_MAX;
  }
}
