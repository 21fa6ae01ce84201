/**
 * Gossip settings. The defaults are memberlist's LAN values, except for the suspicion settings. Those are tuned so that
 * every node in a cluster of 3 to 10 detects a crash within 8 seconds, while a node that pauses for 3 seconds is not
 * declared dead.
 */
export interface GossipConfig {
  /**
   * Interval between the probes that a node sends. Default 1,000. Halving it halves detection time and doubles traffic.
   */
  readonly probeIntervalMs: number;
  /**
   * Timeout for a direct probe, after which indirect probes start. Must be less than `probeIntervalMs`. Default 500.
   */
  readonly probeTimeoutMs: number;
  /** Number of members asked to probe on our behalf (k in SWIM §4.1). Default 3. */
  readonly indirectProbes: number;
  /**
   * Whether to retry a timed-out probe over TCP, which distinguishes a lossy or blocked UDP path from a dead node.
   * Default on.
   */
  readonly streamProbe: boolean;
  /** Interval between gossip-only rounds while updates are pending. Default 200. */
  readonly gossipIntervalMs: number;
  /** Number of members contacted in each gossip round. Default 3. */
  readonly gossipFanout: number;
  /** How long to keep gossiping to a member that was declared dead, so that it can refute the claim. Default 30,000. */
  readonly gossipToDeadMs: number;
  /** Each node sends an update `retransmitMultiplier × ceil(log10(n + 1))` times. Default 4. */
  readonly retransmitMultiplier: number;
  /** The minimum suspicion timeout is `suspicionMultiplier × max(1, log10 n) × probeIntervalMs`. Default 3. */
  readonly suspicionMultiplier: number;
  /** Ratio of the maximum to the minimum suspicion timeout. 1 gives SWIM's fixed timeout. Default 6. */
  readonly suspicionMaxMultiplier: number;
  /** Independent confirmations needed to reach the minimum suspicion timeout (k in Lifeguard §IV-B). Default 3. */
  readonly suspicionConfirmations: number;
  /** The maximum local health score (S in Lifeguard §IV-A). 0 disables local health. Default 8. */
  readonly localHealthMax: number;
  /** Whether packets to a suspect carry the suspicion as their first claim (Lifeguard §IV-C). Default on. */
  readonly tellSuspect: boolean;
  /**
   * Whether a few members probe a suspect ahead of schedule when they learn of the suspicion. The suspicion is then
   * confirmed or refuted within two probe intervals instead of a whole round. This is our own addition to SWIM and
   * Lifeguard. Default on.
   */
  readonly confirmEarly: boolean;
  /**
   * A timer that fires more than this late means that the process was paused. Deadlines are then extended by the length
   * of the pause. Default 300.
   */
  readonly stallMs: number;
  /**
   * Interval between full state syncs over TCP. Grows logarithmically with cluster size above 32 members. Default
   * 30,000.
   */
  readonly syncIntervalMs: number;
  /**
   * Interval between attempts to reach a dead member over TCP, which is how a long network partition heals. Default
   * 10,000.
   */
  readonly reconnectIntervalMs: number;
  /** Timeout for one TCP exchange, including the time to connect. Default 5,000. */
  readonly streamTimeoutMs: number;
  /** How long to remember a member that has died or left. Default 24 hours. */
  readonly forgetMs: number;
  /** Maximum number of members, including dead ones. Default 1,024. */
  readonly membersMax: number;
}

export const GOSSIP_DEFAULTS: GossipConfig = Object.freeze({
  probeIntervalMs: 1_000,
  probeTimeoutMs: 500,
  indirectProbes: 3,
  streamProbe: true,
  gossipIntervalMs: 200,
  gossipFanout: 3,
  gossipToDeadMs: 30_000,
  retransmitMultiplier: 4,
  suspicionMultiplier: 3,
  suspicionMaxMultiplier: 6,
  suspicionConfirmations: 3,
  localHealthMax: 8,
  tellSuspect: true,
  confirmEarly: true,
  stallMs: 300,
  syncIntervalMs: 30_000,
  reconnectIntervalMs: 10_000,
  streamTimeoutMs: 5_000,
  forgetMs: 24 * 3_600_000,
  membersMax: 1_024,
});

/** Numeric settings that may be zero. All others must be positive. */
const MAY_BE_ZERO: ReadonlySet<string> = new Set([
  "indirectProbes",
  "gossipToDeadMs",
  "suspicionConfirmations",
  "localHealthMax",
]);

/** Returns the defaults overridden by `changes`. Throws a RangeError that names the field if a value is invalid. */
export function gossipConfig(changes: Partial<GossipConfig> = {}): GossipConfig {
  const config = { ...GOSSIP_DEFAULTS, ...changes };
  for (const [field, value] of Object.entries(config)) {
    if (typeof value === "number" && !MAY_BE_ZERO.has(field) && !(value > 0))
      throw new RangeError(`gossip ${field} must be positive, not ${value}`);
  }
  if (config.probeTimeoutMs >= config.probeIntervalMs) {
    throw new RangeError(
      `gossip probeTimeoutMs (${config.probeTimeoutMs}) must be less than probeIntervalMs (${config.probeIntervalMs})`,
    );
  }
  return config;
}
