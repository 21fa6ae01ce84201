/**
 * The lock on a closed table whose items have not been swept yet. A read that finds an item must still learn that the
 * table is closed (F2). Replicas keep lock rows in memory, so this check needs no second read of the store.
 *
 *     key    lock kind, table id
 *     value  one byte; the lock of a transaction is longer
 */
import { keyAfter } from "../../core/bytes.js";
import { CoveyError } from "../../core/errors.js";
import { RecordKind } from "../../core/record-kind.js";
import { lockKey } from "../../replication/log/locks.js";
import type { Effect, PartitionView } from "../../replication/machine.js";
import { rangeOfKind, type KeyRange } from "./record-key.js";

/** Length of the record kind and table id, with which every item key begins. */
const TABLE_PREFIX_BYTES = 5;
const LOCKED = Uint8Array.of(0);

/** Returns the row that locks the table. */
export function tableLock(tableId: number): Effect {
  return { key: lockKey(rangeOfKind(RecordKind.item, tableId).gte), value: LOCKED };
}

/** Returns the range that holds only the table's lock, without the locks of its items. */
export function rangeOfTableLock(tableId: number): KeyRange {
  const { key } = tableLock(tableId);
  return { gte: key, lt: keyAfter(key) };
}

export function isTableLock(value: Uint8Array): boolean {
  return value.length === LOCKED.length;
}

/**
 * Throws ResourceNotFoundException if the item's table is locked. Call this before reading the item: the lock may be
 * gone afterwards.
 */
export function refuseLockedTable(itemKey: Uint8Array, view: Pick<PartitionView, "lockOf">): void {
  if (view.lockOf(itemKey.subarray(0, TABLE_PREFIX_BYTES)) !== undefined)
    throw new CoveyError("ResourceNotFoundException", "Requested resource not found");
}
