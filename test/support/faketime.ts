import { spawnSync } from "node:child_process";

/**
 * Returns the path of a library in Debian's libfaketime package, or undefined if the package is not installed.
 * Preloading the library shifts a process's clock. `libfaketimeMT` is the thread-safe variant.
 */
export function faketimeLibrary(name: "libfaketime" | "libfaketimeMT"): string | undefined {
  const { status, stdout } = spawnSync("dpkg", ["-L", "libfaketime"], { encoding: "utf8" });
  return status === 0 ? stdout.split("\n").find((file) => file.endsWith(`/${name}.so.1`)) : undefined;
}
