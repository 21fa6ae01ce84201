/**
 * Records that the cluster has gone back to an older state, after `covey accept-loss` (R42). For everything that the
 * database numbers or has copied to the object store, that is the same as an unsafe recovery. So the record raises the
 * *recovery epoch*, which ends archives, brings back backups from the store (B16) and repairs indexes.
 *
 * A new lineage of the topology is not enough, because the topology's epoch may have gone back too.
 */
import { batchesOf } from "../../core/batches.js";
import { CoveyError } from "../../core/errors.js";
import type { Epoch } from "../../core/ids.js";
import { BATCH_BYTES_MAX } from "../../replication/message-limits.js";
import { countOf, encodeCount, type SystemGroup } from "../../replication/system-group/system-group.js";
import { skipLostNumbers } from "./lost-numbers.js";

const KEY = "accepted-loss";
/** Table ids have 32 bits, so this leaves room for thousands of losses. */
const RANDOM_IDS_MAX = 2 ** 20;
/** Revisions rise with the epochs, to pass those after an earlier loss. They are also key ids, so they must stay below 2 billion. */
const EPOCHS_PER_REVISION = 16;

/** Returns what accepted losses add to the epoch of the last unsafe recovery. The sum is the recovery epoch. */
export function lossEpochsOf(group: Pick<SystemGroup, "get">): Epoch {
  return countOf(group.get(KEY)?.value);
}

export interface Loss {
  /**
   * A lower bound for the new `lossEpochsOf`. The record of an earlier loss may be lost too, so pass the current Unix
   * second, or more than an epoch that was seen in the object store.
   */
  readonly epochMin: Epoch;
  /** From 0 to 1. It keeps the table ids apart if the cluster goes back to the same state twice. */
  readonly random: number;
  /** False on a node that does not vote in the system group, whose loss cannot have changed a table. */
  readonly skipsRevisions: boolean;
}

/** Skips the numbers that the lost entries may have assigned, and raises the recovery epoch. Rejects with CoveyError. Safe to repeat. */
export async function recordLoss(
  group: SystemGroup,
  { epochMin, random, skipsRevisions }: Loss,
): Promise<void> {
  await group.refresh();
  const epochs = Math.max(lossEpochsOf(group) + 1, epochMin);
  const [tableIds, ...tables] = skipLostNumbers(group, {
    tableIds: Math.floor(random * RANDOM_IDS_MAX),
    revisionMin: Math.floor(epochs / EPOCHS_PER_REVISION),
  });
  const record = { key: KEY, expectedVersion: group.get(KEY)?.version ?? 0, value: encodeCount(epochs) };
  const batches = batchesOf(skipsRevisions ? tables : [], ({ value }) => value!.length, BATCH_BYTES_MAX);
  for (const changes of [...batches, [tableIds!, record]])
    if ((await group.compareAndSet(changes)) === undefined)
      throw new CoveyError("ServiceUnavailable", "another node has changed a table meanwhile");
}
