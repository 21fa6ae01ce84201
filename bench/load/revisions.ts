/** What was last written to each item, to hold answers against. Of writes that overlap, any may be the last. */
import { FIRST_REVISION, ITEM_COUNT } from "./items.js";

export class Revisions {
  /** By item: the revision of the last write, or 0 if there is none or it overlapped another one. */
  readonly #last: Float64Array;
  readonly #unanswered: Uint16Array;
  #next = FIRST_REVISION + 1;

  constructor(items = ITEM_COUNT) {
    this.#last = new Float64Array(items);
    this.#unanswered = new Uint16Array(items);
  }

  /** The revision to write next. */
  begin(item: number): number {
    this.#last[item] = this.#unanswered[item]!++ === 0 ? this.#next : 0;
    return this.#next++;
  }

  acknowledge(item: number): void {
    this.#unanswered[item]!--;
  }

  /** Up to `count` of the items with an acknowledged write whose revision is certain, evenly chosen. */
  sample(count: number): { item: number; revision: number }[] {
    const certain: number[] = [];
    this.#last.forEach((revision, item) => {
      if (revision !== 0 && this.#unanswered[item] === 0) certain.push(item);
    });
    const step = Math.max(1, Math.floor(certain.length / count));
    return certain
      .filter((_, i) => i % step === 0)
      .slice(0, count)
      .map((item) => ({ item, revision: this.#last[item]! }));
  }
}
