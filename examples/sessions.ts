/**
 * Stores expiring sessions with the stock AWS SDK. A session stays valid for a while after its last use, and is deleted
 * soon after it expires. Run it against any node's DynamoDB endpoint:
 *
 *     node dist/examples/sessions.js http://127.0.0.1:8000
 */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import {
  ConditionalCheckFailedException,
  CreateTableCommand,
  DeleteTableCommand,
  DescribeTimeToLiveCommand,
  DynamoDBClient,
  GetItemCommand,
  PutItemCommand,
  UpdateItemCommand,
  UpdateTimeToLiveCommand,
  waitUntilTableExists,
} from "@aws-sdk/client-dynamodb";

const POLL_MS = 500;

class Sessions {
  readonly #client: DynamoDBClient;
  readonly #tableName: string;

  constructor(client: DynamoDBClient, tableName: string) {
    this.#client = client;
    this.#tableName = tableName;
  }

  async createTable(): Promise<void> {
    const TableName = this.#tableName;
    await this.#client.send(
      new CreateTableCommand({
        TableName,
        AttributeDefinitions: [{ AttributeName: "session_id", AttributeType: "S" }],
        KeySchema: [{ AttributeName: "session_id", KeyType: "HASH" }],
        BillingMode: "PAY_PER_REQUEST",
      }),
    );
    await waitUntilTableExists({ client: this.#client, maxWaitTime: 30, minDelay: 1 }, { TableName });
    const TimeToLiveSpecification = { Enabled: true, AttributeName: "expires_at" };
    await this.#client.send(new UpdateTimeToLiveCommand({ TableName, TimeToLiveSpecification }));
    for (;;) {
      const response = await this.#client.send(new DescribeTimeToLiveCommand({ TableName }));
      if (response.TimeToLiveDescription?.TimeToLiveStatus === "ENABLED") return;
      await sleep(POLL_MS);
    }
  }

  async begin(user: string, seconds: number): Promise<string> {
    const id = randomUUID();
    const Item = { session_id: { S: id }, user: { S: user }, expires_at: { N: String(secondIn(seconds)) } };
    await this.#client.send(new PutItemCommand({ TableName: this.#tableName, Item }));
    return id;
  }

  /** Extends a session to `seconds` from now and returns its user. Returns `undefined` if the session has expired. */
  async use(id: string, seconds: number): Promise<string | undefined> {
    try {
      const { Attributes } = await this.#client.send(
        new UpdateItemCommand({
          TableName: this.#tableName,
          Key: { session_id: { S: id } },
          UpdateExpression: "SET expires_at = :until",
          // Expired items stay in the table until they are deleted, so check the expiry time.
          ConditionExpression: "expires_at > :now",
          ExpressionAttributeValues: {
            ":now": { N: String(secondIn(0)) },
            ":until": { N: String(secondIn(seconds)) },
          },
          ReturnValues: "ALL_NEW",
        }),
      );
      return Attributes?.["user"]?.S;
    } catch (error) {
      if (error instanceof ConditionalCheckFailedException) return undefined;
      throw error;
    }
  }

  async isStored(id: string): Promise<boolean> {
    const Key = { session_id: { S: id } };
    const response = await this.#client.send(
      new GetItemCommand({ TableName: this.#tableName, Key, ConsistentRead: true }),
    );
    return response.Item !== undefined;
  }
}

/**
 * Creates a table, uses it and deletes it. `endpoint` is the URL of a DynamoDB endpoint. `print` receives one line per
 * step. Rejects if a step gives an unexpected result.
 */
export async function sessions(
  endpoint: string,
  print: (line: string) => void = () => {},
  tableName = "sessions-example",
): Promise<void> {
  const client = new DynamoDBClient({
    endpoint,
    region: "local",
    credentials: { accessKeyId: "any", secretAccessKey: "any" },
  });
  try {
    const table = new Sessions(client, tableName);
    await table.createTable();
    print(`created table ${tableName}, whose items expire`);

    const [ada, grace] = [await table.begin("ada", 3), await table.begin("grace", 3)];
    assert.equal(await table.use(ada, 3_600), "ada");
    print("ada and grace have sessions of 3 seconds; ada's is in use and goes on for an hour");

    await sleep(4_000);
    assert.equal(await table.use(grace, 3_600), undefined);
    assert.equal(await table.use(ada, 3_600), "ada");
    print("grace's session is not valid any more");

    while (await table.isStored(grace)) await sleep(POLL_MS);
    assert.equal(await table.isStored(ada), true);
    print("grace's session was deleted, and ada's is still there");

    await client.send(new DeleteTableCommand({ TableName: tableName }));
    print(`deleted table ${tableName}`);
  } finally {
    client.destroy();
  }
}

function secondIn(seconds: number): number {
  return Math.floor(Date.now() / 1_000) + seconds;
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  await sessions(process.argv[2] ?? "http://127.0.0.1:8000", console.log);
}
