/** Paged scans, for ranges that may be too large to read in one go. */
import { keyAfter } from "../../core/bytes.js";
import type { Family, Range, Reader, Row } from "../../storage/store.js";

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
