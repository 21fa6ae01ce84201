import { DEFAULT_REPLICA_SETTINGS, type ReplicaSettings } from "./consensus/replica-settings.js";

/** Replication's tuning parameters, with their units, defaults and trade-offs. */
export interface ReplicationSettings {
  readonly consensus: ReplicaSettings;
  /** Timeout for a client's request. */
  readonly requestTimeoutMs: number;
  /** Interval between checks for resends and timeouts. A lower value uses more CPU when idle. */
  readonly tickMs: number;
  /** Interval between digests, in which nodes report their commit and applied indexes. */
  readonly digestMs: number;
  /**
   * How long a turn may keep batching while an earlier one is being synced. 0 disables the delay. A longer delay gives
   * larger batches and frames under load, but slows strong reads during heavy writes.
   */
  readonly gatherMsMax: number;
  /**
   * How long a commit notice may wait to be replaced or to share a frame. A longer wait saves messages, but eventual
   * reads at followers must ask the leader in the meantime (R37).
   */
  readonly tellCommitMs: number;
  /** Range of the random delay before a request is retried at another replica. */
  readonly retryMs: readonly [number, number];
  /**
   * How long a strong read waits for the replies to its barrier, and then for a follower to apply the entries, before it goes
   * through the leader instead (R43). With a shorter time, a busy node does the work of both.
   */
  readonly barrierTimeoutMs: number;
  /**
   * How long a strong read waits for the leader before a quorum read is started as well (R8). The delay doubles for
   * each further attempt, and 0 disables quorum reads. A shorter delay hides slow leaders better, but under overload it
   * makes three replicas repeat the work of one.
   */
  readonly quorumReadAfterMs: number;
  /** Limits on the number and total size of a partition's writes that are queued or in flight at its leader. */
  readonly queueCountMax: number;
  readonly queueBytesMax: number;
  /** Maximum number of forwarded requests in flight on this node. */
  readonly forwardsMax: number;
  /** How long after its first attempt a client may retry an operation (R11). */
  readonly operationWindowMs: number;
  /** How long an attempt may be in transit before it reaches a node (R11). */
  readonly arrivalMs: number;
  /**
   * Maximum number of operations that a node remembers across all partitions, at about 40 bytes each. Above it, the
   * busiest partition's oldest operations are forgotten early, and retries that might repeat one of them are refused.
   */
  readonly operationCountMax: number;
  /**
   * A partition's log is trimmed when it exceeds this size, as far as every replica has applied it. Entries that are trimmed
   * before RocksDB flushes them are never written to a table file. A smaller size takes more range deletions.
   */
  readonly logBytesKept: number;
  /**
   * Size and age limits on the hints kept per partition for an absent replica (R17, R20). Age is measured from when an
   * entry was written. Once either limit is exceeded, the replica needs a transfer.
   */
  readonly hintBytesMax: number;
  readonly hintWindowMs: number;
  /** How long a node must be down before the next node on the ring also keeps its hints. */
  readonly standInAfterMs: number;
  /** Maximum number of partitions that catch up concurrently. Transfers that yield get as many slots again. */
  readonly catchUpsMax: number;
  /**
   * Maximum size of one reply to a catch-up, transfer or scrub request, not counting its last row. Must not exceed 512
   * KiB. The chunks of transfers have a lower limit of their own (S25).
   */
  readonly chunkBytesMax: number;
  /**
   * Interval between scrubs of each partition. With 0, scrubs run only on demand. A shorter interval finds silent
   * corruption sooner, but reads all data more often.
   */
  readonly scrubIntervalMs: number;
  /**
   * Timeout for a replica's reply to a scrub request, after which it is left out. The replica must read its whole state
   * before it can reply. It keeps an idle snapshot open for twice this time.
   */
  readonly scrubReplyTimeoutMs: number;
  /** How long a leader keeps its ballot before it hands it back to the preferred replica (R12). */
  readonly handOverAfterMs: number;
}

export const DEFAULT_REPLICATION_SETTINGS: ReplicationSettings = {
  consensus: DEFAULT_REPLICA_SETTINGS,
  requestTimeoutMs: 10_000,
  tickMs: 50,
  digestMs: 200,
  gatherMsMax: 4,
  tellCommitMs: 50,
  retryMs: [10, 80],
  barrierTimeoutMs: 100,
  quorumReadAfterMs: 500,
  queueCountMax: 4_096,
  queueBytesMax: 64 * 1024 * 1024,
  forwardsMax: 65_536,
  operationWindowMs: 600_000,
  arrivalMs: 60_000,
  operationCountMax: 8_000_000,
  logBytesKept: 64 * 1024,
  hintBytesMax: 64 * 1024 * 1024,
  hintWindowMs: 3 * 3_600_000,
  standInAfterMs: 60_000,
  catchUpsMax: 16,
  chunkBytesMax: 512 * 1024,
  scrubIntervalMs: 6 * 3_600_000,
  scrubReplyTimeoutMs: 15 * 60_000,
  handOverAfterMs: 15_000,
};
