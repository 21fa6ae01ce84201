/**
 * Bounds the log entry of a write to one item. An entry that does not fit in a message between nodes (32 MB) would stop its
 * partition. The JSON of a 400 KB item can take 3.6 MB, and each of 25 indexes may have its own copy.
 */
import { validationError } from "../../core/errors.js";
import type { Effect } from "../../replication/machine.js";

/** Leaves room for the keys, and for a result that shows the item. */
const VALUE_BYTES_MAX = 24 * 1024 * 1024;

/** Throws ValidationException. The log stores the first value only once, however many effects share it. */
export function checkEntrySize(effects: readonly Effect[]): void {
  const first = effects[0]?.value;
  let bytes = first?.length ?? 0;
  for (const { value } of effects) if (value !== first) bytes += value?.length ?? 0;
  if (bytes > VALUE_BYTES_MAX)
    throw validationError(
      "The item is too large: more than 24 MB of JSON with its index rows and stream record",
    );
}
