import { expect, test } from "vitest";
import { SystemClock } from "../../core/system.js";
import { coreContention } from "../../node/core-contention.js";
import { ManualClock } from "../support/manual-clock.js";

test("the CPU contention factor compares the time spent waiting for a core with the time spent running, since the last sample", () => {
  const clock = new ManualClock();
  let stats = "1000 0 5\n";
  const contention = coreContention(clock, () => stats);
  expect(contention()).toBe(1);
  stats = "1100 200 9\n";
  expect(contention()).toBe(1);
  clock.advance(1_000);
  expect(contention()).toBe(3);
  stats = "1200 200 12\n";
  clock.advance(1_000);
  expect(contention()).toBe(1);
});

test("the CPU contention factor measured on the real machine is at least 1, the value for no contention", () => {
  expect(coreContention(new SystemClock())()).toBeGreaterThanOrEqual(1);
});
