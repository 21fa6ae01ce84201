/**
 * Helpers that create, write and read tables through the AWS SDK or CoveyClient. Tests that count writes use the
 * message table, which is keyed by id.
 */
import { setTimeout as delay } from "node:timers/promises";
import {
  BatchGetItemCommand,
  CreateTableCommand,
  DynamoDBClient,
  paginateScan,
  PutItemCommand,
  waitUntilTableExists,
} from "@aws-sdk/client-dynamodb";
import { CoveyClient } from "../../../client/index.js";
import { WAIT_MS } from "./waiting.js";
import type { Put } from "./writer.js";

const BATCH_READ_MAX = 100;
const POLL_MS = 100;
const ATTEMPTS_MAX = 6;
/** How long to keep retrying unprocessed keys without progress. */
const UNREAD_MS_MAX = 60_000;

/** Returns a client with more retries than the default, because a node on a slow machine may be busy for a while. */
export function sdkClient(endpoint: string, options: { readonly maxAttempts?: number } = {}): DynamoDBClient {
  return new DynamoDBClient({
    endpoint,
    maxAttempts: options.maxAttempts ?? ATTEMPTS_MAX,
    region: "local",
    credentials: { accessKeyId: "any", secretAccessKey: "any" },
  });
}

export async function createMessageTable(endpoint: string, tableName: string): Promise<void> {
  const client = sdkClient(endpoint);
  await createTable(client, tableName, { hash: "id" });
  client.destroy();
}

/** Creates a table with a string hash key and waits until it is usable. */
export async function createTable(
  client: DynamoDBClient,
  tableName: string,
  key: { readonly hash: string; readonly range?: { readonly name: string; readonly type: "S" | "N" } },
): Promise<void> {
  const { hash, range } = key;
  await client.send(
    new CreateTableCommand({
      TableName: tableName,
      AttributeDefinitions: [
        { AttributeName: hash, AttributeType: "S" },
        ...(range ? [{ AttributeName: range.name, AttributeType: range.type }] : []),
      ],
      KeySchema: [
        { AttributeName: hash, KeyType: "HASH" },
        ...(range ? [{ AttributeName: range.name, KeyType: "RANGE" as const }] : []),
      ],
      BillingMode: "PAY_PER_REQUEST",
    }),
  );
  const timeout = { maxWaitTime: WAIT_MS / 1_000, minDelay: 1, maxDelay: 1 };
  await waitUntilTableExists({ client, ...timeout }, { TableName: tableName });
}

export function putBySdk(client: DynamoDBClient, tableName: string): Put {
  return (id) =>
    client.send(
      new PutItemCommand({ TableName: tableName, Item: { id: { S: id }, text: { S: `message ${id}` } } }),
    );
}

export function putByCovey(client: CoveyClient, tableName: string): Put {
  return (id) => client.putItem({ tableName, item: { id, text: `message ${id}` } });
}

/** Returns the `ids` that `client` does not find. Rejects if some keys stay unprocessed. */
export async function missing(
  client: DynamoDBClient,
  tableName: string,
  ids: readonly string[],
  options: { readonly consistent: boolean },
): Promise<string[]> {
  const found = new Set<string>();
  for (let i = 0; i < ids.length; i += BATCH_READ_MAX) {
    let deadlineMs = performance.now() + UNREAD_MS_MAX;
    let keys = ids.slice(i, i + BATCH_READ_MAX).map((id) => ({ id: { S: id } }));
    while (keys.length > 0) {
      const { Responses, UnprocessedKeys } = await client.send(
        new BatchGetItemCommand({
          RequestItems: { [tableName]: { Keys: keys, ConsistentRead: options.consistent } },
        }),
      );
      for (const { id, text } of Responses![tableName]!) {
        if (text!.S === `message ${id!.S!}`) found.add(id!.S!);
      }
      const left = (UnprocessedKeys?.[tableName]?.Keys ?? []) as typeof keys;
      if (left.length < keys.length) deadlineMs = performance.now() + UNREAD_MS_MAX;
      else if (performance.now() > deadlineMs) throw new Error(`${left.length} keys cannot be read`);
      keys = left;
    }
  }
  return ids.filter((id) => !found.has(id));
}

/** Resolves once eventual reads through `client` find all `ids`. On timeout, rejects with the number missing. */
export async function untilFound(
  client: DynamoDBClient,
  tableName: string,
  ids: readonly string[],
): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS;
  let left = ids;
  for (;;) {
    left = await missing(client, tableName, left, { consistent: false });
    if (left.length === 0) return;
    if (performance.now() > deadlineMs) {
      throw new Error(
        `${left.length} of ${ids.length} acknowledged writes were not found, such as ${left[0]!}`,
      );
    }
    await delay(POLL_MS);
  }
}

/** Counts the items with a strongly consistent scan. */
export async function scanCount(client: DynamoDBClient, tableName: string): Promise<number> {
  let count = 0;
  for await (const page of paginateScan({ client }, { TableName: tableName, ConsistentRead: true })) {
    count += page.Count!;
  }
  return count;
}
