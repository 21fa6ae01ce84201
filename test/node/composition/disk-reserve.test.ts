/** When a node says that its disk is almost full (S31). */
import { expect, it, vi } from "vitest";
import { DiskReserve } from "../../../node/composition/disk-reserve.js";
import { ManualClock } from "../../support/manual-clock.js";

/** Returns what a node announces while the free space of a disk of 1,000 MB takes these values. */
async function announced({ bytes = 100, largest = 0 }, ...free: (number | Error)[]) {
  const changes: [number | Error, boolean | "critical"][] = [];
  let now = free[0]!;
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const reserve = new DiskReserve({
    clock: new ManualClock(),
    logger,
    bytes: bytes * 1e6,
    usage: () =>
      now instanceof Error
        ? Promise.reject(now)
        : Promise.resolve({ diskBytes: 1e9, diskBytesUsed: 0, diskBytesAvailable: now * 1e6 }),
    largestReplicaBytes: () => Promise.resolve(largest * 1e6),
    onChange: ({ diskFull, diskCritical }) => changes.push([now, diskCritical ? "critical" : diskFull]),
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
  expect(await announced({}, 900, 50, 0)).toEqual([
    [50, true],
    [0, "critical"],
  ]);
});

it("refuses in a disk that is deep in a large reserve at the start, and recovers by steps", async () => {
  expect(await announced({ bytes: 240 }, 10, 90, 101, 299, 300)).toEqual([
    [10, "critical"],
    [101, true],
    [300, false],
  ]);
});

it("goes on after a measurement that fails, and never refuses without a reserve", async () => {
  expect(await announced({}, 50, new Error("EIO"), 900)).toEqual([
    [50, true],
    [900, false],
  ]);
  expect(await announced({ bytes: 0, largest: 40 }, 0)).toEqual([]);
});
