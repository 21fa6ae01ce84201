import { expect, test } from "vitest";
import { checkNativeItem, checkPage, checkWireItem } from "../../../bench/load/response-check.js";
import { FIRST_REVISION, ITEMS_PER_KEY, itemOf, toWireItem } from "../../../bench/load/items.js";

test("the benchmark's response check accepts an item that matches what was written, at any version or the expected one", () => {
  const item = itemOf(12, FIRST_REVISION + 5);
  checkNativeItem(item, 12);
  checkWireItem(toWireItem(item), 12, FIRST_REVISION + 5);
});

test("the benchmark's response check rejects an item that is missing, has another key, is stale or has a changed attribute", () => {
  const item = itemOf(12, FIRST_REVISION + 5);
  expect(() => checkNativeItem(undefined, 12)).toThrow();
  expect(() => checkNativeItem(item, 13)).toThrow();
  expect(() => checkNativeItem(item, 12, FIRST_REVISION + 6)).toThrow();
  expect(() => checkNativeItem({ ...item, price: 20 }, 12)).toThrow();
  expect(() => checkWireItem({ ...toWireItem(item), more: { S: "" } }, 12)).toThrow();
});

test("the benchmark's response check accepts a Query page that holds all items of its partition key in order", () => {
  const items = Array.from({ length: ITEMS_PER_KEY }, (_, i) =>
    itemOf(3 * ITEMS_PER_KEY + i, FIRST_REVISION),
  );
  checkPage(items, 3, checkNativeItem);
  expect(() => checkPage(items.slice(1), 3, checkNativeItem)).toThrow();
  expect(() => checkPage(items.toReversed(), 3, checkNativeItem)).toThrow();
});
