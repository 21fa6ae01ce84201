/** A local replica as seen by the layer above, which uses it to process the partition's changes on this node. */
import type { PartitionId } from "../core/ids.js";
import type { Position } from "../core/position.js";
import type { CachedView, PartitionView } from "./machine.js";
import type { ReadOptions } from "./partitions.js";

export interface LocalPartition {
  readonly partition: PartitionId;
  /** Whether this replica believes it is the leader and can read all entries from before its ballot. */
  readonly isProposing: boolean;
  /** `view` reflects all entries up to this position. Get the position before reading from `view`. */
  readonly position: Position;
  /** How often a transfer or a scrub has replaced rows. That need not change `position`. */
  readonly repairCount: number;
  /** The applied state, which includes only committed changes. */
  readonly view: PartitionView;
  /** The local copy that becomes the partition's child when it splits. */
  readonly twin: { isReadyFor(begin: number): boolean };
  /** Call when a read from `view` fails. Corruption quarantines the replica, and any other error stops the node. */
  readFailed(error: unknown): void;
  /**
   * Returns the latest timestamp that the clocks of a majority of the partition's voters have passed (X16). See
   * `WriteContext`.
   */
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
