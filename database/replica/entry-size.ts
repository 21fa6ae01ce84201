/** Bounds the log entry of a write to one item: each of 25 indexes may have its own copy of the item. */
import { validationError } from "../../core/errors.js";
import type { Effect } from "../../replication/machine.js";
import { MEBIBYTE } from "../../replication/message-limits.js";
import { STORED_ITEM_BYTES_MAX, WRITE_BYTES_MAX } from "../commands/size-limits.js";

/**
 * Throws ValidationException. The first effect is the item's own; the log stores its value only once, however many effects
 * share it.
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

/** Of their keys and values. */
export function bytesOfEffects(effects: readonly Effect[]): number {
  return effects.reduce((sum, { key, value }) => sum + key.length + (value?.length ?? 0), 0);
}
