/** What a partition still accepts while the disk of one of its nodes is almost full (S31). */
import { beforeEach, expect, it } from "vitest";
import { PROGRESS_TABLE } from "../../../database/tables/subscriptions.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const TableName = "Things";
const REFUSED = {
  code: "ThrottlingException",
  message: expect.stringContaining("disk of node b is almost full"),
};
const key = (pk: string) => ({ pk: { S: pk } });
const item = (pk: string, text = "four") => ({ ...key(pk), text: { S: text } });
const put = (pk: string, text?: string) => ({ TableName, Item: item(pk, text) });
let node: SingleNode;

beforeEach(async () => {
  node = new SingleNode();
  await createTable(node, TableName, "pk:S");
  await node.run("PutItem", put("old"));
  node.fullNodeOf = (_, level) => (level === "diskFull" ? "b" : undefined);
});

it("refuses every write but a delete, and accepts it once there is room", async () => {
  const update = {
    TableName,
    Key: key("old"),
    UpdateExpression: "SET more = :n",
    ExpressionAttributeValues: { ":n": { N: "1" } },
  };
  const batch = { RequestItems: { Things: ["a", "b"].map((pk) => ({ PutRequest: { Item: item(pk) } })) } };
  const writes = [
    ["PutItem", put("new")],
    ["PutItem", put("old", "same")],
    ["PutItem", put("old", "two")],
    ["UpdateItem", update],
    ["BatchWriteItem", batch],
    ["ExecuteStatement", { Statement: "INSERT INTO Things VALUE {'pk': 'inserted'}" }],
  ] as const;
  for (const [operation, input] of writes) expect(await node.error(operation, input)).toMatchObject(REFUSED);
  const transaction = { TransactItems: ["c", "d", "e"].map((pk) => ({ Put: put(pk) })) };
  expect((await node.error("TransactWriteItems", transaction)).details.CancellationReasons).toContainEqual({
    Code: "ThrottlingError",
    Message: REFUSED.message,
  });
  expect((await node.run("Scan", { TableName })).Items).toEqual([item("old")]);

  node.fullNodeOf = () => undefined;
  for (const [operation, input] of writes) await node.run(operation, input);
  await node.run("TransactWriteItems", transaction);
  expect((await node.run("Scan", { TableName })).Count).toBe(8);
});

it("lets items go, but not into a stream once most of the reserve is gone", async () => {
  node.fullNodeOf = () => undefined;
  const StreamSpecification = { StreamEnabled: true, StreamViewType: "OLD_IMAGE" };
  await createTable(node, "Streamed", "pk:S", { request: { StreamSpecification } });
  for (const pk of ["a", "b"]) await node.run("PutItem", { TableName: "Streamed", Item: item(pk) });
  node.fullNodeOf = (_, level) => (level === "diskFull" ? "b" : undefined);
  await node.run("DeleteItem", { TableName: "Streamed", Key: key("a") });
  node.fullNodeOf = () => "b";
  expect(await node.error("DeleteItem", { TableName: "Streamed", Key: key("b") })).toMatchObject(REFUSED);
  expect((await node.run("Scan", { TableName: "Streamed" })).Items).toEqual([item("b")]);
  await node.run("DeleteItem", { TableName, Key: key("old") });
  expect((await node.run("Scan", { TableName })).Count).toBe(0);
});

it("refuses a write to a partition with room if its index row would go to one without", async () => {
  await node.run("CreateTable", {
    TableName: "Indexed",
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: ["pk", "text"].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    KeySchema: [{ AttributeName: "pk", KeyType: "HASH" }],
    GlobalSecondaryIndexes: [
      {
        IndexName: "byText",
        KeySchema: [{ AttributeName: "text", KeyType: "HASH" }],
        Projection: { ProjectionType: "ALL" },
      },
    ],
  });
  let itemToken: number | undefined;
  node.fullNodeOf = (token) => (token === (itemToken ??= token) ? undefined : "b");
  await node.run("PutItem", { TableName: "Indexed", Item: key("new") });
  expect(await node.error("PutItem", { TableName: "Indexed", Item: item("new") })).toMatchObject(REFUSED);
});

it("still stores the progress of triggers", async () => {
  const run = (operation: string, input: object) =>
    node.run(operation, { TableName: PROGRESS_TABLE, ...input }, { isInternal: true });
  await run("CreateTable", {
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: [{ AttributeName: "pk", AttributeType: "S" }],
    KeySchema: [{ AttributeName: "pk", KeyType: "HASH" }],
  });
  await run("PutItem", { Item: item("progress") });
  expect((await run("GetItem", { Key: key("progress") })).Item).toEqual(item("progress"));
});
