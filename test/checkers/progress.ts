/** Checks that requests are served within a deadline once all faults have healed (I14). */
import { InvariantViolation } from "./violation.js";

export interface Probe {
  readonly what: string;
  readonly sentMs: number;
  /** Undefined if it failed or got no response. */
  readonly repliedMs: number | undefined;
}

export function checkProgress(probes: readonly Probe[], deadlineMs: number): void {
  for (const { what, sentMs, repliedMs } of probes) {
    const tookMs = (repliedMs ?? Infinity) - sentMs;
    if (tookMs <= deadlineMs) continue;
    const how = repliedMs === undefined ? "did not succeed" : `took ${tookMs.toFixed(0)} ms`;
    throw new InvariantViolation("I14", `after healing ${what} ${how}; the deadline is ${deadlineMs} ms`);
  }
}
