/**
 * Rows that end the key ranges of items and index rows. rocksdb-native gives its iterators no upper bound, so a scan
 * steps over deleted rows until it finds a live one, even beyond its range. Without these rows, a scan of the newest
 * table would step over the index rows and locks of every table that was deleted since the last compaction.
 */
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import { rangeOfKind } from "./record-key.js";

/** No table has this id. */
const LAST_TABLE_ID = 0xffff_ffff;
const KINDS = [RecordKind.item, RecordKind.localIndex, RecordKind.globalIndex, RecordKind.expiry];

export const SCAN_GUARDS: readonly Effect[] = KINDS.map((kind) =>
  scanGuard(rangeOfKind(kind, LAST_TABLE_ID).gte),
);

export function scanGuard(key: Uint8Array): Effect {
  return { key, value: Uint8Array.of(0) };
}
