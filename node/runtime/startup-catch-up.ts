/**
 * Tracks whether a newly started node has caught up on the writes that it missed. Until it has, the node reports not
 * ready. This pauses a rolling restart, because stopping the next node would leave partitions without an up-to-date
 * majority. Once the check has passed, it never fails again.
 *
 * The system group is checked even if this node is only a learner in it. Its state must also be loaded into memory,
 * because the cluster secret check depends on it (K2).
 */
import type { Clock } from "../../core/clock.js";
import { type LogIndex, type NodeId, SYSTEM_PARTITION } from "../../core/ids.js";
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
  /** Returns the log index up to which this node has loaded the system group's state into memory. */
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
    const { self, clock, isLive, isLinked, replicas, followedIndex } = this.#options;
    const awaitsLinks = clock.monotonicMs() - this.#startedMs < LINKS_MS;
    const matters = (peer: NodeId): boolean => isLinked(peer) || (awaitsLinks && isLive(peer));
    let behind = 0;
    for (const { partition, consensus, catchUp } of replicas()) {
      const voters = votersOf(consensus.configuration);
      const isVoter = voters.includes(self);
      const isSystem = partition === SYSTEM_PARTITION;
      if (!isVoter && !isSystem) continue;
      const peers = voters.filter((peer) => peer !== self && matters(peer));
      const isUnread = isSystem && followedIndex() < consensus.commitIndex;
      const isEmptyAndAlone = !isVoter && followedIndex() === 0 && peers.length === 0;
      if (isUnread || isEmptyAndAlone || !peers.every((peer) => catchUp.hasCaughtUpWith(peer))) behind++;
    }
    return behind;
  }
}
