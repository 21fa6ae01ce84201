import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { concatInSlices, SLICE_BYTES } from "../../core/byte-slices.js";

it.each([
  [[], 0],
  [[SLICE_BYTES], 0],
  [[SLICE_BYTES, 0, 1], 1],
  [[3, 3 * SLICE_BYTES, 0, 100_000], 3],
])(
  "concatenating large buffers yields to the event loop between chunks (buffer sizes: %j, yields: %i)",
  async (lengths, pauses) => {
    let turns = 0;
    const clock = { atTurnEnd: (callback: () => void) => void (turns++, setImmediate(callback)) };
    const pieces = lengths.map((length) => randomBytes(length));
    expect((await concatInSlices(pieces, clock)).equals(Buffer.concat(pieces))).toBe(true);
    expect(turns).toBe(pauses);
  },
);
