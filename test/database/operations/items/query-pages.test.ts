import { beforeAll, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

const TableName = "two";
const PREDICATE = "The provided starting key does not match the range key predicate";
const INVALID = "The provided exclusive start key is invalid";
const OUTSIDE = "The provided starting key is outside query boundaries based on provided conditions";
const ONE_ROW = "The query can return at most one row and cannot be restarted";
let node: SingleNode;

async function filled(one: SingleNode): Promise<SingleNode> {
  const indexes = { localIndexes: ["local l:S ALL"], globalIndexes: ["global p:S l:S ALL"] };
  await createTable(one, TableName, "p:S s:S", indexes);
  for (const S of "bdk") await one.run("PutItem", { TableName, Item: { p: { S: "a" }, s: { S }, l: { S } } });
  await one.feed();
  return one;
}

beforeAll(async () => {
  node = await filled(new SingleNode({ cacheBytes: 2 ** 24 }));
});

/** In `condition`, `#s` is the sort key and `:d` is the string "d". */
function query(condition: string, direction: string, IndexName?: string): object {
  const KeyConditionExpression = `p = :a AND ${condition}`;
  const values = KeyConditionExpression.match(/:\w/g)!.map((name) => [name, { S: name[1] }]);
  return {
    TableName,
    IndexName,
    KeyConditionExpression,
    ExpressionAttributeNames: { "#s": IndexName === undefined ? "s" : "l" },
    ExpressionAttributeValues: Object.fromEntries(values),
    ScanIndexForward: direction === "forwards",
  };
}

const from = ([p, s]: string) => ({ ExclusiveStartKey: { p: { S: p }, s: { S: s } } });

/** Follows LastEvaluatedKey one item at a time. Returns the sort keys, and a dash for an empty page. */
async function pages(request: object, ExclusiveStartKey?: object): Promise<string> {
  const { Items, LastEvaluatedKey } = await node.run("Query", { ...request, Limit: 1, ExclusiveStartKey });
  return `${Items[0]?.s.S ?? "-"}${LastEvaluatedKey ? await pages(request, LastEvaluatedKey) : ""}`;
}

it.each([
  ["#s <= :d", "bd", "db-"],
  ["#s >= :d", "dk-", "kd"],
  ["#s = :d", "d", "d"],
  ["#s BETWEEN :b AND :d", "bd", "db"],
  ["#s BETWEEN :a AND :e", "bd-", "db-"],
  ["begins_with(#s, :d)", "d-", "d"],
  ["#s < :k", "bd-", "db-"],
  ["#s > :b", "dk-", "kd-"],
])(
  "a Query for %s accepts its own keys, and returns none at the end of a table's range",
  async (condition, forwards, backwards) => {
    for (const [direction, expected] of Object.entries({ forwards, backwards })) {
      // Repeated pages come from the cache.
      for (let i = 0; i < 3; i++) expect(await pages(query(condition, direction))).toBe(expected);
      for (const index of ["local", "global"])
        expect(await pages(query(condition, direction, index))).toBe(expected.replace(/-?$/, "-"));
    }
  },
);

it.each([
  ["#s <= :d", "forwards", "ad", PREDICATE],
  ["#s >= :d", "backwards", "ad", PREDICATE],
  ["#s BETWEEN :b AND :d", "forwards", "ad", PREDICATE],
  ["#s BETWEEN :b AND :d", "backwards", "ab", PREDICATE],
  ["#s = :d", "forwards", "ad", INVALID],
  ["#s = :d", "backwards", "ad", INVALID],
  ["#s = :d", "forwards", "ab", PREDICATE],
  ["begins_with(#s, :d)", "backwards", "ad", OUTSIDE],
  ["#s <= :d", "forwards", "zb", ONE_ROW],
  ["#s = :d", "forwards", "zd", ONE_ROW],
  ["#s <= :d", "forwards", "zd", PREDICATE],
  ["#s <= :d", "forwards", "zk", PREDICATE],
])("a Query for %s cannot go %s from the key %s", async (condition, direction, key, message) => {
  const error = await node.error("Query", { ...query(condition, direction), ...from(key) });
  expect(error).toMatchObject({ code: "ValidationException", message });
});

it("a Query with KeyConditions notices the end of its range too", async () => {
  const term = (ComparisonOperator: string, S: string) => ({
    ComparisonOperator,
    AttributeValueList: [{ S }],
  });
  const request = { TableName, KeyConditions: { p: term("EQ", "a"), s: term("LE", "d") } };
  expect(await pages(request)).toBe("bd");
  expect((await node.error("Query", { ...request, ...from("ad") })).message).toBe(PREDICATE);
});
