/**
 * Tracks the log index of this client's latest write to each partition. Eventually consistent reads include this index,
 * and the node waits briefly until it has applied the log that far. This lets the client read its own writes on any
 * node.
 *
 * A child partition inherits no index from its parent. Each of its replicas begins with all that was written before the
 * split (L10), and the parent's later indexes mean nothing in the child's log.
 */
import type { LogIndex, PartitionId } from "../core/ids.js";

export interface Written {
  readonly partition: PartitionId;
  readonly index: LogIndex;
}

export class Session {
  readonly #written = new Map<PartitionId, Written>();
  #highestPartition = -1;

  wrote(written: Written): void {
    this.#highestPartition = Math.max(this.#highestPartition, written.partition);
    const before = this.#written.get(written.partition);
    if (before === undefined || before.index < written.index) this.#written.set(written.partition, written);
  }

  /**
   * Returns the partition count that a call names: `known`, or 0 if this client has written to a newer partition. A
   * node that has not heard of that split either would otherwise read from the parent, and miss the write (L18).
   */
  partitionCount(known: number): number {
    return this.#highestPartition < known ? known : 0;
  }

  /**
   * Returns this client's latest write to `partition`, which a read must reflect. If `partition` is undefined, returns
   * the latest write to every partition.
   */
  writtenTo(partition: PartitionId | undefined): readonly Written[] {
    if (partition === undefined) return [...this.#written.values()];
    const written = this.#written.get(partition);
    return written === undefined ? NONE : [written];
  }
}

const NONE: readonly Written[] = [];
