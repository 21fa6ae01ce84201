/**
 * Tracks the log index of this client's latest write to each partition. Eventually consistent reads include this index,
 * and the node waits briefly until it has applied the log that far. This lets the client read its own writes on any
 * node.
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
