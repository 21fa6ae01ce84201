/**
 * Goal: no file on any node reveals item data other than sort keys (E1, E3, E4), and keys can be rotated under load
 * (E5). Method: run three real nodes and search their raw files, which works because the store does not compress (ADR
 * 0002).
 */
import { DynamoDB, waitUntilTableExists, type CreateTableInput } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { MAIN } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";
import { WAIT_MS, until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";

const TableName = "secrets";
const HIDDEN = "hidden-Zq7xK2marker";
const NUMBER = "7391826450918273645";
const VISIBLE = "visible-Wm4pR9marker";
const ITEMS = 24;
const ALL = [0, 1, 2];
const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8", COVEY_BALLAST_SIZE: "0" } });
let clients: DynamoDB[];

const keyOf = (i: number) => ({ pk: { S: `${HIDDEN}${i}` }, sk: { S: VISIBLE } });
const itemOf = (i: number) => ({
  ...keyOf(i),
  owner: { B: Buffer.from(HIDDEN) },
  rank: { N: "1" },
  ttl: { N: "99999999999" },
  [HIDDEN]: { BOOL: true },
  s: { S: HIDDEN },
  n: { N: NUMBER },
  ss: { SS: [HIDDEN] },
  ns: { NS: [NUMBER] },
  bs: { BS: [Buffer.from(HIDDEN)] },
  l: { L: [{ S: HIDDEN }, { M: { [HIDDEN]: { NULL: true } } }] },
});
const count = (i: number) => ({
  TableName,
  Key: keyOf(i),
  UpdateExpression: "ADD hits :one",
  ExpressionAttributeValues: { ":one": { N: "1" } },
});

beforeAll(async () => {
  clients = ALL.map((i) => new DynamoDB({ ...nodes().sdkConfig(i), maxAttempts: 1 }));
  const client = clients[0]!;
  const request = tableRequest(TableName, "pk:S sk:S", {
    localIndexes: ["local rank:N ALL"],
    globalIndexes: ["global owner:B rank:N ALL"],
    request: { StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" } },
  });
  await client.createTable(request as CreateTableInput);
  await waitUntilTableExists(
    { client, maxWaitTime: WAIT_MS / 1_000, minDelay: 1, maxDelay: 1 },
    { TableName },
  );
  for (let i = 0; i < ITEMS; i++) await client.putItem({ TableName, Item: itemOf(i) });
  // Both the TTL index and the new index are backfilled from the items.
  await client.updateTimeToLive({
    TableName,
    TimeToLiveSpecification: { Enabled: true, AttributeName: "ttl" },
  });
  await client.updateTable({
    TableName,
    AttributeDefinitions: [{ AttributeName: "s", AttributeType: "S" }],
    GlobalSecondaryIndexUpdates: [
      {
        Create: {
          IndexName: "later",
          KeySchema: [{ AttributeName: "s", KeyType: "HASH" }],
          Projection: { ProjectionType: "KEYS_ONLY" },
        },
      },
    ],
  });
});
afterAll(() => clients.forEach((client) => client.destroy()));

it("rotating encryption keys and re-encrypting under load fails no request, loses no write and adds no stream record", async () => {
  let isOver = false;
  const load = async (client: DynamoDB, i: number): Promise<number> => {
    let hits = 0;
    while (!isOver) {
      await client.transactWriteItems({
        TransactItems: [i, i + 3, i + 6].map((j) => ({ Update: count(j) })),
      });
      const { Attributes } = await client.updateItem({ ...count(i), ReturnValues: "ALL_NEW" });
      expect(Attributes).toMatchObject({ s: { S: HIDDEN }, hits: { N: String((hits += 2)) } });
      expect((await client.scan({ TableName, ConsistentRead: true })).Count).toBe(ITEMS);
      await client.scan({ TableName, IndexName: "global" });
    }
    return 2 * hits;
  };
  const rotate = async (): Promise<void> => {
    for (const i of [0, 1]) {
      expect(await keys("rotate", i)).toContain("use key");
      const [, rows] = /resealed (\d+) rows/.exec(await keys("reseal", i + 1))!;
      expect(Number(rows)).toBeGreaterThanOrEqual(2 * (ITEMS - 9));
    }
  };
  const [, ...writes] = await Promise.all([rotate().finally(() => (isOver = true)), ...clients.map(load)]);
  const changes = writes.reduce((sum, one) => sum + one, ITEMS);
  await expect.poll(streamedTexts, { timeout: WAIT_MS }).toEqual(new Array(changes).fill(HIDDEN));
});

it("encryption at rest leaves nothing but sort keys readable in any file", async () => {
  const client = clients[1]!;
  // Mark every request as a retry, because rejected writes only reach the log if they are retries (R11, T12).
  client.middlewareStack.add(
    (next) => (args) => {
      (args.request as { headers: Record<string, string> }).headers["amz-sdk-request"] = "attempt=2; max=3";
      return next(args);
    },
    { step: "finalizeRequest", priority: "low" },
  );
  const failing = {
    ...count(10),
    ConditionExpression: "attribute_not_exists(pk)",
    ReturnValuesOnConditionCheckFailure: "ALL_OLD",
  } as const;
  const Item = { s: { S: HIDDEN } };
  await expect(client.updateItem(failing)).rejects.toMatchObject({ Item });
  for (const others of [[], [11, 12, 13]]) {
    const TransactItems = [failing, ...others.map(count)].map((Update) => ({ Update }));
    await expect(client.transactWriteItems({ TransactItems })).rejects.toMatchObject({
      CancellationReasons: [{ Item }, ...others.map(() => ({}))],
    });
  }
  expect(await client.deleteItem({ TableName, Key: keyOf(14), ReturnValues: "ALL_OLD" })).toMatchObject({
    Attributes: Item,
  });
  await client.batchWriteItem({ RequestItems: { [TableName]: [{ PutRequest: { Item: itemOf(14) } }] } });
  await until("the new index is filled", async () => {
    const { Table } = await client.describeTable({ TableName });
    return Table!.GlobalSecondaryIndexes!.every(({ IndexStatus }) => IndexStatus === "ACTIVE");
  });

  // Killing the nodes preserves their write-ahead logs. The next start flushes them to SST files.
  await nodes().stopAll("SIGKILL");
  expectOnlySortKeys(".log");
  await nodes().startAll();
  expect(await client.getItem({ TableName, Key: keyOf(14), ConsistentRead: true })).toMatchObject({ Item });
  await nodes().stopAll("SIGKILL");
  expectOnlySortKeys(".sst");
});

async function keys(verb: string, i: number): Promise<string> {
  const { host } = new URL(nodes().admin[i]!);
  return (await promisify(execFile)(process.execPath, [MAIN, "keys", verb, TableName, "--admin", host]))
    .stdout;
}

async function streamedTexts(): Promise<unknown[]> {
  const streams = new DynamoDBStreams(nodes().sdkConfig(2));
  const StreamArn = (await clients[2]!.describeTable({ TableName })).Table!.LatestStreamArn;
  const texts: unknown[] = [];
  for (const { ShardId } of (await streams.describeStream({ StreamArn })).StreamDescription!.Shards!) {
    let { ShardIterator } = await streams.getShardIterator({
      StreamArn,
      ShardId,
      ShardIteratorType: "TRIM_HORIZON",
    });
    while (ShardIterator !== undefined) {
      const { Records = [], NextShardIterator } = await streams.getRecords({ ShardIterator });
      texts.push(...Records.map(({ dynamodb }) => dynamodb!.NewImage!["s"]!.S));
      ShardIterator = Records.length === 0 ? undefined : NextShardIterator;
    }
  }
  streams.destroy();
  return texts;
}

/**
 * Checks that no file contains the hidden values. As a control, also checks that every node has the sort key in a file
 * with this extension.
 */
function expectOnlySortKeys(suffix: string): void {
  expect(filesWith(nodes().directory, [HIDDEN, NUMBER])).toEqual([]);
  for (const i of ALL) expect(filesWith(nodes().dataDirectory(i), [VISIBLE]).join()).toContain(suffix);
}

/** Returns the files that contain a marker as text, as hex, or as base64 at any alignment. */
function filesWith(directory: string, markers: readonly string[]): string[] {
  const forms = markers.flatMap((marker) => [
    marker,
    Buffer.from(marker).toString("hex"),
    ...[0, 1, 2].map((skip) => Buffer.from(marker).toString("base64", skip, skip + 15)),
  ]);
  return readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((name) => {
    if (!statSync(join(directory, name)).isFile()) return false;
    const bytes = readFileSync(join(directory, name));
    return forms.some((form) => bytes.includes(form));
  });
}
