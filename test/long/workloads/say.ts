import { loadavg } from "node:os";

/** Prints a line of a long test's progress. */
export function say(text: string): void {
  console.log(`${new Date().toISOString().slice(11, 19)} (load average ${loadavg()[0]!.toFixed(1)}) ${text}`);
}
