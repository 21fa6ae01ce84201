/** Paged scans, for ranges that may be too large to read in one go. */
import { keyAfter } from "../../core/bytes.js";
import type { Family, Range, Reader, Row } from "../../storage/store.js";
import { BATCH_BYTES_MAX } from "../message-limits.js";

/** Yields the rows in ascending order, at most `limit` at a time. No page is empty. */
export async function* pagesOf(
  reader: Reader,
  family: Family,
  { gte, lt, limit }: Omit<Range, "reverse">,
): AsyncGenerator<readonly Row[]> {
  for (let from = gte; ;) {
    const rows = await reader.scan(family, { gte: from, lt, limit });
    if (rows.length > 0) yield rows;
    if (rows.length < limit) return;
    from = keyAfter(rows.at(-1)!.key);
  }
}

/**
 * Returns how many log entries to scan at once, based on their average size (`bytes / count`). The store limits scans by rows,
 * not bytes, so with large entries a fixed limit would reread the whole log for every chunk.
 */
export function entriesPerScan(count: number, bytes: number, countMax: number): number {
  if (bytes <= BATCH_BYTES_MAX) return countMax;
  return Math.min(countMax, Math.max(1, Math.floor((count * BATCH_BYTES_MAX) / bytes)));
}
