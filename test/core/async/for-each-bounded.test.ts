import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";

it("forEachBounded starts nothing after an error, and rejects with the first once running calls end", async () => {
  const ended: number[] = [];
  const all = forEachBounded([0, 1, 2, 3, 4], 3, async (element) => {
    if (element !== 1) await setImmediate();
    ended.push(element);
    if (element < 2) throw new Error(`failure of ${element}`);
  });
  await expect(all).rejects.toThrow("failure of 1");
  expect(ended).toEqual([1, 0, 2]);
});
