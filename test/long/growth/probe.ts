/** AWS SDK clients without retries, which show what an application notices. */
import { setTimeout as delay } from "node:timers/promises";
import { DynamoDB, type DynamoDBClientConfig } from "@aws-sdk/client-dynamodb";
import { expect } from "vitest";
import { Writer } from "../../end-to-end/support/writer.js";

const PAUSE_MS = 150;

/** Writes, reads and transacts through each node while `work` runs. Resolves to the errors and to a summary of the waits. */
export async function probeDuring(
  nodes: readonly DynamoDBClientConfig[],
  TableName: string,
  work: (writer: Writer) => Promise<unknown>,
): Promise<{ errors: string[]; summary: string }> {
  const [errors, waitsMs] = [new Array<string>(), new Array<number>()];
  const timed = async <T>(request: Promise<T>): Promise<T> => {
    const fromMs = performance.now();
    return await request.finally(() => waitsMs.push(performance.now() - fromMs));
  };
  const use = async (db: DynamoDB, id: string): Promise<void> => {
    await delay(PAUSE_MS);
    const Item = { id: { S: id } };
    await timed(db.putItem({ TableName, Item }));
    expect((await timed(db.getItem({ TableName, Key: Item, ConsistentRead: true }))).Item).toEqual(Item);
    const TransactItems = [
      { Delete: { TableName, Key: Item, ConditionExpression: "attribute_exists(id)" } },
      { Put: { TableName, Item: { id: { S: `moved-${id}` } } } },
    ];
    await timed(db.transactWriteItems({ TransactItems }));
  };
  const clients = nodes.map((config) => new DynamoDB({ ...config, maxAttempts: 1 }));
  const writer = new Writer(
    clients.map((db) => (id) => use(db, id).catch((error: unknown) => errors.push(String(error)))),
  );
  try {
    await work(writer);
  } finally {
    await writer.stop();
    for (const db of clients) db.destroy();
  }
  waitsMs.sort((a, b) => a - b);
  const at = (share: number): string => `${waitsMs[Math.floor(share * (waitsMs.length - 1))]!.toFixed()} ms`;
  const waits = `p50 ${at(0.5)}, p99 ${at(0.99)}, longest ${at(1)}`;
  return { errors, summary: `${waitsMs.length} requests without retries, ${errors.length} errors, ${waits}` };
}
