/**
 * The ballast is a file that reserves disk space, so that a node can restart after its disk fills up.
 *
 * RocksDB needs free space to open, because it flushes its log to table files before deleting the log. When a write
 * fails on a full disk, the ballast is deleted and the process exits (R15), which leaves room for the next start. The
 * ballast is recreated at startup once the free space is at least twice its size.
 *
 * The contents are random, because a file system may not allocate any space for zeros or holes.
 */
import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { open, rename, stat, statfs } from "node:fs/promises";
import { dirname, join } from "node:path";
import { unlessMissing } from "./missing-file.js";

const FILE_NAME = "ballast";
const BLOCK_BYTES = 1024 * 1024;

/**
 * Creates a ballast file of `bytes` in `directory`, unless one exists or less than twice that much space is free. Does
 * nothing if `bytes` is 0.
 */
export async function ensureBallast(directory: string, bytes: number): Promise<void> {
  const path = join(directory, FILE_NAME);
  if (bytes === 0 || (await unlessMissing(stat(path))) !== undefined) return;
  const { bavail, bsize } = await statfs(dirname(path));
  if (bavail * bsize < 2 * bytes) return;
  const unfinished = `${path}.new`;
  const file = await open(unfinished, "w", 0o600);
  try {
    const block = randomBytes(Math.min(BLOCK_BYTES, bytes));
    for (let written = 0; written < bytes; written += block.length) {
      await file.write(block, 0, Math.min(block.length, bytes - written));
    }
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(unfinished, path);
}

/**
 * Deletes the ballast, if there is one. This is synchronous because the process exits as soon as the failure is
 * reported, which would abort an asynchronous delete.
 */
export function dropBallast(directory: string): void {
  rmSync(join(directory, FILE_NAME), { force: true });
  rmSync(join(directory, `${FILE_NAME}.new`), { force: true });
}

/** Whether an error from Node or RocksDB means that the disk is full. */
export function isDiskFull(error: unknown): boolean {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOSPC" || /no space left/i.test(cause.message))
      return true;
  }
  return false;
}
