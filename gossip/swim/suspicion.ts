/**
 * Computes how long a suspect has to refute a suspicion.
 *
 * The timeout starts out long, because the accuser may be the slow node. Each additional member whose probe fails makes
 * that less likely, so the timeout shrinks logarithmically and reaches its minimum after k confirmations.
 *
 * Source: Dadgar, Phillips, Currey, "Lifeguard: Local Health Awareness for More Accurate Failure Detection", arXiv
 * 1707.00788, §IV-B.
 */
import type { NodeId } from "../../core/ids.js";

/**
 * Returns the suspicion timeout. `confirmations` and `confirmationsNeeded` are C and K in the paper. If K is 0, the
 * result is `minMs`.
 */
export function suspicionTimeoutMs(options: {
  minMs: number;
  maxMs: number;
  confirmations: number;
  confirmationsNeeded: number;
}): number {
  const { minMs, maxMs, confirmations, confirmationsNeeded } = options;
  if (confirmationsNeeded < 1) return minMs;
  const shrunk = Math.log(confirmations + 1) / Math.log(confirmationsNeeded + 1);
  return Math.max(minMs, maxMs - (maxMs - minMs) * shrunk);
}

/**
 * Returns the minimum suspicion timeout. It grows with `memberCount`, because a refutation takes longer to spread in a
 * large cluster.
 */
export function suspicionMinMs(multiplier: number, memberCount: number, probeIntervalMs: number): number {
  return multiplier * Math.max(1, Math.log10(Math.max(1, memberCount))) * probeIntervalMs;
}

export interface SuspicionOptions {
  readonly startMs: number;
  readonly minMs: number;
  readonly maxMs: number;
  readonly confirmationsNeeded: number;
  readonly accuser: NodeId;
}

/** Tracks the accusers and deadline for one incarnation of a suspected member. */
export class Suspicion {
  readonly #options: SuspicionOptions;
  /** Invariant: holds the first accuser and at most `confirmationsNeeded` others. */
  readonly #accusers = new Set<NodeId>();
  #startMs: number;

  constructor(options: SuspicionOptions) {
    this.#options = options;
    this.#startMs = options.startMs;
    this.#accusers.add(options.accuser);
  }

  get accusers(): readonly NodeId[] {
    return [...this.#accusers];
  }

  get isConfirmed(): boolean {
    return this.#accusers.size > this.#options.confirmationsNeeded;
  }

  /** When the suspect will be declared dead. A confirmation never moves it later. */
  get deadlineMs(): number {
    const confirmations = this.#accusers.size - 1;
    return this.#startMs + suspicionTimeoutMs({ ...this.#options, confirmations });
  }

  /** Adds an accuser. Returns true if it counts as a new confirmation and should be gossiped. */
  confirm(accuser: NodeId): boolean {
    if (this.isConfirmed || this.#accusers.has(accuser)) return false;
    this.#accusers.add(accuser);
    return true;
  }

  /** Extends the deadline after a process pause of `ms`. */
  postpone(ms: number): void {
    this.#startMs += ms;
  }
}
