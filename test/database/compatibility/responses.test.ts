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

it("DescribeStream refuses a ShardFilter that lacks its Type or ShardId", async () => {
  for (const ShardFilter of [{ Type: "CHILD_SHARDS" }, { ShardId: "s".repeat(40) }])
    expect(await message("DescribeStream", { StreamArn: "x", ShardFilter })).toMatch(
      /must have a Type and a ShardId/,
    );
});

it("a transaction reports an unused expression attribute name before a missing table, in DynamoDB's words", async () => {
  const [missing, ExpressionAttributeNames] = [{ TableName: "missing", Key }, { "#n": "n" }];
  const unused = { TableName, Key, ExpressionAttributeNames };
  const expected = "Value provided in ExpressionAttributeNames unused in expressions: keys: {#n}";
  const writes = [{ Delete: missing }, { ConditionCheck: { ...unused, ConditionExpression: "a = b" } }];
  expect(await message("TransactWriteItems", { TransactItems: writes })).toBe(expected);
  const reads = [{ Get: missing }, { Get: { ...unused, ProjectionExpression: "a" } }];
  expect(await message("TransactGetItems", { TransactItems: reads })).toBe(expected);
});

it("DeleteTable is refused while an index is being built", async () => {
  await node.database.stop();
  await node.run("UpdateTable", { ...NEW_INDEX, AttributeDefinitions: [H] });
  expect((await node.error("DeleteTable", { TableName })).code).toBe("ResourceInUseException");
});

it("the response to DeleteTable leaves out the table's key schema and indexes", async () => {
  const { TableDescription } = await node.run("DeleteTable", { TableName });
  expect(Object.keys(TableDescription).join()).not.toMatch(/Creation|KeySchema|Definitions|Indexes/);
});

it("UpdateItem refuses to set an index key to an empty string, with DynamoDB's message", async () => {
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

it("DeleteResourcePolicy with a wrong ExpectedRevisionId names the actual revision in its error", async () => {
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

it("a Query on a table without a sort key refuses an ExclusiveStartKey, and quotes it in the error", async () => {
  const query = { TableName, KeyConditionExpression: "p = :p", ExpressionAttributeValues: { ":p": Key.p } };
  expect(await message("Query", { ...query, ExclusiveStartKey: Key })).toBe(
    "The provided exclusive start key is invalid: ExclusiveStartKey: {p=AttributeValue: {S:a}}",
  );
});

it("CreateTable and UpdateTable refuse an attribute that appears twice in AttributeDefinitions", async () => {
  const twice = { AttributeDefinitions: [H, { ...H, AttributeType: "N" }] };
  const expected = "Attribute Name is duplicated: h";
  expect(await message("CreateTable", { ...tableRequest("two", "h:S"), ...twice })).toBe(expected);
  expect(await message("UpdateTable", { ...NEW_INDEX, ...twice })).toBe(expected);
});

it("unusual PartiQL SELECTs, such as on a multi-attribute index key, are accepted or refused as in DynamoDB", async () => {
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
])("a PartiQL INSERT refuses the invalid literal %s with DynamoDB's message", async (value, end) => {
  const Statement = `INSERT INTO one VALUE {'p': 'a', 'v': ${value}}`;
  expect((await message("ExecuteStatement", { Statement })).slice(-end.length)).toBe(end);
});

it.each([
  ["2e2147483648", /^The parameter cannot be converted to a numeric value: 2e2147483648$/],
  ["1e2147483647", /Number underflow/],
  ["1e2147483646", /Number overflow/],
])(
  "a PartiQL statement refuses the invalid number parameter %s with DynamoDB's message",
  async (N, expected) => {
    for (const value of [{ N }, { L: [{ NS: [N] }] }]) {
      const statement = { Statement: "INSERT INTO one VALUE {'p': 'a', 'v': ?}", Parameters: [value] };
      expect(await message("ExecuteStatement", statement)).toMatch(expected);
      expect(await message("ExecuteTransaction", { TransactStatements: [statement] })).toMatch(expected);
    }
  },
);

it("BatchWriteItem refuses an empty number with the wording that DynamoDB uses for that operation", async () => {
  const RequestItems = { one: [{ PutRequest: { Item: { ...Key, n: { N: "" } } } }] };
  expect(await message("BatchWriteItem", { RequestItems })).toBe(
    "The parameter cannot be converted to a numeric value",
  );
});
