/**
 * Tracks whether a node that has just started has caught up on the writes that it missed. Until then the node is not
 * ready, which pauses a rolling restart: stopping the next node now would leave partitions without an up-to-date
 * majority. Once the node has caught up, this check always passes.
 *
 * The system group is checked on learners too, and must be loaded into memory, because the check of the secrets relies
 * on it (K2).
 */
import type { Clock } from "../../core/clock.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import { votersOf } from "../../ring/configuration.js";
import { memberOf, type Topology } from "../../ring/topology.js";

/** How long after startup the node waits for links to members that gossip reports as alive. */
const LINKS_MS = 10_000;

export interface StartupCatchUpOptions {
  readonly self: NodeId;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly isLive: (nodeId: NodeId) => boolean;
  readonly isLinked: (nodeId: NodeId) => boolean;
  readonly replicas: () => Iterable<Pick<PartitionReplica, "partition" | "consensus" | "catchUp">>;
  readonly topology: () => Topology;
  /** Returns the last system group log index that this node has loaded into memory. */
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

  /** One-line not-ready reason. Always "" once the node has caught up. */
  get notReadyReason(): string {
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
