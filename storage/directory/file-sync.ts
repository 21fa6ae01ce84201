/**
 * The three calls that flush files to stable storage, behind an interface so that tests can count, delay or fail them.
 * This module also implements atomic replacement of small files.
 *
 * Source: Pillai et al., "All File Systems Are Not Created Equal", OSDI 2014, section 4 (atomic replacement).
 */
import * as fs from "node:fs";
import { open, rename, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";

export interface FileSync {
  /** Waits until the file's data, and the metadata needed to read it back, are on stable storage. */
  fdatasync(descriptor: number): Promise<void>;
  /** Like `fdatasync`, but includes all metadata. For a directory, syncs its entries. */
  fsync(descriptor: number): Promise<void>;
  /** Writes to a file that was opened with `DURABLE_WRITES`, and waits until the bytes are on stable storage. */
  writeDurably(descriptor: number, bytes: Uint8Array, position: number): Promise<void>;
}

/**
 * The `open` flag for files used with `writeDurably`. It is O_DSYNC only on Linux, where that is known to be equivalent
 * to fdatasync. On macOS, O_DSYNC does not flush the drive's cache.
 */
export const DURABLE_WRITES = process.platform === "linux" ? fs.constants.O_DSYNC : 0;

/** The implementation that makes real system calls. */
export const systemFileSync: FileSync = {
  fdatasync: promisify(fs.fdatasync),
  fsync: promisify(fs.fsync),
  writeDurably: (descriptor, bytes, position) =>
    new Promise((resolve, reject) => {
      fs.write(descriptor, bytes, 0, bytes.length, position, (error, written) => {
        if (error !== null) reject(error);
        else if (written === 0) reject(new Error(`wrote none of ${bytes.length} bytes`));
        // After a short write, write the remaining bytes. That surfaces the underlying error, such as a full
        // copy-on-write file system.
        else if (written < bytes.length)
          resolve(systemFileSync.writeDurably(descriptor, bytes.subarray(written), position + written));
        else resolve(DURABLE_WRITES === 0 ? systemFileSync.fdatasync(descriptor) : undefined);
      });
    }),
};

/** Makes a directory's entries durable. */
export async function syncDirectory(path: string, sync: Pick<FileSync, "fsync">): Promise<void> {
  const directory = await open(path, "r");
  try {
    await sync.fsync(directory.fd);
  } finally {
    await directory.close();
  }
}

/**
 * Atomically creates or replaces a file, so that after a crash it has either the old or the new content. The file is
 * durable when the promise resolves.
 */
export async function replaceFile(
  path: string,
  content: string | Uint8Array | readonly Uint8Array[],
  sync: FileSync,
): Promise<void> {
  const temporary = `${path}.new`;
  const file = await open(temporary, "w", 0o600);
  try {
    await writeFile(file, content);
    await sync.fsync(file.fd);
  } finally {
    await file.close();
  }
  await rename(temporary, path);
  await syncDirectory(dirname(path), sync);
}
