import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { concatInSlices, SLICE_BYTES } from "../../core/byte-slices.js";
import { Scheduler } from "../../core/scheduler.js";
import { ManualClock } from "../support/manual-clock.js";

it.each([
  [[], 0],
  [[SLICE_BYTES], 0],
  [[SLICE_BYTES, 0, 1], 1],
  [[3, 3 * SLICE_BYTES, 0, 100_000], 3],
])(
  "concatenating large buffers takes several turns (buffer sizes: %j, turns: %i)",
  async (lengths, expected) => {
    let turns = 0;
    const clock = new ManualClock();
    clock.atTurnEnd = (callback) => void (turns++, setImmediate(callback));
    const pieces = lengths.map((length) => randomBytes(length));
    expect((await concatInSlices(pieces, new Scheduler(clock).own)).equals(Buffer.concat(pieces))).toBe(true);
    expect(turns).toBe(expected);
  },
);
