import { expect, it } from "vitest";
import { BoundedMap } from "../../core/bounded-map.js";

it("a full size-limited map evicts the entry that was set longest ago, even if it was read since", () => {
  const map = new BoundedMap<string, number>(2).set("a", 1).set("b", 2);
  expect(map.get("a")).toBe(1);
  expect([...map.set("c", 3).keys()]).toEqual(["b", "c"]);
});

it("setting an existing key in a size-limited map makes it the last to be evicted, and evicts nothing", () => {
  const map = new BoundedMap<string, number>(2).set("a", 1).set("b", 2).set("a", 3);
  expect([...map.values()]).toEqual([2, 3]);
  expect([...map.set("c", 4).keys()]).toEqual(["a", "c"]);
});
