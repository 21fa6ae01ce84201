/**
 * Gossips the epoch of this node's topology, for peers that have missed it in the system group. Every member verifies a
 * signature for each announcement of each other member, so the many epochs of a plan are not all announced.
 */
import type { Clock } from "../../core/clock.js";
import type { Epoch } from "../../core/ids.js";

const INTERVAL_MS = 3_000;

export class EpochGossip {
  readonly #clock: Pick<Clock, "after">;
  readonly #send: (epoch: Epoch) => void;
  #newest: Epoch = 0;
  #cancel: (() => void) | undefined;

  constructor(clock: Pick<Clock, "after">, send: (epoch: Epoch) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  /** Announces `epoch` now. If another was announced recently, announces the newest one when the interval is over. */
  announce(epoch: Epoch): void {
    this.#newest = epoch;
    if (this.#cancel !== undefined) return;
    this.#send(epoch);
    this.#cancel = this.#clock.after(INTERVAL_MS, () => {
      this.#cancel = undefined;
      if (this.#newest !== epoch) this.announce(this.#newest);
    });
  }

  stop(): void {
    this.#cancel?.();
    // Keep `#cancel` set, so that nothing more is announced.
    this.#cancel = () => undefined;
  }
}
