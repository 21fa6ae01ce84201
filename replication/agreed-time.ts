/**
 * Computes a partition's agreed time: the latest timestamp that the clocks of a majority of its voters have passed
 * (X16). A single wrong clock cannot push the result outside the range of the other clocks.
 */
import type { Clock } from "../core/clock.js";
import type { NodeId } from "../core/ids.js";
import type { Configuration } from "../ring/configuration.js";
import { quorumReached } from "./consensus/quorum.js";

/** How long a peer's report counts for `precise`. After a peer's clock is set back, its old reports last this long. */
const REPORT_MS = 10_000;

interface Report {
  /** The peer's wall clock minus our monotonic clock when the report arrived. */
  readonly offsetMs: number;
  readonly heardMs: number;
}

export class AgreedTime {
  readonly #self: NodeId;
  readonly #clock: Clock;
  /** Each peer's recent reports, oldest first. Offsets decrease, so the first is the greatest and the last is the latest. */
  readonly #reports = new Map<NodeId, readonly Report[]>();

  constructor(self: NodeId, clock: Clock) {
    this.#self = self;
    this.#clock = clock;
  }

  /** Records the wall clock that a peer reported. */
  heard(peer: NodeId, wallMs: number): void {
    const heardMs = this.#clock.monotonicMs();
    const offsetMs = wallMs - heardMs;
    const kept = (this.#reports.get(peer) ?? []).filter(
      (report) => report.offsetMs > offsetMs && heardMs - report.heardMs < REPORT_MS,
    );
    this.#reports.set(peer, [...kept, { offsetMs, heardMs }]);
  }

  /** Returns how far each peer's clock is ahead of our current wall clock, based on its last report. */
  offsets(): Map<NodeId, number> {
    const leadMs = this.#clock.wallMs() - this.#clock.monotonicMs();
    return new Map(Array.from(this.#reports, ([peer, reports]) => [peer, reports.at(-1)!.offsetMs - leadMs]));
  }

  /** Returns the agreed time as a Unix timestamp in milliseconds, or undefined until a majority's clocks are known. */
  of(configuration: Configuration): number | undefined {
    return this.#agreed(configuration, -1);
  }

  /**
   * Like `of`, but uses each peer's least delayed report of the last 10 seconds. Nodes then get nearly the same result,
   * even if some reports are slow (B4).
   */
  precise(configuration: Configuration): number | undefined {
    return this.#agreed(configuration, 0);
  }

  #agreed(configuration: Configuration, reportAt: 0 | -1): number | undefined {
    const monotonicMs = this.#clock.monotonicMs();
    const agreedMs = quorumReached(configuration, (nodeId) => {
      if (nodeId === this.#self) return this.#clock.wallMs();
      const offset = this.#reports.get(nodeId)?.at(reportAt)!.offsetMs;
      return offset === undefined ? 0 : offset + monotonicMs;
    });
    return agreedMs === 0 ? undefined : Math.floor(agreedMs);
  }
}
