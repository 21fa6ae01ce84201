/**
 * Computes a partition's agreed time: the latest timestamp that the clocks of a majority of its voters have passed
 * (X16). A single wrong clock cannot push the result outside the range of the other clocks.
 */
import type { Clock } from "../core/clock.js";
import type { NodeId } from "../core/ids.js";
import type { Configuration } from "../ring/configuration.js";
import { quorumReached } from "./consensus/quorum.js";

export class AgreedTime {
  readonly #self: NodeId;
  readonly #clock: Clock;
  /** Each peer's last reported wall clock minus our monotonic clock at that moment. */
  readonly #offsets = new Map<NodeId, number>();

  constructor(self: NodeId, clock: Clock) {
    this.#self = self;
    this.#clock = clock;
  }

  /** Records the wall clock that a peer reported. */
  heard(peer: NodeId, wallMs: number): void {
    this.#offsets.set(peer, wallMs - this.#clock.monotonicMs());
  }

  /** Returns how far each peer's clock is ahead of our current wall clock, based on its last report. */
  offsets(): Map<NodeId, number> {
    const leadMs = this.#clock.wallMs() - this.#clock.monotonicMs();
    return new Map(Array.from(this.#offsets, ([peer, offsetMs]) => [peer, offsetMs - leadMs]));
  }

  /** Returns the agreed time as a Unix timestamp in milliseconds, or undefined until a majority's clocks are known. */
  of(configuration: Configuration): number | undefined {
    const monotonicMs = this.#clock.monotonicMs();
    const agreedMs = quorumReached(configuration, (nodeId) => {
      if (nodeId === this.#self) return this.#clock.wallMs();
      const offset = this.#offsets.get(nodeId);
      return offset === undefined ? 0 : offset + monotonicMs;
    });
    return agreedMs === 0 ? undefined : Math.floor(agreedMs);
  }
}
