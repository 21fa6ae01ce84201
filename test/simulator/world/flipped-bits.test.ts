import { describe, expect, it } from "vitest";
import { FlippedBits } from "./flipped-bits.js";

const key = Uint8Array.of(1);

describe("the simulator's record of injected bit flips", () => {
  it("remembers a row's original value, even after a second flip", () => {
    const flips = new FlippedBits();
    const original = Uint8Array.of(0, 0);
    const once = flips.flip("a", 0, { key, value: original }, { kind: "silent", position: 0 });
    const twice = flips.flip("a", 0, { key, value: once }, { kind: "silent", position: 0.5 });
    expect([once, twice]).toEqual([Uint8Array.of(1, 0), Uint8Array.of(1, 1)]);
    expect(flips.isFlipped(0, { key, value: twice })).toBe(true);
    expect(flips.originalOf(0, { key, value: twice })).toEqual(original);
  });

  it("counts a row as intact again if the same bit is flipped back", () => {
    const flips = new FlippedBits();
    const original = Uint8Array.of(0, 0);
    const once = flips.flip("a", 0, { key, value: original }, { kind: "silent", position: 0 });
    const twice = flips.flip("a", 0, { key, value: once }, { kind: "silent", position: 0 });
    expect(twice).toEqual(original);
    expect(flips.isFlipped(0, { key, value: original })).toBe(false);
  });
});
