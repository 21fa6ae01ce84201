import fc from "fast-check";
import { expect, it } from "vitest";
import { MalformedRecordError } from "../../../core/byte-writer.js";
import type { Item } from "../../../core/items/attribute-value.js";
import { decodeItem, encodeItem } from "../../../core/items/item-codec.js";
import { PathPicker } from "../../../database/expressions/path-picker.js";
import { valueAt, type Path } from "../../../database/expressions/path.js";
import { jsonProjector, project, projectionOf } from "../../../database/expressions/projection.js";
import { arbitraryItem, attributeName } from "../../core/items/arbitrary-values.js";

const path: fc.Arbitrary<Path> = fc
  .tuple(attributeName, fc.array(fc.oneof(attributeName, attributeName, fc.nat(2)), { maxLength: 2 }))
  .map(([first, rest]) => [first, ...rest]);
const items = fc.array(arbitraryItem, { minLength: 1, maxLength: 4 });

/** Text that looks like JSON, with escapes on both sides of the length at which the search changes. */
const confusingText = fc
  .array(fc.constantFrom('"', "\\", "}", "{", '","a":{', "\n", "é", "\ud800", "x".repeat(29), "x"), {
    maxLength: 12,
  })
  .map((parts) => parts.join(""));

function picked(paths: readonly Path[], item: Item): string {
  return Buffer.from(new PathPicker(paths).pick(encodeItem(item))).toString();
}

it("gives each path the value that it has in the whole item, whatever the picker has seen before", () => {
  fc.assert(
    fc.property(fc.array(path, { maxLength: 5 }), items, (paths, some) => {
      const picker = new PathPicker(paths);
      for (const item of some) {
        const part = decodeItem(picker.pick(encodeItem(item)));
        for (const one of paths)
          expect(JSON.stringify(valueAt(part, one))).toBe(JSON.stringify(valueAt(item, one)));
      }
    }),
    { numRuns: 2_000 },
  );
});

it("projects stored JSON like the parsed item", () => {
  const paths = fc.uniqueArray(path, { minLength: 1, maxLength: 4, selector: ([first]) => first });
  fc.assert(
    fc.property(paths, arbitraryItem, (some, item) => {
      const projection = projectionOf(some);
      const projected = decodeItem(jsonProjector(projection)(encodeItem(item)));
      expect(JSON.stringify(projected)).toBe(JSON.stringify(project(projection, item)));
    }),
    { numRuns: 1_000 },
  );
});

it("is not misled by the text of names and values", () => {
  fc.assert(
    fc.property(confusingText, confusingText, confusingText, (skipped, name, S) => {
      const wanted = { [`w${name}`]: { S } };
      const item = { [`s${skipped}`]: { L: [{ S: skipped }, { SS: [S] }] }, ...wanted, last: { S } };
      expect(picked([[`w${name}`]], item)).toBe(JSON.stringify(wanted));
    }),
    { numRuns: 2_000 },
  );
});

it("leaves out everything that no path needs, and keeps the order of the paths", () => {
  const one = { N: "1" };
  const item = { a: one, m: { M: { a: one, b: one, l: { L: [one, one] } } }, s: one, z: one };
  expect(picked([["z"], ["m", "l", 1], ["m", "b"], ["s", "x"], ["missing"]], item)).toBe(
    JSON.stringify({ z: one, m: { M: { l: { L: [one, one] }, b: one } } }),
  );
});

it("refuses JSON that ends before the attribute does", () => {
  const json = encodeItem({ a: { S: "x".repeat(50) }, m: { M: { b: { N: "1" } } } });
  for (let length = 0; length < json.length - "}}}".length; length++)
    expect(() => new PathPicker([["m", "b"]]).pick(json.subarray(0, length))).toThrow(MalformedRecordError);
});

it("replaces, removes and adds the picked attributes, and keeps the bytes of the others", () => {
  fc.assert(
    fc.property(arbitraryItem, arbitraryItem, fc.array(attributeName), (item, changed, removed) => {
      const names = [...Object.keys(changed), ...removed];
      const picker = new PathPicker(names.map((name) => [name]));
      const json = encodeItem(item);
      const part = decodeItem(picker.pick(json));
      expect(Buffer.from(picker.replace(json, part))).toEqual(json);

      const kept = Object.entries(item).filter(([name]) => !names.includes(name));
      const expected = Object.fromEntries([...kept, ...Object.entries(changed)]);
      const replaced = picker.replace(json, changed);
      expect(new Map(Object.entries(decodeItem(replaced)))).toEqual(new Map(Object.entries(expected)));
      expect(replaced.length).toBe(encodeItem(expected).length);
    }),
    { numRuns: 2_000 },
  );
});
