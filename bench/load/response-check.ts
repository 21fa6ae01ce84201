/**
 * Verifies responses, because a benchmark that gets wrong results is meaningless. All functions throw AssertionError.
 */
import assert from "node:assert/strict";
import { FIRST_REVISION, ITEMS_PER_KEY, itemOf, partitionKeyOf, toWireItem } from "./items.js";

type Plain = Readonly<Record<string, unknown>>;

/** Checks an item in DynamoDB JSON. Accepts any revision if `revision` is omitted. */
export function checkWireItem(item: Plain | undefined, number: number, revision?: number): void {
  const updated = (item?.["updated"] as { N?: string } | undefined)?.N;
  const expected = revision ?? requireRevision(Number(updated), number);
  assert.deepEqual(
    item,
    toWireItem(itemOf(number, expected)),
    `item ${number} differs from what was written`,
  );
}

/** Checks an item with native JavaScript values. Accepts any revision if `revision` is omitted. */
export function checkNativeItem(item: Plain | undefined, number: number, revision?: number): void {
  const expected = revision ?? requireRevision(item?.["updated"] as number, number);
  assert.deepEqual({ ...item }, itemOf(number, expected), `item ${number} differs from what was written`);
}

/**
 * Checks that a page has all of a customer's items in sort key order. `check` is `checkWireItem` or `checkNativeItem`.
 */
export function checkPage(
  items: readonly Plain[] | undefined,
  customer: number,
  check: (item: Plain, number: number) => void,
): void {
  assert.equal(items?.length, ITEMS_PER_KEY, `page of ${partitionKeyOf(customer)} is incomplete`);
  items!.forEach((item, i) => check(item, customer * ITEMS_PER_KEY + i));
}

function requireRevision(updated: number, number: number): number {
  assert.ok(updated >= FIRST_REVISION, `item ${number} has no revision`);
  return updated;
}
