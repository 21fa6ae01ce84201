/**
 * Gossips the epoch of this node's topology, for peers that have missed it in the system group. Every member verifies a
 * signature for each announcement of each other member, so the many epochs of a plan are not all announced. In a large
 * cluster, the system group's voters announce for all, and another node does so only if no live node has (S19).
 */
import type { Clock } from "../../core/clock.js";
import type { Epoch } from "../../core/ids.js";

const INTERVAL_MS = 3_000;
/** How long the voters' announcement may take to arrive. */
const VOTERS_MS = 10_000;
/** If the voters no longer gossip the newest epoch, every node hears it from another within this time. */
export const ANNOUNCED_MS = 2.5 * VOTERS_MS;

export interface EpochGossipOptions {
  readonly clock: Pick<Clock, "after">;
  readonly send: (epoch: Epoch) => void;
  readonly leavesItToVoters: () => boolean;
  /** Whether a live node gossips this epoch or a later one. */
  readonly isAnnounced: (epoch: Epoch) => boolean;
}

export class EpochGossip {
  readonly #options: EpochGossipOptions;
  #newest: Epoch = 0;
  #cancel: (() => void) | undefined;

  constructor(options: EpochGossipOptions) {
    this.#options = options;
  }

  /** Announces `epoch` now. If another was announced recently, announces the newest one when the interval is over. */
  announce(epoch: Epoch): void {
    this.#newest = epoch;
    if (this.#cancel !== undefined) return;
    const { clock, leavesItToVoters, isAnnounced } = this.#options;
    if (!leavesItToVoters()) return this.#sendNewest();
    // Keep checking, because the nodes that announce the epoch may die.
    this.#cancel = clock.after(VOTERS_MS, () => {
      this.#cancel = undefined;
      if (isAnnounced(epoch)) this.announce(this.#newest);
      else this.#sendNewest();
    });
  }

  stop(): void {
    this.#cancel?.();
    // Keep `#cancel` set, so that nothing more is announced.
    this.#cancel = () => undefined;
  }

  #sendNewest(): void {
    const epoch = this.#newest;
    this.#options.send(epoch);
    this.#cancel = this.#options.clock.after(INTERVAL_MS, () => {
      this.#cancel = undefined;
      if (this.#newest !== epoch) this.announce(this.#newest);
    });
  }
}
