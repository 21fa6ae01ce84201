import { expect, test } from "vitest";
import { ReportLimit } from "../../../gossip/swim/report-limit.js";

test("a key passes once in an interval, whatever others do", () => {
  const limit = new ReportLimit(100, 10);
  expect(limit.allows("a", 0)).toBe(true);
  expect(limit.allows("b", 50)).toBe(true);
  expect(limit.allows("a", 99)).toBe(false);
  expect(limit.allows("a", 100)).toBe(true);
});

test("of too many keys the oldest is forgotten", () => {
  const limit = new ReportLimit(100, 2);
  for (const key of ["a", "b", "c"]) expect(limit.allows(key, 0)).toBe(true);
  expect(limit.allows("b", 1)).toBe(false);
  expect(limit.allows("a", 1)).toBe(true);
});
