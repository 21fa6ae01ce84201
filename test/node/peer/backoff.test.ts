import { expect, it } from "vitest";
import { backoffMs } from "../../../node/peer/backoff.js";

it("the reconnect delay doubles up to its limit, with jitter between half and all of it", () => {
  const bounds = { backoffMinMs: 50, backoffMaxMs: 2_000 };
  const ceilings = [50, 100, 200, 400, 800, 1_600, 2_000, 2_000];
  ceilings.forEach((ceiling, i) => {
    expect(backoffMs(i + 1, bounds, { next: () => 0 })).toBe(ceiling / 2);
    expect(backoffMs(i + 1, bounds, { next: () => 0.5 })).toBe(0.75 * ceiling);
  });
  expect(backoffMs(1_000_000, bounds, { next: () => 0 })).toBe(1_000);
});
