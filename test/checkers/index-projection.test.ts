import { describe, expect, test } from "vitest";
import { itemSize } from "../../core/items/item-size.js";
import type { Item } from "../../core/items/attribute-value.js";
import { checkIndexProjection, type ProjectedIndex } from "./index-projection.js";

const byColor: ProjectedIndex = {
  name: "byColor",
  tableKeys: ["pk"],
  keys: [{ name: "color", type: "S" }],
  projects: ["size"],
};
const red: Item = { pk: { S: "a" }, color: { S: "red" }, size: { N: "1" }, more: { S: "x" } };
const rowOfRed: Item = { size: { N: "1" }, pk: { S: "a" }, color: { S: "red" } };
const items: readonly Item[] = [
  red,
  { pk: { S: "b" } },
  { pk: { S: "c" }, color: { N: "1" } },
  { pk: { S: "d" }, color: { S: "" } },
];

describe("the checker that compares a global index with its table (I9)", () => {
  test("accepts an index with one row, holding the projected attributes, for each item that has the index's keys", () => {
    const stats = { count: 1, bytes: itemSize(rowOfRed) };
    checkIndexProjection(byColor, items, { rows: [rowOfRed], stats });
    checkIndexProjection({ ...byColor, projects: "ALL" }, items, { rows: [red] });
    checkIndexProjection(byColor, [], { rows: [] });
  });

  test.each([
    ["lacks the row", items, []],
    ["and the item gives", items, [{ ...rowOfRed, size: { N: "2" } }]],
    ["which no item gives", [], [rowOfRed]],
    ["has two rows", items, [rowOfRed, { ...rowOfRed, color: { S: "blue" } }]],
  ])("reports a mismatch with a message that contains: %s", (what, of, rows) => {
    expect(() => checkIndexProjection(byColor, of, { rows })).toThrow(new RegExp(`^I9: byColor .*${what}`));
  });

  test("detects a wrong row count or byte size in the index's statistics", () => {
    const bytes = itemSize(rowOfRed);
    for (const stats of [
      { count: 2, bytes },
      { count: 1, bytes: bytes + 1 },
    ])
      expect(() => checkIndexProjection(byColor, items, { rows: [rowOfRed], stats })).toThrow(
        /^I9: .*counts/,
      );
  });
});
