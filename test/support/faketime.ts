import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, rmSync } from "node:fs";

/**
 * Returns the path of a library in Debian's libfaketime package, or undefined if the package is not installed.
 * Preloading the library shifts a process's clock. `libfaketimeMT` is the thread-safe variant.
 */
export function faketimeLibrary(name: "libfaketime" | "libfaketimeMT"): string | undefined {
  const { status, stdout } = spawnSync("dpkg", ["-L", "libfaketime"], { encoding: "utf8" });
  return status === 0 ? stdout.split("\n").find((file) => file.endsWith(`/${name}.so.1`)) : undefined;
}

/** Deletes the shared memory that libfaketime leaves behind when a process is killed. */
export function removeFaketimeFiles(): void {
  for (const name of readdirSync("/dev/shm")) {
    const [, pid] = /^(?:faketime_shm|sem\.faketime_sem)_(\d+)$/.exec(name) ?? [];
    if (pid !== undefined && !existsSync(`/proc/${pid}`)) rmSync(`/dev/shm/${name}`, { force: true });
  }
}
