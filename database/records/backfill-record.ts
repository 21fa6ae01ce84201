/**
 * Backfill progress of an index in one partition.
 *
 *     in progress  0, key of the last item backfilled
 *     complete     1, position of the last `backfill` entry
 */
import { decodePosition, encodePosition, type Position } from "../../core/position.js";

const UNDER_WAY = 0;
const COMPLETE = 1;

export interface BackfillProgress {
  /** Key of the last item backfilled. Undefined if the backfill has not started or is complete. */
  readonly lastKey?: Uint8Array;
  /** Position of the last `backfill` entry, set once the backfill is complete. */
  readonly completeAt?: Position;
}

export function encodeBackfillProgress({ lastKey, completeAt }: BackfillProgress): Uint8Array {
  const rest = completeAt === undefined ? (lastKey ?? new Uint8Array(0)) : encodePosition(completeAt);
  return Buffer.concat([Uint8Array.of(completeAt === undefined ? UNDER_WAY : COMPLETE), rest]);
}

export function decodeBackfillProgress(record: Uint8Array | undefined): BackfillProgress {
  if (record === undefined) return {};
  const rest = record.subarray(1);
  return record[0] === COMPLETE ? { completeAt: decodePosition(rest) } : { lastKey: rest };
}
