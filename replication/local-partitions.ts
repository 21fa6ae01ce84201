/** The replicas that this node holds, for the layer above: what it does with a partition's changes, it does beside one of them. */
import type { PartitionId } from "../core/ids.js";
import type { Position } from "../core/position.js";
import type { CachedView, PartitionView } from "./machine.js";
import type { ReadOptions } from "./partitions.js";

export interface LocalPartition {
  readonly partition: PartitionId;
  /** Whether this replica appends to the partition's log, as far as it knows, and can read all that was in it before. */
  readonly isProposing: boolean;
  /** Everything up to here can be read from `view`: read it first. */
  readonly position: Position;
  /** The applied state: committed changes only. */
  readonly view: PartitionView;
  /** What the lock rows of the applied state say. */
  locks(): readonly Uint8Array[];
  /** To be told when a read of `view` fails: what is corrupt costs the replica its vote, anything else ends the node. */
  readFailed(error: unknown): void;
  /** The time that a majority of the partition's voters has reached (X16): see `WriteContext`. */
  agreedMs(): number | undefined;
}

export interface LocalPartitions {
  localPartitions(): Iterable<LocalPartition>;
  localPartition(partition: PartitionId): LocalPartition | undefined;
}

export interface CachedPartitions {
  /**
   * The partition's rows in memory, if this node may answer such a read without waiting or asking anybody (R37). To be used
   * at once.
   */
  cachedView(partition: PartitionId, options: ReadOptions): CachedView | undefined;
}
