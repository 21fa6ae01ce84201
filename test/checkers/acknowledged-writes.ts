/**
 * Checks that no acknowledged write is lost (I3). Each one must appear in the committed log, and every replica must
 * have applied it by the end of the run.
 */
import type { FinishedWrite, LoggedOperation } from "./operations.js";
import { InvariantViolation } from "./violation.js";

export function checkAcknowledgedWrites(
  writes: readonly FinishedWrite[],
  logged: readonly LoggedOperation[],
  /** The lowest final applied index among the replicas, keyed by partition. */
  appliedEverywhere: ReadonlyMap<number, number>,
): void {
  const byId = new Map(logged.map((operation) => [operation.operationId, operation]));
  for (const { operationId, partition, end, applied } of writes) {
    if (end !== "ok" || !applied) continue;
    const found = byId.get(operationId);
    if (found === undefined)
      throw new InvariantViolation("I3", `${operationId} was acknowledged and nobody applied it`);
    const index = appliedEverywhere.get(partition) ?? 0;
    if (found.index > index) {
      throw new InvariantViolation(
        "I3",
        `${operationId} was acknowledged at index ${found.index} of partition ${partition}; a replica ends at ${index}`,
      );
    }
  }
}
