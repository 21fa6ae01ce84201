/** What rounds and bases ask of partitions: their clocks, their change rows and their items. */
import type { Epoch, PartitionId } from "../../core/ids.js";
import { MEBIBYTE } from "../../replication/message-limits.js";
import {
  REPEATABLE,
  type Consistency,
  type Partitions,
  type PartitionRequests,
} from "../../replication/partitions.js";
import {
  decodeClockState,
  decodeMarkResult,
  decodeOpenedPage,
  type ArchiveRead,
  type ClockState,
} from "../commands/change-commands.js";
import { encodeReadRequest } from "../commands/read-request.js";
import { encodeCommand } from "../commands/write-command.js";
import { isOldItemKey, itemKeyOfChangeKey, secondOfChangeKey } from "../records/change-record.js";
import { splitItemKey, tableIdOfItemKey } from "../records/record-key.js";
import type { ChangeRows } from "../replica/change-rows.js";

export type { ClockState };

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

/**
 * Reads are strong by default, and all methods are safe to repeat. They reject with CoveyError if the partition does not reply
 * in time. Seconds are Unix seconds.
 */
/** A page of items is one step of background work (S25). */
const SCAN_BYTES_MAX = 128 * 1024;

export class PartitionChanges {
  readonly #partitions: PartitionRequests;
  readonly #rows: ChangeRows;
  readonly #pageBytes: number;

  /** A page ends with the item or change that brings it to `pageBytes`. */
  constructor(partitions: PartitionRequests, rows: ChangeRows, pageBytes = MEBIBYTE) {
    this.#partitions = partitions;
    this.#rows = rows;
    this.#pageBytes = pageBytes;
  }

  /** Returns an instance whose requests name the depths that `partitions` has (L9). */
  at(partitions: Partitions): PartitionChanges {
    return new PartitionChanges(partitions, this.#rows, this.#pageBytes);
  }

  /** Returns cluster time (B4) in Unix milliseconds, or 0 until this node has heard from most of the system group. */
  clusterMs(): number {
    return this.#rows.clusterMs() ?? 0;
  }

  /** Returns the latest second of a change that this node has written as a leader, or 0. */
  latestChangeSecond(): number {
    return this.#rows.latestSecond;
  }

  async readClock(partition: PartitionId, consistency: Consistency = "strong"): Promise<ClockState> {
    return decodeClockState(await this.#read(partition, { kind: "clock" }, consistency));
  }

  /**
   * Raises the clock to at least `second` (B5), and deletes the change rows before the second `trimBelow` (B7). Resolves
   * to the state after that, and to the partition's epoch at its last unsafe recovery (B16). A mark that changes nothing
   * is not logged.
   */
  async mark(
    partition: PartitionId,
    { second, trimBelow }: { readonly second: number; readonly trimBelow: number },
  ): Promise<ClockState & { readonly recoveryEpoch: Epoch }> {
    const command = encodeCommand({ kind: "mark", second, trimBelow });
    const recoveryEpoch = decodeMarkResult(await this.#partitions.write(partition, command, REPEATABLE));
    return { ...(await this.readClock(partition)), recoveryEpoch };
  }

  /**
   * Reads a page of the changes from second `from` up to, but not including, second `to`. They are ordered by second, and
   * then as in the log. Pass `next` as `after` to continue; a page can be empty without being the last. If `trimmed` is
   * greater than `from`, changes may be missing (B8).
   */
  async readChanges(
    partition: PartitionId,
    {
      from,
      to,
      after,
    }: { readonly from: number; readonly to: number; readonly after?: Uint8Array | undefined },
  ): Promise<{ changes: Change[]; next?: Uint8Array | undefined; trimmed: number }> {
    const request = { kind: "changes", from, to, after, bytesMax: this.#pageBytes } as const;
    const { rows, next, trimmed } = decodeOpenedPage(await this.#read(partition, request));
    const changes: Change[] = [];
    for (const { key, value } of rows) {
      const item = value.length === 0 ? undefined : value;
      if (isOldItemKey(key)) {
        changes.push({ ...changes.pop()!, old: { item } });
      } else {
        const itemKey = itemKeyOfChangeKey(key);
        const tableId = tableIdOfItemKey(itemKey);
        changes.push({ tableId, second: secondOfChangeKey(key), ...splitItemKey(itemKey), item });
      }
    }
    return { changes, next, trimmed };
  }

  /**
   * Reads a page of a table's items, ordered by token and key. Pass `next` as `after` to continue. Works on a DELETING
   * table until the partition has closed it, and then throws ResourceNotFoundException.
   */
  async scanItems(
    partition: PartitionId,
    tableId: number,
    after?: Uint8Array,
  ): Promise<{ items: StoredItem[]; next?: Uint8Array | undefined }> {
    const bytesMax = Math.min(this.#pageBytes, SCAN_BYTES_MAX);
    const request = { kind: "items", tableId, after, bytesMax } as const;
    const { rows, next } = decodeOpenedPage(await this.#read(partition, request));
    return { items: rows.map(({ key, value }) => ({ ...splitItemKey(key), item: value })), next };
  }

  #read(
    partition: PartitionId,
    request: ArchiveRead,
    consistency: Consistency = "strong",
  ): Promise<Uint8Array> {
    return this.#partitions.read(partition, encodeReadRequest(request), { consistency });
  }
}
