/**
 * Goal: a global index eventually matches its table, even if it is created during writes and a node dies. Method:
 * writers update and delete items, changing the index key with every write. Once the last change has arrived, scans of
 * the table and the index are compared item by item.
 */
import { setTimeout as delay } from "node:timers/promises";
import {
  CreateTableCommand,
  DeleteItemCommand,
  DescribeTableCommand,
  paginateScan,
  PutItemCommand,
  UpdateTableCommand,
  type DynamoDBClient,
} from "@aws-sdk/client-dynamodb";
import { beforeAll, describe, expect, it } from "vitest";
import { createMessageTable, sdkClient } from "../support/message-table.js";
import { WAIT_MS } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";

const TABLE = "things";
const INDEX = "byColor";
const LANES = 8;
const ITEMS = 600;
const COLORS = 40;
const BY_COLOR = [{ AttributeName: "color", KeyType: "HASH" as const }];

describe("a global index", () => {
  const nodes = useNodes();
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("that is added under write load ends up matching its table, although a node is killed meanwhile", async () => {
    const victim = 2;
    const clients = [0, 1].map((i) => sdkClient(nodes().http[i]!));
    const client = clients[0]!;
    let count = 0;
    const change = async (lane: number): Promise<void> => {
      const id = { S: `thing ${(count++ * 7) % ITEMS}` };
      const through = clients[lane % 2]!;
      const color = { S: `color ${count % COLORS}` };
      if (count % 5 === 0) await through.send(new DeleteItemCommand({ TableName: TABLE, Key: { id } }));
      else
        await through.send(
          new PutItemCommand({ TableName: TABLE, Item: { id, color, count: { N: `${count}` } } }),
        );
    };
    const writer = new Writer(Array.from({ length: LANES }, (_, lane) => () => change(lane)));
    await writer.more(ITEMS);
    await client.send(
      new UpdateTableCommand({
        TableName: TABLE,
        AttributeDefinitions: [{ AttributeName: "color", AttributeType: "S" }],
        GlobalSecondaryIndexUpdates: [
          { Create: { IndexName: INDEX, KeySchema: BY_COLOR, Projection: { ProjectionType: "ALL" } } },
        ],
      }),
    );
    await nodes().kill(victim);
    await writer.more(ITEMS);
    await untilActive(client);
    await writer.more(ITEMS);
    await nodes().restart(victim);
    await writer.more(ITEMS);
    await writer.stop();
    await untilSame(client);
    for (const one of clients) one.destroy();
  });

  it("that is created with its table eventually shows each of 50 writes", async () => {
    const client = sdkClient(nodes().http[0]!);
    await client.send(
      new CreateTableCommand({
        TableName: "new",
        BillingMode: "PAY_PER_REQUEST",
        AttributeDefinitions: ["id", "color"].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
        KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
        GlobalSecondaryIndexes: [
          { IndexName: INDEX, KeySchema: BY_COLOR, Projection: { ProjectionType: "ALL" } },
        ],
      }),
    );
    const lags: number[] = [];
    for (let i = 0; i < 50; i++) {
      await client.send(
        new PutItemCommand({ TableName: "new", Item: { id: { S: `${i}` }, color: { S: "red" } } }),
      );
      const writtenMs = performance.now();
      while ((await scan(client, "new", INDEX)).length <= i) {
        if (performance.now() - writtenMs > WAIT_MS) throw new Error(`item ${i} does not appear`);
      }
      lags.push(performance.now() - writtenMs);
    }
    lags.sort((a, b) => a - b);
    console.log(
      `an index showed writes after ${lags[25]!.toFixed(1)} ms (median), ${lags[49]!.toFixed(1)} ms at most`,
    );
    client.destroy();
  });
});

async function untilActive(client: DynamoDBClient): Promise<void> {
  for (const deadlineMs = performance.now() + WAIT_MS; ; await delay(100)) {
    const { Table } = await client.send(new DescribeTableCommand({ TableName: TABLE }));
    const status = Table!.GlobalSecondaryIndexes![0]!.IndexStatus;
    if (status === "ACTIVE") return;
    if (performance.now() > deadlineMs) throw new Error(`the index is still ${status}`);
  }
}

async function untilSame(client: DynamoDBClient): Promise<void> {
  const items = await scan(client, TABLE);
  expect(items.length).toBeGreaterThan(ITEMS / 4);
  for (const deadlineMs = performance.now() + WAIT_MS; performance.now() < deadlineMs; await delay(100)) {
    if (JSON.stringify(await scan(client, TABLE, INDEX)) === JSON.stringify(items)) return;
  }
  expect(await scan(client, TABLE, INDEX)).toEqual(items);
}

/** Returns all items as sorted strings. */
async function scan(client: DynamoDBClient, TableName: string, IndexName?: string): Promise<string[]> {
  const items: string[] = [];
  const request = IndexName === undefined ? { TableName, ConsistentRead: true } : { TableName, IndexName };
  for await (const { Items = [] } of paginateScan({ client }, request))
    items.push(...Items.map((item) => JSON.stringify(Object.entries(item).sort())));
  return items.sort();
}
