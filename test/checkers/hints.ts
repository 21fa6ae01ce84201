/** Hints that one node stores for another. None may remain after the cluster has healed (I7). */
import { InvariantViolation } from "./violation.js";

export interface KeptHints {
  readonly holder: string;
  readonly target: string;
  readonly entries: number;
}

export function checkHintsDrained(hints: readonly KeptHints[]): void {
  const left = hints.find(({ entries }) => entries > 0);
  if (left !== undefined)
    throw new InvariantViolation(
      "I7",
      `${left.holder} still keeps ${left.entries} entries for ${left.target}`,
    );
}
