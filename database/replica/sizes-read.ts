/** Reads the sizes of many tables in one partition. One scan costs far less than a read for each table. */
import { keyAfter } from "../../core/bytes.js";
import type { PartitionView } from "../../replication/machine.js";
import type { SizesRequest } from "../commands/read-request.js";
import { statisticsKey } from "../records/record-key.js";
import { readTableStats, type ItemStats } from "../records/table-statistics-record.js";
import { LOCAL_INDEXES_MAX } from "../validation/table-spec.js";

const ROWS_PER_SCAN = 1_000;

/** Returns each table's item count, and the bytes of its items and index rows. */
export async function readSizes({ tableIds }: SizesRequest, view: PartitionView): Promise<ItemStats[]> {
  if (tableIds.length === 0) return [];
  const sizes = new Map(tableIds.map((id) => [id, { count: 0, bytes: 0 }]));
  let gte = statisticsKey(tableIds.reduce((a, b) => Math.min(a, b)));
  const lt = statisticsKey(tableIds.reduce((a, b) => Math.max(a, b)) + 1);
  // A table's key ends with its id. The keys of its global indexes' statistics continue from there.
  const tableKeyLength = gte.length;
  for (;;) {
    const rows = await view.scan({ gte, lt, limit: ROWS_PER_SCAN });
    for (const { key, value } of rows) {
      const size = sizes.get(new DataView(key.buffer, key.byteOffset).getUint32(tableKeyLength - 4));
      if (size === undefined) continue;
      const stats = readTableStats(value, LOCAL_INDEXES_MAX);
      if (key.length === tableKeyLength) size.count = stats[0]!.count;
      for (const { bytes } of stats) size.bytes += bytes;
    }
    if (rows.length < ROWS_PER_SCAN) return tableIds.map((id) => sizes.get(id)!);
    gte = keyAfter(rows.at(-1)!.key);
  }
}
