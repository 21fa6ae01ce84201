/**
 * Quorum arithmetic. A configuration has one set of voters, or two during the joint step of a move (R30). With two
 * sets, every decision needs a majority of each.
 *
 * Source: Ongaro, "Consensus: Bridging Theory and Practice", section 4.3 (joint consensus).
 */
import type { NodeId } from "../../core/ids.js";
import { isQuorum, majorityOf, votersOf, type Configuration } from "../../ring/configuration.js";

export function isVoter(configuration: Configuration, nodeId: NodeId): boolean {
  return configuration.voters.some((set) => set.includes(nodeId));
}

/** Whether the node is a voter or a learner. */
export function isReplica(configuration: Configuration, nodeId: NodeId): boolean {
  return configuration.learners.includes(nodeId) || isVoter(configuration, nodeId);
}

/** Returns the voters, followed by the learners. */
export function replicasOf(configuration: Configuration): NodeId[] {
  return [...votersOf(configuration), ...configuration.learners];
}

/**
 * Returns the highest value that a majority of every voter set has reached, given each voter's value. Used to compute
 * the commit index from match indexes, and the confirmed read round.
 */
export function quorumReached(configuration: Configuration, reached: (nodeId: NodeId) => number): number {
  let lowest = Infinity;
  for (const set of configuration.voters) {
    if (set.length === 3) {
      // Fast path for the usual three voters: take the median without allocating or sorting.
      const [a, b, c] = [reached(set[0]!), reached(set[1]!), reached(set[2]!)];
      lowest = Math.min(lowest, Math.max(Math.min(a, b), Math.min(c, Math.max(a, b))));
      continue;
    }
    const sorted = set.map(reached).sort((a, b) => b - a);
    lowest = Math.min(lowest, sorted[majorityOf(set.length) - 1] ?? 0);
  }
  return lowest;
}

export type TallyOutcome = "open" | "won" | "lost";

/** Counts yes and no votes, once per voter. */
export class Tally {
  readonly #configuration: Configuration;
  readonly #replies = new Map<NodeId, boolean>();

  constructor(configuration: Configuration) {
    this.#configuration = configuration;
  }

  add(nodeId: NodeId, yes: boolean): void {
    if (!this.#replies.has(nodeId)) this.#replies.set(nodeId, yes);
  }

  get outcome(): TallyOutcome {
    if (isQuorum(this.#configuration, (nodeId) => this.#replies.get(nodeId) === true)) return "won";
    // The vote is lost if there would be no quorum even if all remaining voters said yes.
    if (!isQuorum(this.#configuration, (nodeId) => this.#replies.get(nodeId) !== false)) return "lost";
    return "open";
  }
}
