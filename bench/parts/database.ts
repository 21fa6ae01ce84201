/**
 * Measures the database layer's CPU microseconds per operation. It runs the real operations and state machine over an
 * in-memory store, without replication, networking or HTTP. The measurement includes parsing the request JSON, as an
 * endpoint would.
 *
 *     node dist/bench/parts/database.js [--seconds 2] [--plain]
 */
import { randomUUID } from "node:crypto";
import { parseArgs } from "node:util";
import { kernelRandomBytes } from "../../core/crypto/kernel-random.js";
import { Background } from "../../core/background.js";
import { randomTableKey } from "../../access/sealing/table-keyring.js";
import { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import { SeededRandom } from "../../core/random.js";
import { SystemClock } from "../../core/system.js";
import { Scheduler } from "../../core/scheduler.js";
import { createDatabase } from "../../database/create-database.js";
import { createMachine } from "../../database/machine.js";
import { CACHED_KEYS } from "../../database/records/cached-keys.js";
import { TableCatalog } from "../../database/tables/table-catalog.js";
import { CachedStore } from "../../storage/cache/cached-store.js";
import { LocalPartitions, LocalSystemGroup } from "../../test/support/local-partitions.js";
import { MemoryStore } from "../../test/support/memory-store.js";
import { NO_LOG } from "../../test/support/no-log.js";
import { backupDependencies, NO_REGIONS } from "../../test/support/backup-dependencies.js";
import { vectorCacheOf } from "../../test/support/vector-cache.js";

const ITEMS = 10_000;
const ROWS_PER_QUERY = 10;
const IN_FLIGHT = 32;

const { values } = parseArgs({
  options: { seconds: { type: "string", default: "2" }, plain: { type: "boolean", default: false } },
});
const seconds = Number(values.seconds);

const clock = new SystemClock();
const sealing = {
  secrets: new ClusterSecrets([new ClusterSecret()]),
  newKey: values.plain ? undefined : () => randomTableKey(kernelRandomBytes),
};
const group = new LocalSystemGroup();
const tables = new TableCatalog(group, undefined, sealing);
const store = new CachedStore(new MemoryStore({ partitionCount: 128 }), {
  budgetBytes: 128 * 1024 * 1024,
  layout: CACHED_KEYS,
});
const vectors = vectorCacheOf(store, tables, clock);
const partitions = new LocalPartitions(store, createMachine({ tables, vectors, clock }), clock);
const database = createDatabase({
  regions: NO_REGIONS,
  backup: backupDependencies(group),
  partitions,
  local: partitions,
  vectors,
  tables,
  clock,
  background: new Background({ clock }),
  scheduler: new Scheduler(clock),
  random: new SeededRandom(1),
  newUuid: randomUUID,
  logger: NO_LOG,
  coordinator: { nodeId: "bench", startId: "7fffffff", bootCount: 1 },
});

await createTable("Bench", []);
await createTable("Indexed", [
  {
    IndexName: "by-status",
    KeySchema: [
      { AttributeName: "pk", KeyType: "HASH" },
      { AttributeName: "status", KeyType: "RANGE" },
    ],
    Projection: { ProjectionType: "ALL" },
  },
]);

for (let i = 0; i < ITEMS; i++) await database.execute("PutItem", { TableName: "Bench", Item: item(i) }, {});

const rows: Row[] = [];
const writes = (table: string) => (i: number) => JSON.stringify({ TableName: table, Item: item(i) });
rows.push(await measure("PutItem, 11 attributes, 400 B", "PutItem", writes("Bench")));
rows.push(
  await measure("PutItem, attribute_exists(pk)", "PutItem", (i) =>
    JSON.stringify({
      TableName: "Bench",
      Item: item(i),
      ConditionExpression: "attribute_exists(pk)",
    }),
  ),
);
rows.push(
  await measure("UpdateItem, SET one ADD one", "UpdateItem", (i) =>
    JSON.stringify({
      TableName: "Bench",
      Key: key(i),
      UpdateExpression: "SET title = :title ADD hits :one",
      ExpressionAttributeValues: { ":title": { S: `title ${i}` }, ":one": { N: "1" } },
    }),
  ),
);
rows.push(await measure("PutItem, one local index", "PutItem", writes("Indexed")));
rows.push(await measure("GetItem", "GetItem", (i) => JSON.stringify({ TableName: "Bench", Key: key(i) })));
rows.push(
  await measure("GetItem, projection of 3", "GetItem", (i) =>
    JSON.stringify({ TableName: "Bench", Key: key(i), ProjectionExpression: "pk, sk, title" }),
  ),
);
rows.push(
  await measure(`Query of ${ROWS_PER_QUERY}`, "Query", (i) =>
    JSON.stringify({
      TableName: "Bench",
      KeyConditionExpression: "pk = :pk",
      ExpressionAttributeValues: { ":pk": key(i).pk },
      Limit: ROWS_PER_QUERY,
    }),
  ),
);
console.table(rows);

interface Row {
  readonly operation: string;
  readonly "CPU µs": number;
  readonly "operations/s": number;
}

async function createTable(name: string, localIndexes: readonly object[]): Promise<void> {
  const attributes = localIndexes.length > 0 ? ["pk", "sk", "status"] : ["pk", "sk"];
  await database.execute(
    "CreateTable",
    {
      TableName: name,
      BillingMode: "PAY_PER_REQUEST",
      AttributeDefinitions: attributes.map((AttributeName) => ({
        AttributeName,
        AttributeType: AttributeName === "sk" ? "N" : "S",
      })),
      KeySchema: [
        { AttributeName: "pk", KeyType: "HASH" },
        { AttributeName: "sk", KeyType: "RANGE" },
      ],
      ...(localIndexes.length > 0 && { LocalSecondaryIndexes: localIndexes }),
    },
    {},
  );
}

/** Runs an operation concurrently for `seconds`, after warming up for a quarter of that time. */
async function measure(operation: string, name: string, request: (i: number) => string): Promise<Row> {
  const requests = Array.from({ length: ITEMS }, (_, i) => request(i));
  let next = 0;
  const run = async (untilMs: number): Promise<number> => {
    let count = 0;
    const worker = async (): Promise<void> => {
      while (performance.now() < untilMs) {
        await database.execute(name, JSON.parse(requests[next++ % ITEMS]!), {});
        count++;
      }
    };
    await Promise.all(Array.from({ length: IN_FLIGHT }, worker));
    return count;
  };
  await run(performance.now() + 250 * seconds);
  const before = process.cpuUsage();
  const count = await run(performance.now() + 1000 * seconds);
  const { user, system } = process.cpuUsage(before);
  return {
    operation,
    "CPU µs": Math.round(((user + system) / count) * 10) / 10,
    "operations/s": Math.round(count / seconds),
  };
}

function key(i: number): { pk: { S: string }; sk: { N: string } } {
  return { pk: { S: `chat-${i % (ITEMS / ROWS_PER_QUERY)}` }, sk: { N: String(i) } };
}

function item(i: number): object {
  return {
    ...key(i),
    status: { S: `state-${i % 7}` },
    title: { S: "a title of some length" },
    body: { S: "x".repeat(160) },
    author: { S: "somebody@example.org" },
    hits: { N: "0" },
    score: { N: "12.75" },
    flags: { SS: ["new", "unread"] },
    pinned: { BOOL: false },
    extra: { M: { device: { S: "phone" }, version: { N: "3" } } },
  };
}
