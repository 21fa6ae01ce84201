/**
 * Whether a node that has just started has what its cluster wrote while it was away. Until then it is not ready, so that a
 * rolling restart waits: if the next node stopped now, partitions would have no majority that is up to date. Once the node has
 * caught up, this never holds it back again.
 *
 * The system group counts on learners too, and must have been read into memory: the check of the secrets relies on it (K2).
 */
import type { Clock } from "../../core/clock.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import { votersOf } from "../../ring/configuration.js";
import { memberOf, type Topology } from "../../ring/topology.js";

/** How long after its start the node waits for links to members that gossip says are alive. Milliseconds. */
const LINKS_MS = 10_000;

export interface StartupCatchUpOptions {
  readonly self: NodeId;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly isLive: (nodeId: NodeId) => boolean;
  readonly isLinked: (nodeId: NodeId) => boolean;
  /** The replicas that this node holds now. */
  readonly replicas: () => Iterable<Pick<PartitionReplica, "partition" | "consensus" | "catchUp">>;
  readonly topology: () => Topology;
  /** How much of the system group's log this node has read into memory. */
  readonly followedIndex: () => LogIndex;
}

export class StartupCatchUp {
  readonly #options: StartupCatchUpOptions;
  readonly #startedMs: number;
  #isComplete = false;

  constructor(options: StartupCatchUpOptions) {
    this.#options = options;
    this.#startedMs = options.clock.monotonicMs();
  }

  /** What is missing, in one line; empty from the moment when nothing is. */
  get complaint(): string {
    if (this.#isComplete) return "";
    const { self, topology } = this.#options;
    const { replaces } = memberOf(topology(), self) ?? {};
    if (replaces !== undefined) return `copying the partitions of ${replaces}, which this node replaces`;
    const behind = this.#countBehind();
    this.#isComplete = behind === 0;
    return this.#isComplete ? "" : `catching up with ${behind} partitions`;
  }

  #countBehind(): number {
    const { self, clock, isLive, isLinked, replicas, topology, followedIndex } = this.#options;
    const awaitsLinks = clock.monotonicMs() - this.#startedMs < LINKS_MS;
    const matters = (peer: NodeId): boolean => isLinked(peer) || (awaitsLinks && isLive(peer));
    let behind = 0;
    for (const { partition, consensus, catchUp } of replicas()) {
      const voters = votersOf(consensus.configuration);
      const isVoter = voters.includes(self);
      const isSystem = partition === topology().partitionCount;
      if (!isVoter && !isSystem) continue;
      const peers = voters.filter((peer) => peer !== self && matters(peer));
      const isUnread = isSystem && followedIndex() < consensus.commitIndex;
      const isEmptyAndAlone = !isVoter && followedIndex() === 0 && peers.length === 0;
      if (isUnread || isEmptyAndAlone || !peers.every((peer) => catchUp.hasCaughtUpWith(peer))) behind++;
    }
    return behind;
  }
}
