import fc from "fast-check";
import { expect, it } from "vitest";
import { MalformedRecordError } from "../../../core/byte-writer.js";
import type { AttributeValue } from "../../../core/items/attribute-value.js";
import { COMPACT_JSON_BYTES_MAX, compactItem, expandItem } from "../../../core/items/compact-item.js";
import { encodeItem } from "../../../core/items/item-codec.js";
import { NameDictionary } from "../../../core/items/name-dictionary.js";
import { arbitraryItem } from "./arbitrary-values.js";

const DICTIONARY = new NameDictionary(["id", "x".repeat(64)]);
const text = (bytes: Uint8Array) => Buffer.from(bytes).toString("latin1");

function roundTrip(json: Uint8Array, dictionary = DICTIONARY): string | undefined {
  const compact = compactItem(json, dictionary);
  return compact && text(expandItem(compact, dictionary, json.length));
}

it("any item comes back byte for byte, whichever of its names are in the dictionary", () => {
  fc.assert(
    fc.property(arbitraryItem, fc.nat(4), fc.nat(100), (item, known, unused) => {
      const names = [
        ...Array.from({ length: unused }, (_, i) => `unused${i}`),
        ...Object.keys(item).slice(0, known),
      ];
      expect(roundTrip(encodeItem(item), new NameDictionary(names))).toBe(text(encodeItem(item)));
    }),
  );
});

it("the stored format does not change", () => {
  const json = encodeItem({
    id: { S: 'a"' },
    n: { N: "-1.25" },
    l: {
      L: [
        { BOOL: false },
        { BOOL: true },
        { NULL: true },
        { M: { id: { B: "/w==" } } },
        { SS: [""] },
        { NS: ["7"] },
        { BS: ["AQ=="] },
      ],
    },
  });
  const hex =
    "010d615c22" +
    "026e16b1a250" +
    "026c14" +
    "24282c" +
    "100107ff00" +
    "180100" +
    "1c067000" +
    "20070100" +
    "0000";
  expect(Buffer.from(compactItem(json, DICTIONARY)!).toString("hex")).toBe(hex);
});

it("names with the same hash are told apart", () => {
  const json = encodeItem({ Aa: { N: "1" }, BB: { N: "2" } });
  expect(roundTrip(json, new NameDictionary(["Aa"]))).toBe(text(json));
});

it("the deepest item has a compact form, and one with too much JSON has none", () => {
  let deep: AttributeValue = { SS: ["a"] };
  for (let level = 1; level < 32; level++) deep = { L: [deep] };
  expect(roundTrip(encodeItem({ deep }))).toBe(text(encodeItem({ deep })));
  const sized = (bytes: number) => encodeItem({ id: { S: "x".repeat(bytes - '{"id":{"S":""}}'.length) } });
  expect(roundTrip(sized(COMPACT_JSON_BYTES_MAX))).toHaveLength(COMPACT_JSON_BYTES_MAX);
  expect(roundTrip(sized(COMPACT_JSON_BYTES_MAX + 1))).toBeUndefined();
});

it("the length does not show whether a value repeats another, or a name in the dictionary (E10)", () => {
  const lengthWith = (guess: string) =>
    compactItem(encodeItem({ secret: { S: "s".repeat(64) }, id: { S: guess.repeat(64) } }), DICTIONARY)!
      .length;
  expect([lengthWith("s"), lengthWith("x")]).toEqual([lengthWith("a"), lengthWith("a")]);
});

it("JSON with a changed byte is either left alone or comes back exactly", () => {
  fc.assert(
    fc.property(arbitraryItem, fc.nat(), fc.nat(255), (item, at, byte) => {
      const json = encodeItem(item);
      json[at % json.length] = byte;
      expect([undefined, text(json)]).toContain(roundTrip(json));
    }),
  );
});

it.each([
  ["no bytes", ""],
  ["a missing end", "012c"],
  ["bytes after the end", "0000"],
  ["an unknown name", "052c00"],
  ["an unknown kind", "013000"],
  ["a name without a value", "010000"],
  ["a string that is longer than the input", "01fdff7f00"],
  ["an endless length", `01${"ff".repeat(100)}`],
  ["an invalid digit", "0106f000"],
  ["a number in a set of strings", "011806700000"],
  ["lists that are nested 30,000 deep", `01${"14".repeat(30_000)}`],
  ["a long name that is repeated a million times", `${"032c".repeat(1_000_000)}00`],
])("expanding refuses %s", (_, hex) => {
  expect(() => expandItem(Buffer.from(hex, "hex"), DICTIONARY, Infinity)).toThrow(MalformedRecordError);
});
