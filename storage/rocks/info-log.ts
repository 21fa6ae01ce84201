/**
 * Limits the size of RocksDB's info log.
 *
 * RocksDB logs its activity to a file named LOG: a few kilobytes per flush, plus half a megabyte of statistics every
 * ten minutes for 130 families. rocksdb-native has no option to limit this, so we truncate the file when it gets too
 * large. RocksDB keeps writing at its old offset, which leaves a hole that uses no disk space. (`ls -l` counts the
 * hole, but `du` does not.)
 */
import { open, readdir, rm, stat, truncate } from "node:fs/promises";
import { join } from "node:path";

const LOG_BYTES_MAX = 16 * 1024 * 1024;

/** Number of old info logs to keep. RocksDB starts a new log on every open and would otherwise keep a thousand. */
const OLD_LOGS_KEPT = 2;

/** How much of the end of the log to search for errors. */
const TAIL_BYTES = 256 * 1024;
const BACKGROUND_ERROR = /Background IO error (.+?)(?:, reason \d+)?$/;

/** The unit of `blocks` in the result of `stat`. */
const STAT_BLOCK_BYTES = 512;

export async function removeOldInfoLogs(database: string): Promise<void> {
  const old = (await readdir(database)).filter((name) => name.startsWith("LOG.old.")).sort();
  for (const name of old.slice(0, -OLD_LOGS_KEPT)) await rm(join(database, name));
}

/** Truncates the log if it uses more than `bytesMax` on disk. */
export async function trimInfoLog(database: string, bytesMax = LOG_BYTES_MAX): Promise<void> {
  const path = join(database, "LOG");
  if ((await stat(path)).blocks * STAT_BLOCK_BYTES > bytesMax) await truncate(path);
}

/** Returns the latest background error message from RocksDB's log. RocksDB's API exposes only the number of errors. */
export async function backgroundErrorIn(database: string): Promise<string | undefined> {
  const file = await open(join(database, "LOG"), "r");
  try {
    const { size } = await file.stat();
    const tail = Buffer.alloc(Math.min(size, TAIL_BYTES));
    await file.read(tail, 0, tail.length, size - tail.length);
    const lines = tail.toString("latin1").split("\n");
    return lines.map((line) => BACKGROUND_ERROR.exec(line)?.[1]).findLast((found) => found !== undefined);
  } finally {
    await file.close();
  }
}
