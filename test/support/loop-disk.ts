/**
 * A disk of its own for a node under test: a file system in a file, on a loop device, that can lose its power, fill up and
 * freeze. Tests that use one declare `needs("loop disks")`.
 *
 * A guard process waits for the end of this one, however that comes, then thaws, unmounts and removes: no mount outlives
 * a test. The loop device goes with the mount.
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

export type FileSystem = "ext4" | "xfs";

export class LoopDisk {
  /** Where it is mounted. */
  readonly path: string;
  readonly #image: string;
  readonly #filler: string;
  readonly #guard: Guard;

  /** Makes and mounts it. The file takes room only for what is written. xfs needs 300 MiB. */
  constructor(options: { readonly bytes: number; readonly fileSystem?: FileSystem }) {
    const { bytes, fileSystem = "ext4" } = options;
    const directory = mkdtempSync(join(tmpdir(), "covey-disk-"));
    this.path = join(directory, "disk");
    this.#image = join(directory, "image");
    this.#filler = join(this.path, "filler");
    this.#guard = new Guard(CLEAN_UP, directory);
    try {
      // Processes with mounts of their own, such as those of a host on a network, see it come and go.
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

  /** From now on nothing reaches the disk, and what was not synced never did. Every call on its files fails. */
  cutPower(): void {
    run("xfs_io", "-x", "-c", "shutdown", this.path);
  }

  /** Gives the power back. Nobody may use it any more; the system may take a moment to close what an ended process had open. */
  async restorePower(): Promise<void> {
    await patiently(() => run("umount", this.path));
    // Another process that is just starting or ending may still have the mount in a namespace of its own. As long as one has,
    // mounting would give the old file system again, whose every call fails.
    await patiently(() => {
      const user = execFileSync("losetup", ["--associated", this.#image], { encoding: "utf8" });
      if (user !== "") throw new Error(`${this.path} is still busy: ${user}`);
    });
    this.#mount();
  }

  /** Every write waits until `thaw`. */
  freeze(): void {
    run("fsfreeze", "-f", this.path);
  }

  thaw(): void {
    run("fsfreeze", "-u", this.path);
  }

  /** Takes all the room that is left. */
  fill(): void {
    const { bfree, bsize } = statfsSync(this.path);
    // Most of it at once; it may be less by now, or not be had in one piece.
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

  /** Gives the room back. */
  empty(): void {
    rmSync(this.#filler, { force: true });
  }

  /** Resolves when nothing is left of it. */
  async remove(): Promise<void> {
    await this.#guard.run();
    if (readFileSync("/proc/mounts", "utf8").includes(this.path))
      throw new Error(`${this.path} is still mounted`);
  }

  #mount(): void {
    run("mount", "-o", "loop", this.#image, this.path);
  }
}

/** Again while something is busy. */
async function patiently(task: () => void): Promise<void> {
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
