/**
 * Tracks the last revision written to each item, so that reads can be verified. If writes to an item overlap, any of
 * them may win, so its revision is treated as unknown.
 */
import { FIRST_REVISION, ITEM_COUNT } from "./items.js";

export class Revisions {
  /** The last revision written to each item, or 0 if there was no write or it overlapped another. */
  readonly #last: Float64Array;
  readonly #pending: Uint16Array;
  #next = FIRST_REVISION + 1;

  constructor(items = ITEM_COUNT) {
    this.#last = new Float64Array(items);
    this.#pending = new Uint16Array(items);
  }

  /** Records the start of a write and returns the revision to use. */
  begin(item: number): number {
    this.#last[item] = this.#pending[item]!++ === 0 ? this.#next : 0;
    return this.#next++;
  }

  acknowledge(item: number): void {
    this.#pending[item]!--;
  }

  /** Returns an evenly spaced sample of up to `count` written items whose current revision is known. */
  sample(count: number): { item: number; revision: number }[] {
    const certain: number[] = [];
    this.#last.forEach((revision, item) => {
      if (revision !== 0 && this.#pending[item] === 0) certain.push(item);
    });
    const step = Math.max(1, Math.floor(certain.length / count));
    return certain
      .filter((_, i) => i % step === 0)
      .slice(0, count)
      .map((item) => ({ item, revision: this.#last[item]! }));
  }
}
