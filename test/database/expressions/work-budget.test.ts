/** Expressions are limited by the work that they do on stored items. */
import { expect, it } from "vitest";
import { SingleNode } from "../../support/single-node.js";

const TableName = "things";
const TOO_MUCH = /need too much work/;
const mapEndingIn = (last: string): object => ({
  M: Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [`k${i}`, { N: i === 4_999 ? last : "0" }])),
});
const keyOf = (sort: number): object => ({ id: { S: "x" }, n: { N: String(sort) } });
/** Compares the two maps so many times, and is false. */
const comparing = (times: number): string => `a IN (${Array(times).fill("b").join(",")})`;
const query = (times: number): object => ({
  TableName,
  KeyConditionExpression: "id = :x",
  ExpressionAttributeValues: { ":x": { S: "x" } },
  FilterExpression: comparing(times),
});

async function withItems(count: number): Promise<SingleNode> {
  const node = new SingleNode();
  await node.run("CreateTable", {
    TableName,
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: [
      { AttributeName: "id", AttributeType: "S" },
      { AttributeName: "n", AttributeType: "N" },
    ],
    KeySchema: [
      { AttributeName: "id", KeyType: "HASH" },
      { AttributeName: "n", KeyType: "RANGE" },
    ],
  });
  for (let i = 0; i < count; i++)
    await node.run("PutItem", { TableName, Item: { ...keyOf(i), a: mapEndingIn("1"), b: mapEndingIn("2") } });
  return node;
}

it("refuses a filter or condition that needs too much work for one item", async () => {
  const node = await withItems(1);
  const write = { TableName, Key: keyOf(0), ConditionExpression: `NOT ${comparing(100)}` };
  for (const [operation, input] of [
    ["Query", query(100)],
    ["DeleteItem", write],
    ["ExecuteStatement", { Statement: `SELECT * FROM things WHERE ${comparing(100)}` }],
  ] as const) {
    const { code, message } = await node.error(operation, input);
    expect([code, message]).toEqual(["ValidationException", expect.stringMatching(TOO_MUCH)]);
  }
  expect(await node.run("Scan", { TableName, Select: "COUNT" })).toMatchObject({ Count: 1 });
});

it("ends a page early when the work adds up", async () => {
  const node = await withItems(4);
  const page = { ScannedCount: 2, LastEvaluatedKey: keyOf(1) };
  expect(await node.run("Query", query(20))).toMatchObject(page);
  expect(await node.run("Query", query(1))).toMatchObject({ ScannedCount: 4 });
  const scanned = await node.run("Scan", { TableName, FilterExpression: comparing(20) });
  expect(scanned).toHaveProperty("LastEvaluatedKey");
});

it("shares one budget among the writes of a transaction or batch", async () => {
  const node = await withItems(2);
  const deletion = (i: number): object => ({
    TableName,
    Key: keyOf(i),
    ConditionExpression: `NOT ${comparing(25)}`,
  });
  const error = await node.error("TransactWriteItems", {
    TransactItems: [0, 1].map((i) => ({ Delete: deletion(i) })),
  });
  expect(JSON.stringify(error.details)).toMatch(TOO_MUCH);
  const Statements = [0, 1].map((i) => ({
    Statement: `DELETE FROM things WHERE id = 'x' AND n = ${i} AND NOT ${comparing(25)}`,
  }));
  expect(JSON.stringify(await node.run("BatchExecuteStatement", { Statements }))).toMatch(TOO_MUCH);
  await node.run("DeleteItem", deletion(0));
  expect(await node.run("Scan", { TableName, Select: "COUNT" })).toMatchObject({ Count: 1 });
});
