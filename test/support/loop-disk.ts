/**
 * A dedicated disk for a node under test: a file system on a loop device that can lose power, fill up and freeze. Tests
 * that use one declare `needs("loop disks")`.
 *
 * A guard process waits for this process to exit, even by a crash, and then thaws, unmounts and removes the disk, so no
 * mount outlives a test. Unmounting releases the loop device.
 */
import { execFileSync, spawnSync } from "node:child_process";
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statfsSync,
  truncateSync,
  writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Guard } from "./guard.js";

const TRIES_MAX = 100;
const PAUSE_MS = 200;

const CLEAN_UP = `
fsfreeze -u "$1/disk" 2> /dev/null
umount "$1/disk" 2> /dev/null || umount -l "$1/disk" 2> /dev/null
umount "$1" 2> /dev/null || umount -l "$1" 2> /dev/null
rm -rf --one-file-system "$1"
`;

/**
 * The flags with which `unshare` must make a mount namespace. By default, the namespace would keep the disks of other tests
 * mounted for as long as it lives, and their power could not be restored.
 */
export const OWN_MOUNTS = ["--mount", "--propagation", "slave"] as const;

export type FileSystem = "ext4" | "xfs";

export class LoopDisk {
  /** The mount point. */
  readonly path: string;
  readonly #image: string;
  readonly #filler: string;
  readonly #guard: Guard;

  /** Creates and mounts the disk, using a sparse image file. xfs needs at least 300 MiB. */
  constructor(options: { readonly bytes: number; readonly fileSystem?: FileSystem }) {
    const { bytes, fileSystem = "ext4" } = options;
    const directory = mkdtempSync(join(tmpdir(), "covey-disk-"));
    this.path = join(directory, "disk");
    this.#image = join(directory, "image");
    this.#filler = join(this.path, "filler");
    this.#guard = new Guard(CLEAN_UP, directory);
    try {
      // Make the directory a shared mount, so that the disk also appears in other mount namespaces, such as those of
      // test network hosts.
      run("mount", "--bind", directory, directory);
      run("mount", "--make-shared", directory);
      mkdirSync(this.path);
      closeSync(openSync(this.#image, "w"));
      truncateSync(this.#image, bytes);
      run(`mkfs.${fileSystem}`, "-q", this.#image);
      this.#mount();
    } catch (error) {
      void this.#guard.run();
      throw error;
    }
  }

  /** Simulates a power cut. Unsynced data is lost, and all further file operations fail. */
  cutPower(): void {
    run("xfs_io", "-x", "-c", "shutdown", this.path);
  }

  /**
   * Remounts the disk after a power cut. No process may still be using it, but the kernel can take a moment to close an
   * exited process's files.
   */
  async restorePower(): Promise<void> {
    await retryWhileBusy(() => run("umount", this.path));
    // Wait until the loop device is released. A process that is starting or exiting may still hold the mount in its own
    // namespace, and mounting too early would return the old file system, on which every call fails.
    await retryWhileBusy(() => {
      const user = execFileSync("losetup", ["--associated", this.#image], { encoding: "utf8" });
      if (user !== "") throw new Error(`${this.path} is still busy: ${user}`);
    });
    this.#mount();
  }

  /** Blocks all writes until `thaw` is called. */
  freeze(): void {
    run("fsfreeze", "-f", this.path);
  }

  thaw(): void {
    run("fsfreeze", "-u", this.path);
  }

  /** Fills all remaining space. */
  fill(): void {
    const { bfree, bsize } = statfsSync(this.path);
    // Allocate most of the space in one call. Requesting all of it could fail if free space has shrunk or is
    // fragmented.
    spawnSync("fallocate", ["-l", String(Math.floor(bfree * bsize * 0.95)), this.#filler], {
      stdio: "ignore",
    });
    const file = openSync(this.#filler, "a");
    try {
      for (const bytes of [1024 * 1024, 4096]) writeUntilFull(file, Buffer.alloc(bytes));
    } finally {
      closeSync(file);
    }
  }

  /** Frees the space taken by `fill`. */
  empty(): void {
    rmSync(this.#filler, { force: true });
  }

  /** Unmounts and deletes the disk. */
  async remove(): Promise<void> {
    await this.#guard.run();
    if (readFileSync("/proc/mounts", "utf8").includes(this.path))
      throw new Error(`${this.path} is still mounted`);
  }

  #mount(): void {
    run("mount", "-o", "loop", this.#image, this.path);
  }
}

/** Retries `task` while it fails with a "busy" error. */
async function retryWhileBusy(task: () => void): Promise<void> {
  for (let tries = 1; ; tries++) {
    try {
      task();
      return;
    } catch (error) {
      if (tries === TRIES_MAX || !String(error).includes("busy")) throw error;
      await delay(PAUSE_MS);
    }
  }
}

function run(program: string, ...args: string[]): void {
  execFileSync(program, args, { stdio: ["ignore", "ignore", "pipe"] });
}

function writeUntilFull(file: number, block: Buffer): void {
  try {
    for (;;) writeSync(file, block);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
  }
}
