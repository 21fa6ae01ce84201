/**
 * Goal: with the tag `covey:indexes = synchronous`, no index query misses the write before it, and an unavailable index
 * partition does not make writes fail. Method: clients write through one node and immediately query through another.
 * Then a node that holds the only replica of an index partition is frozen.
 */
import {
  CreateTableCommand,
  PutItemCommand,
  QueryCommand,
  waitUntilTableExists,
  type CreateTableInput,
  type DynamoDBClient,
} from "@aws-sdk/client-dynamodb";
import { describe, expect, it, onTestFinished } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { PartitionMap } from "../../../core/partition-map.js";
import { tokenOf } from "../../../core/token.js";
import { IS_LONG } from "../../harness/mode.js";
import type { LocalNodes } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";
import { sdkClient } from "../support/message-table.js";
import { metricOf } from "../support/metrics.js";
import { WAIT_MS } from "../support/waiting.js";
import { ask } from "../support/topology-admin.js";
import { useNodes } from "../support/use-nodes.js";

const TABLE = "things";
const INDEX = "byColor";
const QUERIES = IS_LONG ? 10_000 : 200;
const LANES = 4;
const TIMEOUTS = "covey_index_wait_timeouts_total";

describe("synchronously updated global indexes on three nodes", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });

  it(`show the latest write in each of ${QUERIES} queries, through any node`, async () => {
    const clients = await connect(nodes());
    const grpc = new CoveyClient(nodes().clientOptions());
    onTestFinished(() => grpc.close());
    const writers = [
      ...clients.map((client) => (id: string, color: string) => put(client, id, color)),
      (id: string, color: string) => grpc.putItem({ tableName: TABLE, item: { id, color } }),
    ];
    let missed = 0;
    const run = async (lane: number): Promise<void> => {
      for (let i = 0; i < QUERIES / LANES; i++) {
        // Each item is written twice, so every other write also deletes a row, usually in another partition.
        const id = `${lane}/${Math.floor(i / 2)}`;
        await writers[i % writers.length]!(id, `${lane}/${i}`);
        const reader = clients[i % clients.length]!;
        const [found, left] = await Promise.all([i, i - 1].map((at) => count(reader, `${lane}/${at}`)));
        if (found !== 1 || (i % 2 === 1 && left !== 0)) missed++;
      }
    };
    await Promise.all(Array.from({ length: LANES }, (_, lane) => run(lane)));
    const timeouts = await total(nodes(), TIMEOUTS);
    console.log(
      `${missed} of ${QUERIES} index queries missed the write before them; ${timeouts} waits timed out`,
    );
    // A wait times out only if this machine stalls for seconds. Nothing is promised for such a write.
    expect(missed).toBeLessThanOrEqual(timeouts);
    expect(timeouts).toBeLessThan(QUERIES / 20);
    expect(await total(nodes(), "covey_index_waits_total")).toBeGreaterThanOrEqual(QUERIES);
  });
});

describe("synchronously updated global indexes with one replica of each partition", () => {
  // Without a secret, tables are not encrypted, so the test can compute the partition of a key.
  const nodes = useNodes({
    security: "none",
    environment: { COVEY_REPLICATION_FACTOR: "1", COVEY_PARTITIONS: "8" },
  });

  it("let a write succeed after a timeout if the node holding the index row is unresponsive, and count the timeout in a metric", async () => {
    const [client] = await connect(nodes(), { maxAttempts: 1 });
    const [here, frozen] = await Promise.all([keysOn(nodes(), 0), keysOn(nodes(), 1)]);
    const timeouts = (): Promise<number> => metricOf(nodes().admin[0]!, TIMEOUTS);
    await put(client!, here[0]!, frozen[0]!);
    expect(await count(client!, frozen[0]!)).toBe(1);
    const before = await timeouts();

    const resume = nodes().freeze([1]);
    try {
      await put(client!, here[1]!, frozen[0]!);
      await put(client!, here[2]!, frozen[0]!);
      expect(await timeouts()).toBe(before + 2);
      // A write whose row is in an available partition is still synchronous.
      await put(client!, here[3]!, here[0]!);
      expect(await count(client!, here[0]!)).toBe(1);
      expect(await timeouts()).toBe(before + 2);
    } finally {
      resume();
    }
    await expect.poll(() => count(client!, frozen[0]!)).toBe(3);
  });
});

/** Creates the table and returns a client for each node. The clients are closed after the test. */
async function connect(
  nodes: LocalNodes,
  options: { readonly maxAttempts?: number } = {},
): Promise<DynamoDBClient[]> {
  const clients = nodes.http.map((endpoint) => sdkClient(endpoint, options));
  onTestFinished(() => clients.forEach((client) => client.destroy()));
  const request = { Tags: [{ Key: "covey:indexes", Value: "synchronous" }] };
  const input = tableRequest(TABLE, "id:S", { globalIndexes: [`${INDEX} color:S - ALL`], request });
  await clients[0]!.send(new CreateTableCommand(input as CreateTableInput));
  const timeout = { maxWaitTime: WAIT_MS / 1_000, minDelay: 0.1, maxDelay: 1 };
  await waitUntilTableExists({ client: clients[0]!, ...timeout }, { TableName: TABLE });
  return clients;
}

function put(client: DynamoDBClient, id: string, color: string): Promise<unknown> {
  return client.send(new PutItemCommand({ TableName: TABLE, Item: { id: { S: id }, color: { S: color } } }));
}

async function count(client: DynamoDBClient, color: string): Promise<number> {
  const { Count } = await client.send(
    new QueryCommand({
      TableName: TABLE,
      IndexName: INDEX,
      KeyConditionExpression: "color = :color",
      ExpressionAttributeValues: { ":color": { S: color } },
    }),
  );
  return Count!;
}

async function total(nodes: LocalNodes, metric: string): Promise<number> {
  const values = await Promise.all(nodes.admin.map((admin) => metricOf(admin, metric)));
  return values.reduce((sum, value) => sum + value);
}

/** Returns some partition keys whose partitions are on node `i`. */
async function keysOn(nodes: LocalNodes, i: number): Promise<string[]> {
  const { nodeId, partitions } = await ask<{ nodeId: string; partitions: { replicas: string[] }[] }>(
    nodes.admin[i]!,
    "/topology",
  );
  return Array.from({ length: 100 }, (_, number) => `key ${number}`).filter((key) =>
    partitions[PartitionMap.of(partitions.length).of(tokenOf(Buffer.from(key)))]!.replicas.includes(nodeId),
  );
}
