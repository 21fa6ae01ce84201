/** What the replicas of one node share: who they are, their store, time and transport, and what is bounded per node. */
import type { Clock } from "../../core/clock.js";
import type { BootId, NodeId, PartitionId } from "../../core/ids.js";
import type { ContinueTrace } from "../../core/request-trace.js";
import type { Random } from "../../core/random.js";
import type { Configuration } from "../../ring/configuration.js";
import type { CachedStore } from "../../storage/cache/cached-store.js";
import type { AgreedTime } from "../agreed-time.js";
import type { CatchUpSlots } from "./catch-up-slots.js";
import type { ElectionCounters } from "./election-counters.js";
import type { HandoffCounters } from "./handoff-counters.js";
import type { Corruption, IntegrityCounters } from "./integrity.js";
import type { Pace } from "./pace.js";
import type { ReplicationSettings } from "../settings.js";
import type { Row } from "../machine.js";
import type { Transport } from "../transport.js";
import type { Wakeable } from "./turn.js";

/** What the node gives to replication. */
export interface NodeParts {
  readonly self: NodeId;
  readonly store: CachedStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly transport: Transport;
  readonly settings: ReplicationSettings;
  /** Default: nothing is traced. */
  readonly continueTrace?: ContinueTrace | undefined;
}

export interface NodeContext extends NodeParts {
  readonly boot: BootId;
  /** Unique over the node's starts (R38), and over replicas that are closed and opened again. */
  readonly newTransferId: () => number;
  readonly agreedTime: AgreedTime;
  readonly catchUpSlots: CatchUpSlots;
  /** Of what replicas of this node are given while they catch up. */
  readonly catchUpPace: Pace;
  readonly elections: ElectionCounters;
  readonly handoff: HandoffCounters;
  /** Of what scrubs read from the disk. */
  readonly scrubPace: Pace;
  readonly counters: IntegrityCounters;
  /** Others are better asked: the disk has not answered for a while, or the node is about to stop and another voter is not. */
  readonly yields: (configuration: Configuration) => boolean;
  /** The machine has thrown on a command, or a payload is oversized. The command has changed nothing. To be logged. */
  readonly onCommandBug: (partition: PartitionId, error: unknown) => void;
  /**
   * A replica of this node may have changes in its outbox that can be read from its view. `added`, if given, has all rows
   * applied since the last call, in log order. They alias log entries.
   */
  readonly onOutbox: (partition: PartitionId, added?: readonly Row[]) => void;
  /** To be logged. */
  readonly onCorruption: (found: Corruption) => void;
  /** Has `flush` called at the end of this turn. */
  readonly wake: (partition: Wakeable) => void;
  /** The store failed or an invariant broke: the node must stop (R15). */
  readonly fail: (error: unknown) => void;
}
