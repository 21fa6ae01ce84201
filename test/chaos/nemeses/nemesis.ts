/** The interface that every fault implements. */
import type { Random } from "../../../core/random.js";
import type { Cluster } from "../cluster/cluster.js";

export interface FaultContext {
  readonly cluster: Cluster;
  /** The running members that the fault may target, in random order. */
  readonly nodes: readonly string[];
  readonly random: Random;
  /** Resolves when the fault has lasted long enough. Await it once, before healing the fault. */
  readonly hold: () => Promise<void>;
}

export interface Nemesis {
  readonly name: string;
  /** True if no partition loses its majority, so clients can still be served during the fault. */
  readonly isSurvivable: boolean;
  /**
   * Injects the fault, holds it and heals it. Resolves to a short description of the evidence that it took effect, and
   * rejects if it did not.
   */
  readonly strike: (strike: FaultContext) => Promise<string>;
}

/** Asserts that a fault actually took effect. */
export function assertFaultEffective(what: string, isInForce: boolean): void {
  if (!isInForce) throw new Error(`the fault was not in force: ${what}`);
}
