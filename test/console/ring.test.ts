import { expect, it } from "vitest";
import { cellPath, clockwise, indexAt, middleOf } from "../../console/pages/ring/geometry.js";
import { PartitionMap } from "../../core/partition-map.js";

it("the console's hash ring diagram places partitions by token range while only some of them have been split", () => {
  const map = PartitionMap.of(2, 3);
  const ranges = [0, 1, 2].map((partition) => map.rangeOf(partition));
  expect(clockwise(ranges)).toEqual([0, 2, 1]);
  expect(ranges.map(middleOf)).toEqual([0.125, 0.75, 0.375]);
  expect([0, 0.25, 0.49, 0.5, 0.99].map((turn) => indexAt(ranges, turn))).toEqual([0, 2, 2, 1, 1]);
  // The child begins at three o'clock.
  expect(cellPath(ranges[2]!, 50, 100)).toMatch(/^M100\.00 1\.00A/);
});
