/**
 * Lets any voter serve strong reads from its own rows (R43). After the reads have arrived, a majority that includes the
 * leader confirms that it still promises the leader's ballot, and the leader adds its commit index. No later ballot can
 * have committed anything before the reads began, so that index covers every acknowledged write. No clock is involved.
 *
 * Of three voters, the reader and one peer are that majority, so a barrier takes one round trip.
 *
 * Rejected alternative: leases, which save the round trip but serve stale reads when a clock is wrong (ADR 0038).
 *
 * Source: Ongaro's thesis, section 6.4 (read index). There, the leader collects the majority itself.
 */
import type { Ballot } from "../../core/ballot.js";
import type { Epoch, LogIndex, NodeId, PartitionId } from "../../core/ids.js";
import { isQuorum, votersOf, type Configuration } from "../../ring/configuration.js";
import type { BallotCheck, BallotCheckResult } from "./messages.js";

export class ReadBarrier implements BallotCheck {
  readonly partition: PartitionId;
  readonly epoch: Epoch;
  readonly ballot: Ballot;
  readonly #configuration: Configuration;
  readonly #confirmed: NodeId[] = [];
  #leaderCommitIndex: LogIndex | undefined;

  constructor(partition: PartitionId, configuration: Configuration, ballot: Ballot) {
    this.partition = partition;
    this.epoch = configuration.epoch;
    this.ballot = ballot;
    this.#configuration = configuration;
  }

  /** Records a voter's result, which it must have produced after the reads arrived. Returns whether it confirms. */
  add(nodeId: NodeId, { isConfirmed, commitIndex }: BallotCheckResult): boolean {
    if (!isConfirmed) return false;
    this.#confirmed.push(nodeId);
    if (nodeId === this.ballot.nodeId) this.#leaderCommitIndex = commitIndex;
    return true;
  }

  /** The index that the reads must see. Undefined until a majority and the leader have confirmed. */
  get readIndex(): LogIndex | undefined {
    return this.#isQuorum(this.#confirmed) ? this.#leaderCommitIndex : undefined;
  }

  /**
   * Returns the voters whose results are still needed: the leader, and then the fastest others. `delayMs` is Infinity
   * for a node that is unreachable. Returns undefined if too few are reachable.
   */
  votersToAsk(delayMs: (nodeId: NodeId) => number): NodeId[] | undefined {
    const chosen = [...this.#confirmed];
    if (this.#leaderCommitIndex === undefined) {
      if (delayMs(this.ballot.nodeId) === Infinity) return undefined;
      chosen.push(this.ballot.nodeId);
    }
    while (!this.#isQuorum(chosen)) {
      let fastest: NodeId | undefined;
      let fastestMs = Infinity;
      for (const nodeId of votersOf(this.#configuration)) {
        const ms = chosen.includes(nodeId) ? Infinity : delayMs(nodeId);
        if (ms < fastestMs) [fastest, fastestMs] = [nodeId, ms];
      }
      if (fastest === undefined) return undefined;
      chosen.push(fastest);
    }
    return chosen.slice(this.#confirmed.length);
  }

  #isQuorum(nodes: readonly NodeId[]): boolean {
    return isQuorum(this.#configuration, (nodeId) => nodes.includes(nodeId));
  }
}
