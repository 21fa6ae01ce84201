/**
 * The point in a partition's history at which a change was made. Positions order a partition's stream records and its
 * global index updates. No two changes share a position: log indexes can repeat after an unsafe recovery, but each
 * recovery starts a new recovery epoch.
 */
import { asBuffer } from "./bytes.js";
import type { Epoch, LogIndex } from "./ids.js";

export interface Position {
  /** The partition's configuration epoch at its last unsafe recovery, or 0 if it has had none. */
  readonly recoveryEpoch: Epoch;
  /** Index of the log entry that made the change. */
  readonly index: LogIndex;
}

export const POSITION_BYTES = 10;
/** Sorts before every real position. */
export const POSITION_NONE: Position = Object.freeze({ recoveryEpoch: 0, index: 0 });

/** Encodes a position as a 4-byte recovery epoch and a 6-byte index, so that byte order matches position order. */
export function encodePosition({ recoveryEpoch, index }: Position): Uint8Array {
  const bytes = Buffer.allocUnsafe(POSITION_BYTES);
  bytes.writeUInt32BE(recoveryEpoch, 0);
  bytes.writeUIntBE(index, 4, 6);
  return bytes;
}

/** Decodes the position at the start of `bytes`. Throws RangeError if `bytes` is too short. */
export function decodePosition(bytes: Uint8Array): Position {
  const buffer = asBuffer(bytes);
  return { recoveryEpoch: buffer.readUInt32BE(0), index: buffer.readUIntBE(4, 6) };
}

/** Returns a negative number if `a` is before `b`, 0 if they are equal, and a positive number if `a` is after `b`. */
export function comparePositions(a: Position, b: Position): number {
  return a.recoveryEpoch - b.recoveryEpoch || a.index - b.index;
}
