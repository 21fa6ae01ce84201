import type fc from "fast-check";
import { IS_LONG } from "./mode.js";

/**
 * Returns the parameters that limit a fuzzer's run. Under `npm test` it tries `runs` cases, so that a slow machine
 * tests as much as a fast one. Under `npm run test:long properties` it tries as many as fit into `longMs`.
 */
export function runsFor(longMs: number, runs: number): fc.Parameters<unknown> {
  if (!IS_LONG) return { numRuns: runs };
  return { numRuns: 1e9, interruptAfterTimeLimit: longMs, markInterruptAsFailure: false };
}
