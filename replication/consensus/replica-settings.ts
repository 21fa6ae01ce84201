/** Tuning parameters of the consensus protocol. */
export interface ReplicaSettings {
  /**
   * How long a voter refuses pre-votes after it last heard from the leader (R12). A longer time means fewer competing
   * elections but slower failover.
   */
  readonly leaderSilentMs: number;
  /** Timeout for one campaign. */
  readonly campaignMs: number;
  /** Range of the random backoff after a failed campaign. */
  readonly backoffMs: readonly [number, number];
  /** How long to wait for a reply before resending entries or a read round. */
  readonly resendMs: number;
  /** A leader with pending work steps down if it has not heard from a majority for this long (R13). */
  readonly quorumSilentMs: number;
  /** Maximum bytes of entries per Accept. At least one entry is always sent. */
  readonly acceptBytesMax: number;
  /** Maximum unacknowledged bytes per follower. Catch-up also pauses when more than this is waiting for the disk. */
  readonly windowBytesMax: number;
  /** Maximum bytes of committed log kept in memory for replicas that lag slightly. */
  readonly tailBytesMax: number;
}

export const DEFAULT_REPLICA_SETTINGS: ReplicaSettings = {
  leaderSilentMs: 1_000,
  campaignMs: 1_000,
  backoffMs: [50, 250],
  resendMs: 400,
  quorumSilentMs: 2_500,
  acceptBytesMax: 256 * 1024,
  windowBytesMax: 4 * 1024 * 1024,
  tailBytesMax: 128 * 1024,
};
