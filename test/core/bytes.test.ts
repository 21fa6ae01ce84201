import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { bytesToMapKey, compareBytes, prefixEnd } from "../../core/bytes.js";

/**
 * Generates byte arrays from just a few values near the signed and unsigned limits, so that they often share a prefix.
 */
const bytes = fc
  .array(fc.constantFrom(0x00, 0x01, 0x7f, 0x80, 0xfe, 0xff), { maxLength: 4 })
  .map((list) => Uint8Array.from(list));

describe("comparing bytes", () => {
  it("orders random byte arrays the same way as their hexadecimal strings", () => {
    fc.assert(
      fc.property(bytes, bytes, (a, b) => {
        const [x, y] = [Buffer.from(a).toString("hex"), Buffer.from(b).toString("hex")];
        expect(Math.sign(compareBytes(a, b))).toBe(x < y ? -1 : x > y ? 1 : 0);
      }),
      { numRuns: 1000 },
    );
  });
});

describe("the exclusive upper bound of a key prefix's range", () => {
  it("is the smallest key above every key with that prefix", () => {
    fc.assert(
      fc.property(bytes, bytes, (prefix, other) => {
        const end = prefixEnd(prefix);
        const begins = Buffer.from(other).subarray(0, prefix.length).equals(prefix);
        const inRange =
          compareBytes(other, prefix) >= 0 && (end === undefined || compareBytes(other, end) < 0);
        expect(inRange).toBe(begins);
      }),
      { numRuns: 2000 },
    );
  });

  it("does not exist for an empty prefix or one of only 0xff bytes", () => {
    expect(prefixEnd(new Uint8Array())).toBeUndefined();
    expect(prefixEnd(Uint8Array.of(0xff, 0xff))).toBeUndefined();
  });

  it("drops trailing 0xff bytes", () => {
    expect(prefixEnd(Uint8Array.of(1, 0xff, 0xff))).toEqual(Uint8Array.of(2));
  });

  it("does not modify the prefix, even a Buffer, whose slices share its memory", () => {
    for (const prefix of [Uint8Array.of(1, 2, 0xff), Buffer.from([1, 2, 0xff])]) {
      const end = prefixEnd(prefix)!;
      expect([...prefix]).toEqual([1, 2, 0xff]);
      expect([...end]).toEqual([1, 3]);
      end.fill(9);
      expect([...prefix]).toEqual([1, 2, 0xff]);
    }
  });
});

describe("byte arrays converted to Map keys", () => {
  it("give equal keys only for equal bytes, wherever they are in memory", () => {
    fc.assert(
      fc.property(bytes, bytes, (a, b) => {
        const moved = Buffer.concat([Uint8Array.of(5), a]).subarray(1);
        expect(bytesToMapKey(moved)).toBe(bytesToMapKey(a));
        expect(bytesToMapKey(a) === bytesToMapKey(b)).toBe(compareBytes(a, b) === 0);
      }),
      { numRuns: 500 },
    );
  });
});
