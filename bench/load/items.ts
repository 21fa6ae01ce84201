/**
 * The benchmark table and its items. By default there are 50,000 items with 11 attributes and about 400 bytes each,
 * modeling `PARTITION_KEYS` customers with `ITEMS_PER_KEY` orders each. An item's number and revision are enough to
 * build any request and verify any response.
 */
export const TABLE = "bench";
export const PARTITION_KEYS = 1_000;
export const ITEMS_PER_KEY = 50;
export const ITEM_COUNT = PARTITION_KEYS * ITEMS_PER_KEY;

/** All numbers in an item have a fixed width, so that a prebuilt request can be modified in place. */
export const ITEM_COUNT_MAX = 50_000_000;
export const ITEM_DIGITS = 8;
export const CUSTOMER_DIGITS = 6;
export const SORT_KEY_DIGITS = 2;
export const FIRST_SORT_KEY = 10;

/** Revisions count up from this large value, so that they all have the same number of digits. */
export const FIRST_REVISION = 1_764_000_000_000;

/** Width of a revision in a request, needed to modify a prebuilt request in place. */
export const REVISION_DIGITS = String(FIRST_REVISION).length;

const TEXT =
  "Some more text, so that the item has a usual size of a few hundred bytes in all: it was ordered on a Monday, " +
  "paid on a Tuesday, packed on a Wednesday, and has been waiting for the weather ever since.";

/** An item in DynamoDB JSON. */
export type WireItem = Record<string, Record<string, unknown>>;

export type NativeBenchItem = Readonly<Record<string, string | number | boolean | string[]>> & {
  readonly pk: string;
  readonly sk: number;
  readonly updated: number;
};

export const createTableInput = {
  TableName: TABLE,
  AttributeDefinitions: [
    { AttributeName: "pk", AttributeType: "S" },
    { AttributeName: "sk", AttributeType: "N" },
  ],
  KeySchema: [
    { AttributeName: "pk", KeyType: "HASH" },
    { AttributeName: "sk", KeyType: "RANGE" },
  ],
  BillingMode: "PAY_PER_REQUEST",
};

/** Returns the item with the given zero-based number. Consecutive items share a partition key. */
export function itemOf(number: number, revision: number): NativeBenchItem {
  return {
    ...keyOf(number),
    title: `Order ${String(number).padStart(ITEM_DIGITS, "0")} of a few words`,
    status: "open",
    views: 4_211,
    price: 19.99,
    active: true,
    owner: "someone@example.com",
    tags: ["red", "green", "blue"],
    text: TEXT,
    updated: revision,
  };
}

export function keyOf(number: number): { pk: string; sk: number } {
  return {
    pk: partitionKeyOf(Math.floor(number / ITEMS_PER_KEY)),
    sk: FIRST_SORT_KEY + (number % ITEMS_PER_KEY),
  };
}

export function partitionKeyOf(customer: number): string {
  return `customer-${String(customer).padStart(CUSTOMER_DIGITS, "0")}`;
}

/** Converts an item or key to DynamoDB JSON. */
export function toWireItem(item: Readonly<Record<string, unknown>>): WireItem {
  return Object.fromEntries(Object.entries(item).map(([name, value]) => [name, toWireValue(value)]));
}

function toWireValue(value: unknown): Record<string, unknown> {
  if (typeof value === "string") return { S: value };
  if (typeof value === "number") return { N: String(value) };
  if (typeof value === "boolean") return { BOOL: value };
  if (Array.isArray(value)) return { L: value.map(toWireValue) };
  if (typeof value === "object") return { M: toWireItem(value as Record<string, unknown>) };
  throw new TypeError(`unsupported attribute type ${typeof value}`);
}
