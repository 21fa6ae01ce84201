/**
 * Goal: acknowledged writes survive all nodes going down together, whether stopped or killed. Method: writers run until
 * the nodes exit, which leaves writes in every state. Writes that were in flight are retried after the restart, as a
 * client would.
 */
import { BatchWriteItemCommand, paginateQuery, type DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { describe, expect, it } from "vitest";
import { Pace } from "../../chaos/load/pace.js";
import {
  createMessageTable,
  createTable,
  missing,
  putBySdk,
  scanCount,
  sdkClient,
  untilFound,
} from "../support/message-table.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";

const LANES = 12;
const WRITES = 1000;
const ROOM = "room";
const ROOM_MESSAGES = 100;

const nodes = useNodes({ environment: { COVEY_PARTITIONS: "16" } });

describe.each([
  { signal: "SIGKILL", end: "signal SIGKILL" },
  { signal: "SIGTERM", end: "exit code 0" },
] as const)("after $signal of all three nodes simultaneously", ({ signal, end }) => {
  const [messages, rooms] = [`messages-${signal}`, `rooms-${signal}`];

  it("every acknowledged write is there after the restart, and the cluster keeps working", async () => {
    const clients = nodes().http.map((endpoint) => sdkClient(endpoint));
    await createMessageTable(nodes().http[0]!, messages);
    await createTable(clients[0]!, rooms, { hash: "room", range: { name: "number", type: "N" } });
    await fillRoom(clients[0]!, rooms);
    const pace = new Pace();
    const writer = new Writer(
      Array.from({ length: LANES }, (_, lane) => pace.paced(putBySdk(clients[lane % 3]!, messages))),
    );
    await writer.more(WRITES);

    expect(await nodes().stopAll(signal)).toEqual([end, end, end]);
    const acknowledged = [...writer.acknowledged];
    await pace.restDuring(nodes().startAll());
    await writer.more(LANES);
    await writer.stop();

    for (const client of clients) {
      expect(await missing(client, messages, acknowledged, { consistent: true })).toEqual([]);
      await untilFound(client, messages, writer.acknowledged);
      expect(await scanCount(client, messages)).toBe(writer.acknowledged.length);
      expect(await roomNumbers(client, rooms)).toEqual(Array.from({ length: ROOM_MESSAGES }, (_, n) => n));
      client.destroy();
    }
  });
});

async function fillRoom(client: DynamoDBClient, table: string): Promise<void> {
  for (let n = 0; n < ROOM_MESSAGES; n += 25) {
    const requests = Array.from({ length: 25 }, (_, i) => ({
      // Write in reverse, so that read order differs from write order.
      PutRequest: { Item: { room: { S: ROOM }, number: { N: `${ROOM_MESSAGES - 1 - n - i}` } } },
    }));
    const { UnprocessedItems } = await client.send(
      new BatchWriteItemCommand({ RequestItems: { [table]: requests } }),
    );
    expect(UnprocessedItems).toEqual({});
  }
}

async function roomNumbers(client: DynamoDBClient, table: string): Promise<number[]> {
  const numbers: number[] = [];
  const pages = paginateQuery(
    { client, pageSize: 30 },
    {
      TableName: table,
      KeyConditionExpression: "room = :room",
      ExpressionAttributeValues: { ":room": { S: ROOM } },
      ConsistentRead: true,
    },
  );
  for await (const { Items } of pages) numbers.push(...Items!.map(({ number }) => Number(number!.N)));
  return numbers;
}
