/** What rounds and bases ask of partitions: their clocks, their change rows and their items. */
import type { PartitionId } from "../../core/ids.js";

/** All values are Unix seconds. */
export interface ClockState {
  /** No later write to the partition gets an earlier second, except the finish of a lock (B1). */
  readonly clock: number;
  /** Change rows before this second may have been deleted. */
  readonly trimmed: number;
  /** The lowest second that a prepared transaction can still get (B6). Undefined if there is none. */
  readonly lowestLock: number | undefined;
}

export interface StoredItem {
  readonly token: number;
  /** Identifies the item within its token. */
  readonly key: Uint8Array;
  /** Canonical DynamoDB JSON. */
  readonly item: Uint8Array;
}

export interface Change extends Omit<StoredItem, "item"> {
  readonly tableId: number;
  readonly second: number;
  /** Undefined if the item was deleted. */
  readonly item: Uint8Array | undefined;
  /** Present while the archive keeps old items (B10). */
  readonly old?: { readonly item: Uint8Array | undefined };
}

export interface PartitionChanges {
  readClock(partition: PartitionId): Promise<ClockState>;
  mark(partition: PartitionId, mark: { second: number; trimBelow: number }): Promise<ClockState>;
  readChanges(
    partition: PartitionId,
    range: { from: number; to: number; after?: Uint8Array | undefined },
  ): Promise<{ changes: Change[]; next?: Uint8Array | undefined; trimmed: number }>;
  scanItems(
    partition: PartitionId,
    tableId: number,
    after?: Uint8Array,
  ): Promise<{ items: StoredItem[]; next?: Uint8Array | undefined }>;
  clusterMs(): number;
  latestChangeSecond(): number;
}
