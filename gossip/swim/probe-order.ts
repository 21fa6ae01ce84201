/**
 * Chooses the next member to probe. Each round covers every member once in shuffled order, and new members are inserted
 * at a random position in the current round. Unlike random selection, this guarantees that a crash is noticed within
 * 2n-1 probes.
 *
 * Source: SWIM §4.3. `prioritize` is our own addition (see `confirmEarly` in `gossip-config.ts`).
 */
import type { NodeId } from "../../core/ids.js";
import { nextInteger, shuffle, type Random } from "../../core/random.js";

export class ProbeOrder {
  readonly #random: Random;
  /** Invariant: no duplicates. The members before `#next` have been probed in this round. */
  readonly #order: NodeId[] = [];
  #next = 0;
  /** Members to probe before the round continues. Invariant: a subset of `#order`. */
  readonly #hastened = new Set<NodeId>();

  constructor(random: Random) {
    this.#random = random;
  }

  add(nodeId: NodeId): void {
    if (this.#order.includes(nodeId)) return;
    // Insert into the remaining part of the round, so that the newcomer is probed in this round.
    const place = this.#next + nextInteger(this.#random, this.#order.length - this.#next + 1);
    this.#order.splice(place, 0, nodeId);
  }

  remove(nodeId: NodeId): void {
    const place = this.#order.indexOf(nodeId);
    if (place < 0) return;
    this.#order.splice(place, 1);
    this.#hastened.delete(nodeId);
    if (place < this.#next) this.#next--;
  }

  /** Schedules an extra probe of the member ahead of the rest of the round. The member keeps its regular turn. */
  prioritize(nodeId: NodeId): void {
    if (this.#order.includes(nodeId)) this.#hastened.add(nodeId);
  }

  next(): NodeId | undefined {
    const [first] = this.#hastened;
    if (first !== undefined) {
      this.#hastened.delete(first);
      return first;
    }
    if (this.#next >= this.#order.length) {
      shuffle(this.#random, this.#order);
      this.#next = 0;
    }
    return this.#order[this.#next++];
  }
}
