/** What the row cache needs to know about the keys in record-key.ts and attachment-key.ts. */
import { RecordKind } from "../../core/record-kind.js";
import type { KeyLayout } from "../../core/items/key-layout.js";

/** Where the partition key begins, behind kind, table, index and token. */
const PARTITION_KEY_AT: Readonly<Record<number, number>> = {
  [RecordKind.item]: 9,
  [RecordKind.localIndex]: 10,
  [RecordKind.globalIndex]: 11,
};
const LENGTH_BYTES = 2;

/** A collection is what one Query can read. `meta` has the statistics, which every write reads. */
export const CACHED_KEYS: KeyLayout = {
  kinds: [RecordKind.item, RecordKind.localIndex, RecordKind.globalIndex, RecordKind.meta],

  collectionLength(key) {
    const at = PARTITION_KEY_AT[key[0]!];
    if (at === undefined || key.length < at + LENGTH_BYTES) return 0;
    const length = at + LENGTH_BYTES + ((key[at]! << 8) | key[at + 1]!);
    return length <= key.length ? length : 0;
  },
};
