import type { Candidate } from "../commands/candidates-request.js";

/** Keeps the `count` candidates with the lowest bounds. */
export class BestCandidates {
  /** The lowest bound comes first. */
  readonly list: Candidate[] = [];
  /** Only a candidate with a lower bound than this needs to be added. */
  limit = Infinity;
  readonly #count: number;

  constructor(count: number) {
    this.#count = count;
  }

  add(candidate: Candidate): void {
    const { list } = this;
    let at = list.length;
    for (; at > 0 && list[at - 1]!.bound > candidate.bound; at--) list[at] = list[at - 1]!;
    list[at] = candidate;
    if (list.length > this.#count) list.pop();
    if (list.length === this.#count) this.limit = list[this.#count - 1]!.bound;
  }
}
