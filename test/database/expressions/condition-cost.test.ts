/** Tests operands crafted to make a condition slow. */
import fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import type { AttributeValue, Item } from "../../../core/items/attribute-value.js";
import { evaluateCondition } from "../../../database/expressions/expressions.js";
import { condition } from "./request.js";

const CONTAINS = condition("contains(a, b)");
const contains = (a: AttributeValue, b: AttributeValue): boolean => evaluateCondition(CONTAINS, { a, b });
const TYPES = [(S: string) => ({ S }), (text: string) => ({ B: Buffer.from(text).toString("base64") })];
afterEach(() => vi.restoreAllMocks());

it.each(TYPES)(
  "contains() finds long substrings without JavaScript's own search, which can be very slow (case %#)",
  (value) => {
    const texts = (maxLength: number) =>
      fc.string({
        unit: fc.constantFrom("a".repeat(70), `${"a".repeat(69)}é`),
        minLength: 2,
        maxLength,
        size: "max",
      });
    fc.assert(
      fc.property(
        texts(30),
        texts(6),
        (text, part) => contains(value(text), value(part)) === text.includes(part),
      ),
    );
    const [text, part] = [value("a".repeat(2_000)), value(`${"a".repeat(500)}b${"a".repeat(500)}`)];
    const searches = [vi.spyOn(String.prototype, "includes"), vi.spyOn(Buffer.prototype, "includes")];
    const before = searches.map(({ mock }) => mock.calls.length);
    contains(text, part);
    expect(searches.map(({ mock }) => mock.calls.length)).toEqual(before);
  },
);

it("contains() stays cheap when it searches a list for a map: it enumerates the map's keys once, not once per list element", () => {
  const ownKeys = vi.fn(Reflect.ownKeys);
  const part = { L: [{ M: { m: { M: new Proxy<Item>({ x: { N: "1" } }, { ownKeys }) } } }] };
  expect(contains({ L: Array(100).fill({ L: [{ M: { m: { M: {} } } }] }) }, part)).toBe(false);
  expect(ownKeys).toHaveBeenCalledOnce();
});

it.each(["bcd", "acd", "bde", "bce"])(
  "contains() searches a list for a set without making a copy of the set (members: %s)",
  (members) => {
    const SS = [...members];
    const iterate = vi.fn(() => SS.values());
    SS[Symbol.iterator] = iterate;
    expect(contains({ L: [{ SS: [..."bcd"] }] }, { SS })).toBe(members === "bcd");
    expect(iterate).not.toHaveBeenCalled();
  },
);
