/** Spreads work on megabytes of data over turns of the event loop, so that other requests need not wait for all of it. */
import type { TimeSlice } from "./scheduler.js";

/** The bytes handled in one step. Copying, hashing or encrypting them takes about a millisecond. */
export const SLICE_BYTES = 512 * 1024;

/** Passes all bytes of `pieces` to `visit`, in order. Waits for `visit` if it returns a promise. */
export async function forEachSlice(
  pieces: readonly Uint8Array[],
  slice: TimeSlice,
  visit: (bytes: Uint8Array) => Promise<void> | void,
): Promise<void> {
  let left = SLICE_BYTES;
  for (const piece of pieces)
    for (let at = 0; at < piece.length;) {
      // Wait even if time is left. Otherwise responses would be built faster than they are sent, and fill the memory.
      while (left === 0 || !slice.canBegin) {
        await new Promise<void>((resolve) => slice.whenCanBegin(resolve));
        left = SLICE_BYTES;
      }
      const bytes = piece.subarray(at, at + left);
      at += bytes.length;
      left -= bytes.length;
      const visiting = slice.begin(() => visit(bytes));
      if (visiting !== undefined) await visiting;
    }
}

/** Like `Buffer.concat`, but returns a promise if that takes more than one step. */
export function concatInSlices(pieces: readonly Uint8Array[], slice: TimeSlice): Buffer | Promise<Buffer> {
  const length = pieces.reduce((sum, piece) => sum + piece.length, 0);
  if (length <= SLICE_BYTES) return Buffer.concat(pieces, length);
  const whole = Buffer.allocUnsafe(length);
  let at = 0;
  const copy = (bytes: Uint8Array): void => {
    whole.set(bytes, at);
    at += bytes.length;
  };
  return forEachSlice(pieces, slice, copy).then(() => whole);
}
