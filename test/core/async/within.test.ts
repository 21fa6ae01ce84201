import { expect, it } from "vitest";
import { within } from "../../../core/async/within.js";

/** Returns a clock whose timers the test fires by hand. */
function manualClock() {
  const timers = new Set<() => void>();
  const after = (_delayMs: number, callback: () => void) => {
    timers.add(callback);
    return () => void timers.delete(callback);
  };
  return { timers, after };
}

it("the timeout wrapper passes on the result or error of work that ends in time, and cancels its timer", async () => {
  const clock = manualClock();
  expect(await within(clock, 10, async () => "done")).toBe("done");
  await expect(within(clock, 10, () => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
  expect(clock.timers.size).toBe(0);
});

it("the timeout wrapper resolves to undefined at the timeout, and ignores a later error", async () => {
  const clock = manualClock();
  let fail!: (error: Error) => void;
  const result = within(clock, 10, () => new Promise((_, reject) => (fail = reject)));
  for (const fire of clock.timers) fire();
  fail(new Error("too late"));
  expect(await result).toBeUndefined();
});

it("the timeout wrapper starts its timer before it starts the work", async () => {
  const clock = manualClock();
  expect(await within(clock, 10, async () => clock.timers.size)).toBe(1);
});
