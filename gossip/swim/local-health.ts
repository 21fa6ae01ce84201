/**
 * Estimates how likely it is that this node is the slow one. The score rises when its probes fail, when its relays do
 * not reply, and when it has to refute a suspicion. The node probes less often and waits longer in proportion to the
 * score.
 *
 * Source: Lifeguard (arXiv 1707.00788), §IV-A "Local Health Multiplier". The events and weights are memberlist's.
 */
export class LocalHealth {
  /** Invariant: 0 (healthy) <= score <= max. */
  #score = 0;
  readonly #max: number;

  /** A `max` of 0 disables the multiplier. */
  constructor(max: number) {
    this.#max = max;
  }

  get score(): number {
    return this.#score;
  }

  /** Scales a duration by a factor between 1 (healthy) and max + 1. */
  scale(ms: number): number {
    return ms * (this.#score + 1);
  }

  probeSucceeded(): void {
    this.#add(-1);
  }

  /**
   * Records a failed probe. Relays that received our request send a nack before the probe's deadline, so each missing
   * nack suggests that *our* link or process is slow. If there were no relays, the failure itself counts.
   */
  probeFailed(relaysAsked: number, relaysHeard: number): void {
    this.#add(relaysAsked === 0 ? 1 : Math.max(0, relaysAsked - relaysHeard));
  }

  /** Records that this node had to refute a suspicion. */
  refuted(): void {
    this.#add(1);
  }

  /** Records that this process was paused. */
  stalled(): void {
    this.#add(1);
  }

  #add(delta: number): void {
    this.#score = Math.min(this.#max, Math.max(0, this.#score + delta));
  }
}
