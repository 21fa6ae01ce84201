/** A local replica, as exposed to the layer above, which processes a partition's changes on a node that holds it. */
import type { PartitionId } from "../core/ids.js";
import type { Position } from "../core/position.js";
import type { CachedView, PartitionView } from "./machine.js";
import type { ReadOptions } from "./partitions.js";

export interface LocalPartition {
  readonly partition: PartitionId;
  /** Whether this replica believes it is the leader and can read all entries from before its ballot. */
  readonly isProposing: boolean;
  /** `view` reflects everything up to this position. Read this before reading from `view`. */
  readonly position: Position;
  /** The applied state, which includes only committed changes. */
  readonly view: PartitionView;
  /** Returns the values of the lock rows in the applied state. */
  locks(): readonly Uint8Array[];
  /** Call when a read from `view` fails. Corruption quarantines the replica, and any other error stops the node. */
  readFailed(error: unknown): void;
  /** The time that a majority of the partition's voters have reached (X16). See `WriteContext`. */
  agreedMs(): number | undefined;
}

export interface LocalPartitions {
  localPartitions(): Iterable<LocalPartition>;
  localPartition(partition: PartitionId): LocalPartition | undefined;
}

export interface CachedPartitions {
  /**
   * Returns the partition's cached rows if this node may serve the read without waiting or contacting a peer (R37). The
   * view must be used immediately.
   */
  cachedView(partition: PartitionId, options: ReadOptions): CachedView | undefined;
}
