/**
 * Limits the log entry size of a single-item write, since each of up to 25 indexes may hold its own copy of the item.
 */
import { validationError } from "../../core/errors.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import { MEBIBYTE } from "../../replication/message-limits.js";
import { STORED_ITEM_BYTES_MAX, WRITE_BYTES_MAX } from "../commands/size-limits.js";
import { isChangeKey } from "../records/change-record.js";
import { localIndexOfKey } from "../records/record-key.js";
import { expandedLengthOf } from "../records/stored-item.js";

/**
 * Throws ValidationException if the item or the entry is too large. The first effect must be the item itself. The
 * item's bytes are counted only once, because the log stores a single copy even if several effects share them.
 */
export function checkEntrySize(effects: readonly Effect[]): void {
  const first = effects[0]?.value;
  let bytes = first?.length ?? 0;
  if (bytes > STORED_ITEM_BYTES_MAX)
    throw validationError(
      `The item is too large: more than ${STORED_ITEM_BYTES_MAX / MEBIBYTE} MB of JSON with its numbers written out`,
    );
  for (const { value } of effects) if (value !== first) bytes += value?.length ?? 0;
  if (bytes > WRITE_BYTES_MAX)
    throw validationError(
      `The item is too large: more than ${WRITE_BYTES_MAX / MEBIBYTE} MB of JSON with its index rows and stream record`,
    );
}

/**
 * Returns the total size of the effects' keys and values. Change rows do not count, so that an archive never makes a
 * transaction too large; see TRANSACTION_ITEMS_BYTES_MAX. Items and index rows count with their expanded length (E12).
 */
export function bytesOfEffects(effects: readonly Effect[]): number {
  let bytes = 0;
  for (const { key, value } of effects)
    if (!isChangeKey(key))
      bytes += key.length + (holdsItem(key) ? expandedLengthOf(value) : (value?.length ?? 0));
  return bytes;
}

function holdsItem(key: Uint8Array): boolean {
  return key[0] === RecordKind.item || key[0] === RecordKind.outbox || localIndexOfKey(key) > 0;
}
