/**
 * Goal: tables can be created and deleted as test suites do: a hundred at once, or one name again and again. Method:
 * requests are spread over all nodes and retries are disabled, so any refused request fails the test.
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
import { IS_LONG } from "../../harness/mode.js";
import { sdkClient } from "../support/message-table.js";
import { WAIT_MS, until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";
import { tableRequest } from "../../support/tables.js";

const NAMES = Array.from({ length: 100 }, (_, i) => `table-${i}`);

/** `npm run test:long tables` runs more. */
const PAIRS = IS_LONG ? 500 : 15;

// Admission takes the first scan of a table for a large request, runs those one at a time, and throttles any that has
// waited for half the request timeout. On a busy machine, the last of a hundred waits longer than the default allows.
const nodes = useNodes({ environment: { COVEY_REQUEST_TIMEOUT: `${WAIT_MS}ms` } });
let clients: readonly DynamoDBClient[] = [];
beforeAll(() => {
  clients = nodes().http.map((endpoint) => sdkClient(endpoint, { maxAttempts: 1 }));
});
afterAll(() => clients.forEach((client) => client.destroy()));

it("creates and deletes 100 tables concurrently", async () => {
  const creating = await timed(async (client, TableName) => {
    await create(client, TableName);
    expect(await statusOf(client, TableName)).toBe("ACTIVE");
  });

  // Each table gets an item under the same key, to check that no two tables share an id.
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
});

it(
  `a table can be recreated right after it was deleted through another node, ${PAIRS} times in a row`,
  async () => {
    const TableName = "recreated";
    const failures: unknown[] = [];
    await create(clients[0]!, TableName);
    for (let pair = 0; pair < PAIRS; pair++) {
      const through = (step: number): DynamoDBClient => clients[(pair + step) % clients.length]!;
      await through(0).send(new PutItemCommand({ TableName, Item: { id: { S: `${pair}` } } }));
      await through(0).send(new DeleteTableCommand({ TableName }));
      await create(through(1), TableName).catch((error: unknown) => {
        failures.push(error);
        return until("the name is free", () =>
          create(through(1), TableName).then(
            () => true,
            () => false,
          ),
        );
      });
      expect((await through(2).send(new ScanCommand({ TableName }))).Items).toEqual([]);
    }
    console.log(`${failures.length} of ${PAIRS} delete-then-create pairs failed`);
    expect(failures).toEqual([]);
  },
  WAIT_MS + PAIRS * 5_000,
);

function create(client: DynamoDBClient, TableName: string): Promise<unknown> {
  return client.send(new CreateTableCommand(tableRequest(TableName, "id:S")));
}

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
