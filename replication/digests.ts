/**
 * Digests report each replica's commit and applied indexes to its peers. Changes are sent several times a second, and
 * the full state is resent periodically in case a digest was lost.
 *
 * A replica syncs before it reports its applied index. Otherwise its peers could trim entries that it needs after a crash (R17).
 */
import { type LogIndex, type NodeId, type PartitionId, SYSTEM_PARTITION } from "../core/ids.js";
import type { NodeContext } from "./context/node-context.js";
import type { Digest } from "./messages.js";
import type { PartitionReplica } from "./partition/partition-replica.js";
import { isReplica, replicasOf } from "./consensus/quorum.js";

/**
 * Interval between full digests. An earlier digest may have been lost while the link stayed up, or may have arrived
 * before the receiver opened its replica.
 */
const FULL_DIGEST_MS = 3_000;

export interface DigestsOptions extends Pick<NodeContext, "clock" | "transport" | "store" | "fail"> {
  readonly digestMs: number;
  /** This node's replicas. */
  readonly replicas: ReadonlyMap<PartitionId, PartitionReplica>;
  /** Returns all other nodes that hold a replica of at least one partition. */
  readonly peers: () => Iterable<NodeId>;
}

export class Digests {
  readonly #options: DigestsOptions;
  /** Each peer's last reported applied index, by partition. */
  readonly #appliedByPeer = new Map<NodeId, Map<PartitionId, LogIndex>>();
  /** The applied index last sent to each peer, by partition, so that only changes are sent. */
  readonly #lastSent = new Map<NodeId, Map<PartitionId, LogIndex>>();
  readonly #listeners = new Set<() => void>();
  #nextMs = 0;
  #nextFullDigestMs = 0;
  #isSyncing = false;

  constructor(options: DigestsOptions) {
    this.#options = options;
  }

  /** Returns a peer's applied index from its latest digest, or 0 if it has reported none. */
  appliedBy(peer: NodeId, partition: PartitionId): LogIndex {
    return this.#appliedByPeer.get(peer)?.get(partition) ?? 0;
  }

  /** Calls `listener` whenever a digest arrives or a link breaks. Returns a function that unsubscribes it. */
  onPeerChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Sends a digest to every peer now, without waiting for the next interval. */
  announce(): void {
    const { peers, transport } = this.#options;
    for (const peer of peers()) if (transport.isLinked(peer)) this.#send(peer);
  }

  receive(from: NodeId, digest: Digest): void {
    const now = this.#options.clock.monotonicMs();
    let applied = this.#appliedByPeer.get(from);
    if (applied === undefined) this.#appliedByPeer.set(from, (applied = new Map()));
    for (const progress of digest.partitions) {
      applied.set(progress.partition, progress.appliedIndex);
      this.#options.replicas.get(progress.partition)?.catchUp.peerCommitted(from, progress, now);
    }
    for (const listener of this.#listeners) listener();
  }

  linkCameUp(peer: NodeId): void {
    this.#send(peer);
  }

  /** Makes the next digest to this peer a full one, because the peer may have missed the last one. */
  linkBroke(peer: NodeId): void {
    this.#lastSent.delete(peer);
    for (const listener of this.#listeners) listener();
  }

  tick(nowMs: number): void {
    if (nowMs < this.#nextMs) return;
    this.#nextMs = nowMs + this.#options.digestMs;
    if (nowMs >= this.#nextFullDigestMs) {
      this.#nextFullDigestMs = nowMs + FULL_DIGEST_MS;
      this.#lastSent.clear();
    }
    if (!this.#startSync()) this.announce();
  }

  /**
   * Starts a sync of the store, and sends digests when it finishes. Returns false if there is nothing to sync, or if the
   * previous sync is still running.
   */
  #startSync(): boolean {
    if (this.#isSyncing) return false;
    const { replicas, store, fail } = this.#options;
    const indexes = new Map<PartitionReplica, LogIndex>();
    for (const replica of replicas.values())
      if (needsSync(replica)) indexes.set(replica, replica.visibleIndex);
    if (indexes.size === 0) return false;
    this.#isSyncing = true;
    store
      .write([], { sync: "group" })
      .then(() => {
        this.#isSyncing = false;
        for (const [replica, index] of indexes) replica.syncedIndex = index;
        this.announce();
      })
      .catch(fail);
    return true;
  }

  #send(peer: NodeId): void {
    const { clock, replicas, transport } = this.#options;
    let lastSent = this.#lastSent.get(peer);
    if (lastSent === undefined) this.#lastSent.set(peer, (lastSent = new Map()));
    const partitions = [];
    for (const [partition, replica] of replicas) {
      const { consensus, visibleIndex, syncedIndex } = replica;
      // Take the minimum, because installing a snapshot can roll the replica back to before its last sync (R40).
      const appliedIndex = needsSync(replica) ? Math.min(syncedIndex, visibleIndex) : visibleIndex;
      if (lastSent.get(partition) === appliedIndex) continue;
      if (!isReplica(consensus.configuration, peer)) continue;
      lastSent.set(partition, appliedIndex);
      partitions.push({
        partition,
        epoch: consensus.configuration.epoch,
        commitIndex: consensus.commitIndex,
        commitBallot: consensus.commitBallot,
        appliedIndex,
      });
    }
    if (partitions.length > 0) transport.send(peer, { kind: "digest", wallMs: clock.wallMs(), partitions });
  }
}

/**
 * Whether the replica has applied entries that must be synced before it reports them. The system group is exempt: a sync
 * would delay operations such as CreateTable, which wait for its digests, and it is small enough to copy again.
 */
function needsSync({ partition, consensus, syncedIndex, visibleIndex }: PartitionReplica): boolean {
  return (
    syncedIndex !== visibleIndex &&
    partition !== SYSTEM_PARTITION &&
    replicasOf(consensus.configuration).length > 1
  );
}
