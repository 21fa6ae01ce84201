import { spawnSync } from "node:child_process";

/**
 * The path of a library of Debian's libfaketime, which shifts the clock of a process that preloads it. `libfaketimeMT` is
 * the thread-safe one. Returns undefined if the package is not installed.
 */
export function faketimeLibrary(name: "libfaketime" | "libfaketimeMT"): string | undefined {
  const { status, stdout } = spawnSync("dpkg", ["-L", "libfaketime"], { encoding: "utf8" });
  return status === 0 ? stdout.split("\n").find((file) => file.endsWith(`/${name}.so.1`)) : undefined;
}
