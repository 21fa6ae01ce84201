/**
 * Reads CPU time by thread name. CPU profiles cover only the main thread, so this shows the cost that they miss. Linux
 * only.
 */
import { readdirSync, readFileSync } from "node:fs";

/** Length of a kernel clock tick, which is the same on every architecture that Node.js supports. */
const TICK_MICROSECONDS = 10_000;

/**
 * Returns cumulative CPU microseconds by thread name, summed over the processes. The main thread is named "main". The
 * map is empty except on Linux.
 */
export function threadTimes(processIds: readonly number[]): Map<string, number> {
  const times = new Map<string, number>();
  if (process.platform !== "linux") return times;
  for (const processId of processIds) {
    for (const threadId of readdirSync(`/proc/${processId}/task`)) {
      const { name, microseconds } = readStat(
        readFileSync(`/proc/${processId}/task/${threadId}/stat`, "utf8"),
      );
      const key = threadId === String(processId) ? "main" : name;
      times.set(key, (times.get(key) ?? 0) + microseconds);
    }
  }
  return times;
}

/** Parses proc_pid_stat(5). The thread name is in parentheses and may contain any character. */
export function readStat(stat: string): { name: string; microseconds: number } {
  const nameEnd = stat.lastIndexOf(")");
  const fields = stat.slice(nameEnd + 2).split(" ");
  return {
    name: stat.slice(stat.indexOf("(") + 1, nameEnd),
    microseconds: (Number(fields[11]) + Number(fields[12])) * TICK_MICROSECONDS,
  };
}
