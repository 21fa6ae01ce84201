/** The tenants' tables and the requests that they send. */
import { createTableInput, FIRST_REVISION, itemOf, keyOf, TABLE, toWireItem } from "../load/items.js";
import {
  indexInput,
  randomVector,
  searchInput,
  tableInput,
  vectorItem,
  type WireVector,
} from "../vectors/requests.js";

/** The noisy tenant has the benchmark table, one with large items and two with vectors. The quiet tenant has a table of its own. */
export const TABLES = {
  small: TABLE,
  large: "large",
  vectors: "vectors",
  near: "near",
  quiet: "quiet",
} as const;
export const SMALL_ITEMS = 20_000;
/** One BatchGetItem returns them all: 16 MB. */
export const LARGE_ITEMS = 100;
const READ_ITEM_BYTES = 160_000;
const WRITTEN_ITEM_BYTES = 400_000;
const SEGMENTS = 4;
/** The items that have two maps to compare follow those that are read and written in batches. */
const FIRST_MAP_ITEM = LARGE_ITEMS + 25;
const MAP_ITEMS = 8;
const NEAR_ITEMS = 32;

export interface Load {
  /** How many different requests there are. The tenant repeats them. Writes of one item differ, because a write that changes nothing is not replicated. */
  readonly count: number;
  request(i: number): [operation: string, input: object];
  /** The part of a successful request that was served, from 0 to 1. Defaults to 1. */
  servedPart?(response: Buffer): number;
  /** The error that the request is meant to end with. It counts as served. */
  readonly expectedError?: string;
}

export const LOADS = {
  /** Puts and consistent gets in turn. */
  quiet: {
    count: 400,
    request: (i) =>
      i % 2 === 0
        ? ["PutItem", { TableName: TABLES.quiet, Item: smallItem((i % 200) * 50, i) }]
        : ["GetItem", { TableName: TABLES.quiet, Key: key(((i - 1) % 200) * 50), ConsistentRead: true }],
  },
  quietPut: {
    count: 400,
    request: (i) => ["PutItem", { TableName: TABLES.quiet, Item: smallItem((i % 200) * 50, i) }],
  },
  put: {
    count: 6_000,
    request: (i) => [
      "PutItem",
      { TableName: TABLES.small, Item: smallItem(((i % 2_000) * 7_919) % SMALL_ITEMS, i) },
    ],
  },
  hotKey: {
    count: 1_000,
    request: (i) => ["PutItem", { TableName: TABLES.small, Item: smallItem(0, i) }],
  },
  /** Each segment has more than one page, so every response is a full page of 1 MB. */
  scan: {
    count: SEGMENTS,
    request: (i) => ["Scan", { TableName: TABLES.small, Segment: i, TotalSegments: SEGMENTS }],
  },
  search: {
    count: 100,
    request: (i) => [
      "SearchVectors",
      searchInput({ table: TABLES.vectors, distance: "COSINE" }, randomVector(i)),
    ],
  },
  /** Finds the one small item of its table. */
  cheapSearch: { count: 1, request: () => nearSearch(randomVector(2)) },
  /** Must read all large items of the same table, because they are equally near. */
  nearSearch: { count: 1, request: () => nearSearch(randomVector(1).with(0, { N: "10" })) },
  /** A small write whose condition uses up its work budget. */
  condition: {
    count: MAP_ITEMS,
    request: (i) => [
      "DeleteItem",
      {
        TableName: TABLES.large,
        Key: key((FIRST_MAP_ITEM + i) * 50),
        ConditionExpression: `NOT a IN (${Array(100).fill("b").join(",")})`,
      },
    ],
    expectedError: "ValidationException",
  },
  batchGet: {
    count: 1,
    request: () => {
      const Keys = Array.from({ length: LARGE_ITEMS }, (_, i) => key(i * 50));
      return ["BatchGetItem", { RequestItems: { [TABLES.large]: { Keys } } }];
    },
    servedPart: ({ length }) => Math.floor(length / READ_ITEM_BYTES) / LARGE_ITEMS,
  },
  batchWrite: {
    count: 7,
    request: (batch) => {
      const puts = Array.from({ length: 25 }, (_, i) => ({
        PutRequest: { Item: largeItem(LARGE_ITEMS + i, WRITTEN_ITEM_BYTES + batch) },
      }));
      return ["BatchWriteItem", { RequestItems: { [TABLES.large]: puts } }];
    },
    servedPart: ({ length }) => 1 - Math.floor(length / WRITTEN_ITEM_BYTES) / 25,
  },
} satisfies Record<string, Load>;

export type LoadName = keyof typeof LOADS;

/** Returns the requests that create and fill the tables, other than the benchmark table and that of vectors. */
export function* setUpRequests(): Generator<[operation: string, input: Record<string, unknown>]> {
  for (const TableName of [TABLES.large, TABLES.quiet])
    yield ["CreateTable", { ...createTableInput, TableName }];
  for (let i = 0; i < LARGE_ITEMS; i++)
    yield ["PutItem", { TableName: TABLES.large, Item: largeItem(i, READ_ITEM_BYTES) }];
  for (let i = FIRST_MAP_ITEM; i < FIRST_MAP_ITEM + MAP_ITEMS; i++)
    yield [
      "PutItem",
      { TableName: TABLES.large, Item: { ...key(i * 50), a: mapEndingIn(1), b: mapEndingIn(2) } },
    ];
}

/** Returns the requests that create and fill the table of `nearSearch`. Its large items are 3 MB each as JSON. */
export function* nearItemRequests(): Generator<[operation: string, input: Record<string, unknown>]> {
  const TableName = TABLES.near;
  const VectorIndexes = [{ ...indexInput("COSINE"), Projection: { ProjectionType: "ALL" } }];
  yield ["CreateTable", { ...tableInput(TableName, []), VectorIndexes }];
  const flags = { L: Array.from({ length: 195_000 }, () => ({ BOOL: false })) };
  for (let i = 0; i < NEAR_ITEMS; i++)
    yield ["PutItem", { TableName, Item: { ...vectorItem(i, randomVector(1)), flags } }];
  yield ["PutItem", { TableName, Item: vectorItem(NEAR_ITEMS, randomVector(2)) }];
}

function nearSearch(vector: WireVector): [operation: string, input: object] {
  const input = searchInput({ table: TABLES.near, distance: "COSINE" }, vector);
  return ["SearchVectors", { ...input, TopK: 1, ProjectionExpression: "id" }];
}

function mapEndingIn(last: number): object {
  const member = (i: number): [string, object] => [`k${i}`, { N: String(i === 4_999 ? last : 0) }];
  return { M: Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => member(i))) };
}

function key(number: number): object {
  return toWireItem(keyOf(number));
}

function smallItem(number: number, revision: number): object {
  return toWireItem(itemOf(number, FIRST_REVISION + revision));
}

function largeItem(number: number, bytes: number): object {
  return { ...key(number * 50), text: { S: "Some words. ".repeat(bytes / 10).slice(0, bytes) } };
}
