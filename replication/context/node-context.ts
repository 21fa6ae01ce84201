/** State shared by all replicas of a node: its identity, store, clock, transport and per-node limits. */
import type { Background } from "../../core/background.js";
import type { Clock } from "../../core/clock.js";
import type { BootId, NodeId, PartitionId } from "../../core/ids.js";
import type { ContinueTrace } from "../../core/request-trace.js";
import type { Random } from "../../core/random.js";
import type { Scheduler } from "../../core/scheduler.js";
import type { Configuration } from "../../ring/configuration.js";
import type { CachedStore } from "../../storage/cache/cached-store.js";
import type { AgreedTime } from "../agreed-time.js";
import type { BarrierExchange } from "./barrier-exchange.js";
import type { CatchUpSlots } from "./catch-up-slots.js";
import type { ElectionCounters } from "./election-counters.js";
import type { HandoffCounters } from "./handoff-counters.js";
import type { Corruption, IntegrityCounters } from "./integrity.js";
import type { ReplicationSettings } from "../settings.js";
import type { Row } from "../machine.js";
import type { Transport } from "../transport.js";
import type { Wakeable } from "./turn.js";

/** The dependencies that the node supplies to replication. */
export interface NodeParts {
  readonly self: NodeId;
  readonly store: CachedStore;
  readonly clock: Clock;
  readonly random: Random;
  /** Schedules transfers, catching up and scrubs, together with the node's other background work. */
  readonly background: Background;
  readonly scheduler: Scheduler;
  readonly transport: Transport;
  readonly settings: ReplicationSettings;
  /** Whether this node's disk is in its reserve (S31). If omitted, it never is. */
  readonly isDiskFull?: (() => boolean) | undefined;
  /** If omitted, nothing is traced. */
  readonly continueTrace?: ContinueTrace | undefined;
}

export interface NodeContext extends NodeParts {
  readonly boot: BootId;
  /** Returns an id that is unique across node restarts (R38) and across reopened replicas. */
  readonly newTransferId: () => number;
  readonly agreedTime: AgreedTime;
  readonly barriers: BarrierExchange;
  readonly catchUpSlots: CatchUpSlots;
  /** Transfers that yield to clients can take hours, so they do not hold the slots that other replicas wait for (S25). */
  readonly yieldingSlots: CatchUpSlots;
  readonly elections: ElectionCounters;
  readonly writes: { proposed: number };
  readonly handoff: HandoffCounters;
  readonly counters: IntegrityCounters;
  /**
   * Whether this node should let another voter lead. True if its disk has stalled, or if it is shutting down and some
   * other voter is not.
   */
  readonly shouldYield: (configuration: Configuration) => boolean;
  /** Whether the node's store is barred from the cluster for good (R16). */
  readonly isFenced: (nodeId: NodeId) => boolean;
  /** Logs that the state machine threw on a command or that a payload was too large. The command had no effect. */
  readonly onCommandBug: (partition: PartitionId, error: unknown) => void;
  /**
   * Called when new outbox or queue rows may be readable from a local replica's view. If given, `added` holds all such rows
   * applied since the last call, in log order, as views into log entries.
   */
  readonly onOutbox: (partition: PartitionId, added?: readonly Row[]) => void;
  /** Called when these stream rows have become readable from a local replica's view. Without `keys`, any may have. */
  readonly onStreamRows?: ((partition: PartitionId, keys?: readonly Uint8Array[]) => void) | undefined;
  /** Logs detected corruption. */
  readonly onCorruption: (found: Corruption) => void;
  /** Schedules the partition's `flush` for the end of this turn. */
  readonly wake: (partition: Wakeable) => void;
  /** Stops the node after a store failure or a broken invariant (R15). */
  readonly fail: (error: unknown) => void;
}
