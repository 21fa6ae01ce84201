/**
 * Reads a range of rows from a native iterator, bypassing its stream interface.
 *
 * An iterator costs three trips to the thread pool (open, read, close). Using it as a stream adds stream overhead and a
 * second, empty read. Calling the three steps directly lets us fetch a short range in one read and return without
 * waiting for the close.
 */
import type RocksDB from "rocksdb-native";
import type { Range, Row } from "../store.js";

/** Maximum rows per native read. The cost per row stops falling above 64. */
const READ_ROWS_MAX = 256;

/**
 * Returns the rows in `range`, which must be non-empty and have a limit of at least 1. `session` must be for the family
 * to scan. `onClosed` is called once, after the iterator has released the session.
 */
export async function scanRange(session: RocksDB, range: Range, onClosed: () => void): Promise<Row[]> {
  const rows: Row[] = [];
  const iterator = session.iterator(range, {
    reverse: range.reverse === true,
    limit: range.limit,
    capacity: Math.min(range.limit, READ_ROWS_MAX),
  });
  let ended = false;
  iterator.push = (row) => {
    if (row === null) ended = true;
    else rows.push(row);
    return true;
  };
  try {
    await new Promise<void>((resolve, reject) => {
      const next = (error: Error | null | undefined): void => {
        if (error) reject(error);
        else if (ended || rows.length >= range.limit) resolve();
        else void iterator._read(next);
      };
      void iterator._open(next);
    });
  } finally {
    void iterator._destroy(onClosed);
  }
  return rows;
}
