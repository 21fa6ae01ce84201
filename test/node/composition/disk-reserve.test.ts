/** When a node says that its disk is almost full (S31). */
import { expect, it, vi } from "vitest";
import { DiskReserve } from "../../../node/composition/disk-reserve.js";
import { ManualClock } from "../../support/manual-clock.js";

/** Returns what a node announces while the free space of a disk of 1,000 bytes takes these values. */
async function announced({ bytes = 100, largest = 0 }, ...free: (number | Error)[]) {
  const changes: [number | Error, boolean][] = [];
  let now = free[0]!;
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const reserve = new DiskReserve({
    clock: new ManualClock(),
    logger,
    bytes,
    usage: () =>
      now instanceof Error
        ? Promise.reject(now)
        : Promise.resolve({ diskBytes: 1_000, diskBytesUsed: 0, diskBytesAvailable: now }),
    largestReplicaBytes: () => Promise.resolve(largest),
    onChange: (isFull) => changes.push([now, isFull]),
  });
  for (now of free) await reserve.check();
  expect(logger.warn).toHaveBeenCalledTimes(free.filter((one) => one instanceof Error).length);
  return changes;
}

it("refuses below the reserve, and resumes only well above it", async () => {
  expect(await announced({}, 500, 100, 99, 110, 90, 124, 125, 110)).toEqual([
    [99, true],
    [125, false],
  ]);
});

it("keeps room to compact the largest partition, but no more than a quarter of the disk", async () => {
  expect(await announced({ largest: 40 }, 180, 179)).toEqual([[179, true]]);
  expect(await announced({ largest: 400 }, 250, 249)).toEqual([[249, true]]);
});

it("does not hold up the other nodes for a disk that fills up at once, but keeps refusing for one that it knew of", async () => {
  expect(await announced({}, 900, 0, 6)).toEqual([]);
  expect(await announced({}, 900, 50, 0)).toEqual([[50, true]]);
});

it("goes on after a measurement that fails, and never refuses without a reserve", async () => {
  expect(await announced({}, 50, new Error("EIO"), 900)).toEqual([
    [50, true],
    [900, false],
  ]);
  expect(await announced({ bytes: 0, largest: 40 }, 0)).toEqual([]);
});
