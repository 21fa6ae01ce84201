/** Session state for one call: the log positions of the client's earlier writes and of the call's own writes (R37). */
import type { LogIndex, PartitionId } from "../../core/ids.js";
import type { covey } from "../../proto/generated/covey.js";
import type { Session } from "../../replication/partitions.js";

type Written = covey.v1.Written.$Properties;

export class CallSession implements Session {
  readonly partitionCount: number | undefined;
  readonly #before: ReadonlyMap<PartitionId, LogIndex> | undefined;
  readonly #written = new Map<PartitionId, LogIndex>();

  constructor(before: readonly Written[], partitionCount: number | undefined) {
    this.partitionCount = partitionCount;
    if (before.length > 0) this.#before = new Map(before.map(({ partition, index }) => [partition!, index!]));
  }

  writtenTo(partition: PartitionId): LogIndex {
    return this.#before?.get(partition) ?? 0;
  }

  wrote(partition: PartitionId, index: LogIndex): void {
    this.#written.set(partition, Math.max(index, this.#written.get(partition) ?? 0));
  }

  /** Log positions written by this call, or undefined if it wrote nothing. */
  get written(): Written[] | undefined {
    if (this.#written.size === 0) return undefined;
    return [...this.#written].map(([partition, index]) => ({ partition, index }));
  }
}
