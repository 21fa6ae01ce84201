/**
 * The cores and the memory that this process may use: those of the machine, or less if a container or a systemd unit
 * limits them. Such a limit can be on the process's own control group or on any group above it.
 */
import { existsSync, readFileSync } from "node:fs";
import { availableParallelism, totalmem } from "node:os";

/** Returns the text of one of the kernel's files, or "" if it does not exist. */
type ReadText = (path: string) => string;

export const kernelText: ReadText = (path) => (existsSync(path) ? readFileSync(path, "utf8") : "");

/** May have a fraction, such as 1.5. */
export function coresAllowed(read = kernelText): number {
  const quotas = [
    ...groupsOf("", read).map((group) => read(`${group}/cpu.max`).split(" ")),
    ...groupsOf("cpu", read).map((group) =>
      ["quota", "period"].map((name) => read(`${group}/cpu.cfs_${name}_us`)),
    ),
  ];
  return lowest(
    availableParallelism(),
    quotas.map(([quota, period]) => Number(quota) / Number(period)),
  );
}

export function memoryBytesAllowed(read = kernelText): number {
  const files = [
    ...groupsOf("", read).flatMap((group) => [`${group}/memory.max`, `${group}/memory.high`]),
    ...groupsOf("memory", read).map((group) => `${group}/memory.limit_in_bytes`),
  ];
  return lowest(
    totalmem(),
    files.map((file) => Number(read(file))),
  );
}

/** Ignores the ways in which the kernel says that there is no limit: "max", -1, or no file. */
function lowest(machine: number, limits: readonly number[]): number {
  return Math.min(machine, ...limits.filter((limit) => limit > 0));
}

/** Returns the directories of this process's group and of those above it. `controller` is "" for cgroup v2. */
export function groupsOf(controller: string, read: ReadText): string[] {
  for (const line of read("/proc/self/cgroup").split("\n")) {
    const [, controllers, path] = /^\d+:([^:]*):(.*)$/.exec(line) ?? [];
    if (controllers?.split(",").includes(controller) !== true) continue;
    const parts = [`/sys/fs/cgroup${controller && `/${controller}`}`, ...path!.split("/").filter(Boolean)];
    return parts.map((_, i) => parts.slice(0, i + 1).join("/"));
  }
  return [];
}
