/** Small requests checked against recorded DynamoDB responses. */
import { beforeEach, expect, it } from "vitest";
import { SingleNode } from "../../support/single-node.js";
import { createTable, globalIndex, tableRequest } from "../../support/tables.js";

const TableName = "one";
const Key = { p: { S: "a" } };
const H = { AttributeName: "h", AttributeType: "S" };
const NEW_INDEX = {
  TableName,
  GlobalSecondaryIndexUpdates: [{ Create: globalIndex("added h:S - ALL").index }],
};
let node: SingleNode;
const message = async (operation: string, input: object) => (await node.error(operation, input)).message;

beforeEach(async () => {
  node = new SingleNode({ partitionCount: 2 });
  await createTable(node, TableName, "p:S", { globalIndexes: ["gall g:S - ALL"] });
});

it("refuses an incomplete ShardFilter", async () => {
  for (const ShardFilter of [{ Type: "CHILD_SHARDS" }, { ShardId: "s".repeat(40) }])
    expect(await message("DescribeStream", { StreamArn: "x", ShardFilter })).toMatch(
      /must have a Type and a ShardId/,
    );
});

it("validates a transaction's expressions before its tables, and adds no prefix to the error", async () => {
  const [missing, ExpressionAttributeNames] = [{ TableName: "missing", Key }, { "#n": "n" }];
  const unused = { TableName, Key, ExpressionAttributeNames };
  const expected = "Value provided in ExpressionAttributeNames unused in expressions: keys: {#n}";
  const writes = [{ Delete: missing }, { ConditionCheck: { ...unused, ConditionExpression: "a = b" } }];
  expect(await message("TransactWriteItems", { TransactItems: writes })).toBe(expected);
  const reads = [{ Get: missing }, { Get: { ...unused, ProjectionExpression: "a" } }];
  expect(await message("TransactGetItems", { TransactItems: reads })).toBe(expected);
});

it("refuses to delete a table while an index is being built", async () => {
  await node.database.stop();
  await node.run("UpdateTable", { ...NEW_INDEX, AttributeDefinitions: [H] });
  expect((await node.error("DeleteTable", { TableName })).code).toBe("ResourceInUseException");
});

it("leaves the schema out of the response to DeleteTable", async () => {
  const { TableDescription } = await node.run("DeleteTable", { TableName });
  expect(Object.keys(TableDescription).join()).not.toMatch(/Creation|KeySchema|Definitions|Indexes/);
});

it("reports an update that sets an index key to an empty value", async () => {
  const update = {
    TableName,
    Key,
    UpdateExpression: "SET g = :v",
    ExpressionAttributeValues: { ":v": { S: "" } },
  };
  expect(await message("UpdateItem", update)).toMatch(
    /attempted to update a secondary index key .* empty string value\.$/,
  );
});

it("names the policy's revision in the error", async () => {
  const ResourceArn = (await node.run("DescribeTable", { TableName })).Table.TableArn;
  const refusal = (ExpectedRevisionId: string) =>
    message("DeleteResourcePolicy", { ResourceArn, ExpectedRevisionId });
  expect(await refusal("1")).toContain("revision id 1, but table one has no associated policy.");
  const Statement = [{ Effect: "Allow", Principal: "*", Action: "dynamodb:*", Resource: ResourceArn }];
  const Policy = JSON.stringify({ Version: "2012-10-17", Statement });
  const { RevisionId } = await node.run("PutResourcePolicy", { ResourceArn, Policy });
  expect(await refusal("1")).toContain(
    `id 1, but the policy associated to target table one has revision id ${RevisionId}.`,
  );
  expect(await refusal("NO_POLICY")).toContain(
    `for table one, but a policy exists with revision id ${RevisionId}.`,
  );
});

it("quotes the invalid start key of a Query that can match only one item", async () => {
  const query = { TableName, KeyConditionExpression: "p = :p", ExpressionAttributeValues: { ":p": Key.p } };
  expect(await message("Query", { ...query, ExclusiveStartKey: Key })).toBe(
    "The provided exclusive start key is invalid: ExclusiveStartKey: {p=AttributeValue: {S:a}}",
  );
});

it("refuses an attribute that is defined twice", async () => {
  const twice = { AttributeDefinitions: [H, { ...H, AttributeType: "N" }] };
  const expected = "Attribute Name is duplicated: h";
  expect(await message("CreateTable", { ...tableRequest("two", "h:S"), ...twice })).toBe(expected);
  expect(await message("UpdateTable", { ...NEW_INDEX, ...twice })).toBe(expected);
});

it("accepts and refuses the same SELECTs as DynamoDB", async () => {
  await createTable(node, "two", "p:S s:S", {
    globalIndexes: ["keys h:S - KEYS_ONLY", "multi h:S,i:S - ALL"],
  });
  for (const from of [
    "two.keys WHERE (h = 'u' AND hid = 'r') OR (h = 'v')",
    "two WHERE p = true AND (s >= 'a' AND s <= 'b')",
  ])
    expect(await node.run("ExecuteStatement", { Statement: `SELECT * FROM ${from}` })).toEqual({ Items: [] });
  expect(await message("ExecuteStatement", { Statement: "SELECT * FROM two.multi" })).toMatch(
    /multi-attribute HASH/,
  );
});

it.each([
  ["2e126", "supported range under root"],
  ["{'q': 2e126}", "supported range under root.q"],
  ["[1, 2e126]", "supported range under root[1]"],
  ["<<'x', 'x'>>", "Input collection [x, x] contains duplicates."],
])("refuses the literal %s with DynamoDB's message", async (value, end) => {
  const Statement = `INSERT INTO one VALUE {'p': 'a', 'v': ${value}}`;
  expect((await message("ExecuteStatement", { Statement })).slice(-end.length)).toBe(end);
});

it.each([
  ["2e2147483648", /^The parameter cannot be converted to a numeric value: 2e2147483648$/],
  ["1e2147483647", /Number underflow/],
  ["1e2147483646", /Number overflow/],
])("refuses the PartiQL parameter %s with DynamoDB's message", async (N, expected) => {
  for (const value of [{ N }, { L: [{ NS: [N] }] }]) {
    const statement = { Statement: "INSERT INTO one VALUE {'p': 'a', 'v': ?}", Parameters: [value] };
    expect(await message("ExecuteStatement", statement)).toMatch(expected);
    expect(await message("ExecuteTransaction", { TransactStatements: [statement] })).toMatch(expected);
  }
});

it("uses the older messages for values in BatchWriteItem", async () => {
  const RequestItems = { one: [{ PutRequest: { Item: { ...Key, n: { N: "" } } } }] };
  expect(await message("BatchWriteItem", { RequestItems })).toBe(
    "The parameter cannot be converted to a numeric value",
  );
});
