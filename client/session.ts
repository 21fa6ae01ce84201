/**
 * Tracks the log index of this client's latest write to each partition. Eventual reads send this index, and the node
 * waits briefly until it has applied it. The client therefore reads its own writes on any node.
 */
import type { LogIndex, PartitionId } from "../core/ids.js";

export interface Written {
  readonly partition: PartitionId;
  readonly index: LogIndex;
}

export class Session {
  readonly #written = new Map<PartitionId, Written>();

  wrote(written: Written): void {
    const before = this.#written.get(written.partition);
    if (before === undefined || before.index < written.index) this.#written.set(written.partition, written);
  }

  /** Returns the writes that a read of `partition` must reflect, or those of all partitions if it is undefined. */
  writtenTo(partition: PartitionId | undefined): readonly Written[] {
    if (partition === undefined) return [...this.#written.values()];
    const written = this.#written.get(partition);
    return written === undefined ? NONE : [written];
  }
}

const NONE: readonly Written[] = [];
