import { expect, it } from "vitest";
import { backoffMs } from "../../../core/async/backoff.js";

it("the retry delay doubles up to its maximum, with jitter between 50 % and 100 % of that delay", () => {
  const bounds = { minMs: 50, maxMs: 2_000 };
  const ceilings = [50, 100, 200, 400, 800, 1_600, 2_000, 2_000];
  ceilings.forEach((ceiling, i) => {
    expect(backoffMs(bounds, i)).toBe(ceiling);
    expect(backoffMs(bounds, i, { next: () => 0 })).toBe(ceiling / 2);
    expect(backoffMs(bounds, i, { next: () => 0.5 })).toBe(0.75 * ceiling);
  });
  expect(backoffMs(bounds, 1_000_000, { next: () => 0 })).toBe(1_000);
});
