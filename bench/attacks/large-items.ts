/**
 * A table of near-maximum-size items that share one partition key, and requests that read as much data from it as the
 * limits allow.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { CoveyClient } from "../../client/index.js";

export const LARGE_TABLE = "large";

const ITEMS = 40;
const ITEM_BYTES = 390 * 1024;
const POLL_MS = 50;

const keys = Array.from({ length: ITEMS }, (_, i) => ({ id: { S: "a" }, n: { N: String(i) } }));

/** A BatchGetItem request that produces the maximum response size, 16 MB. */
export const largeBatch = JSON.stringify({ RequestItems: { [LARGE_TABLE]: { Keys: keys } } });

/** A Query request that returns a full page. */
export const largeQuery = JSON.stringify({
  TableName: LARGE_TABLE,
  KeyConditionExpression: "id = :id",
  ExpressionAttributeValues: { ":id": { S: "a" } },
});

/** Creates the table and writes its items. `endpoints` are gRPC addresses. */
export async function fillLarge(endpoints: readonly string[]): Promise<void> {
  const client = new CoveyClient({ endpoints });
  try {
    await client.raw("CreateTable", {
      TableName: LARGE_TABLE,
      AttributeDefinitions: [
        { AttributeName: "id", AttributeType: "S" },
        { AttributeName: "n", AttributeType: "N" },
      ],
      KeySchema: [
        { AttributeName: "id", KeyType: "HASH" },
        { AttributeName: "n", KeyType: "RANGE" },
      ],
      BillingMode: "PAY_PER_REQUEST",
    });
    while ((await client.describeTable({ tableName: LARGE_TABLE })).table.tableStatus !== "ACTIVE")
      await sleep(POLL_MS);
    const text = { S: "x".repeat(ITEM_BYTES) };
    for (const key of keys) await client.raw("PutItem", { TableName: LARGE_TABLE, Item: { ...key, text } });
  } finally {
    client.close();
  }
}
