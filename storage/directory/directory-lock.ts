/**
 * Prevents a data directory from being opened twice, by the same process or another one.
 *
 * The operating system holds the lock and releases it when the process dies. A PID file would be stale after a crash,
 * and ambiguous between two containers that both run as PID 1.
 */
import { open, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { tryLock } from "fs-native-extensions";
import { DirectoryInUseError, DirectoryNotWritableError } from "../errors.js";

/** Name of the lock file in the data directory. */
export const LOCK_NAME = "lock";

/**
 * Locks the directory and returns the lock file's handle. Closing the handle releases the lock. Never delete the file,
 * or another process could create and lock a new one.
 *
 * Throws `DirectoryInUseError` or `DirectoryNotWritableError`.
 */
export async function lockDirectory(directory: string): Promise<FileHandle> {
  let file: FileHandle | undefined;
  try {
    file = await open(join(directory, LOCK_NAME), "a", 0o600);
    if (tryLock(file.fd)) return file;
  } catch (cause) {
    await file?.close();
    throw new DirectoryNotWritableError(directory, cause);
  }
  await file.close();
  throw new DirectoryInUseError(directory);
}
