/**
 * Goal: a hundred tables can be created and deleted concurrently through all nodes, as parallel test suites do. Method:
 * retries are disabled, so any throttled request fails the test. Each table gets an item under the same key, to check
 * that no two tables share an id.
 */
import {
  CreateTableCommand,
  DeleteTableCommand,
  DescribeTableCommand,
  PutItemCommand,
  ResourceNotFoundException,
  ScanCommand,
  type DynamoDBClient,
} from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, expect, it } from "vitest";
import { sdkClient } from "../support/message-table.js";
import { until } from "../support/patience.js";
import { useNodes } from "../support/use-nodes.js";

const NAMES = Array.from({ length: 100 }, (_, i) => `table-${i}`);
/**
 * Time limit for creating or deleting all the tables. This normally takes two seconds, but a slow machine can take far
 * longer.
 */
const CHANGE_MS_MAX = 60_000;

const nodes = useNodes();
let clients: readonly DynamoDBClient[] = [];
beforeAll(() => {
  clients = nodes().http.map((endpoint) => sdkClient(endpoint, { maxAttempts: 1 }));
});
afterAll(() => clients.forEach((client) => client.destroy()));

it("creates and deletes 100 tables concurrently", async () => {
  const creating = await timed(async (client, TableName) => {
    await client.send(
      new CreateTableCommand({
        TableName,
        AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
        KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
        BillingMode: "PAY_PER_REQUEST",
      }),
    );
    await until(`${TableName} is active`, async () => (await statusOf(client, TableName)) === "ACTIVE");
  });

  const id = { S: "same" };
  await timed((client, TableName) =>
    client.send(new PutItemCommand({ TableName, Item: { id, name: { S: TableName } } })),
  );
  await timed(async (client, TableName) => {
    const { Items } = await client.send(new ScanCommand({ TableName, ConsistentRead: true }));
    expect(Items).toEqual([{ id, name: { S: TableName } }]);
  });

  const deleting = await timed(async (client, TableName) => {
    await client.send(new DeleteTableCommand({ TableName }));
    await until(`${TableName} is gone`, async () => (await statusOf(client, TableName)) === undefined);
  });
  console.log(`100 tables: created in ${creating.toFixed()} ms, deleted in ${deleting.toFixed()} ms`);
  expect(Math.max(creating, deleting)).toBeLessThan(CHANGE_MS_MAX);
});

/** Runs `action` on all tables concurrently, spread over the nodes. Resolves to the elapsed milliseconds. */
async function timed(action: (client: DynamoDBClient, name: string) => Promise<unknown>): Promise<number> {
  const beganMs = performance.now();
  await Promise.all(NAMES.map((name, i) => action(clients[i % clients.length]!, name)));
  return performance.now() - beganMs;
}

/** Returns undefined if the table does not exist. */
async function statusOf(client: DynamoDBClient, TableName: string): Promise<string | undefined> {
  try {
    return (await client.send(new DescribeTableCommand({ TableName }))).Table!.TableStatus;
  } catch (error) {
    if (error instanceof ResourceNotFoundException) return undefined;
    throw error;
  }
}
