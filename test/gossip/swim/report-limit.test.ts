import { expect, test } from "vitest";
import { ReportLimit } from "../../../gossip/swim/report-limit.js";

test("the rate limiter for gossip warnings allows one warning per sender per interval", () => {
  const limit = new ReportLimit(100, 10);
  expect(limit.allows("a", 0)).toBe(true);
  expect(limit.allows("b", 50)).toBe(true);
  expect(limit.allows("a", 99)).toBe(false);
  expect(limit.allows("a", 100)).toBe(true);
});

test("the rate limiter for gossip warnings forgets the oldest sender when it tracks too many", () => {
  const limit = new ReportLimit(100, 2);
  for (const key of ["a", "b", "c"]) expect(limit.allows(key, 0)).toBe(true);
  expect(limit.allows("b", 1)).toBe(false);
  expect(limit.allows("a", 1)).toBe(true);
});
