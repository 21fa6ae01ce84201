/**
 * Measures the cost and speed of global indexes, streams and expiry on a cluster, by default of three nodes.
 *
 *     node dist/bench/derived-data.js [--only costs,synchronous,lag,backfill,stream] [--nodes 3] [--items 1000000]
 *       [--writes 500] [--rounds 20]
 *
 * - `costs` compares CPU per PutItem between a plain table and tables with one index, stream or TTL, in alternating
 *   windows.
 * - `synchronous` compares a table with the tag `covey:indexes = synchronous` to one without it, in alternating windows:
 *   CPU per PutItem under load, and the latency of a single client's PutItem and index Query.
 * - `lag` measures the time from a write's acknowledgment until an index query returns it, at half of peak load.
 * - `backfill` backfills an index over `--items` small items while running `--writes` PutItem/s.
 * - `stream` reads 100,000 records with one consumer.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { CoveyClient, CoveyError, StreamConsumer } from "../client/index.js";
import { tokenOf } from "../core/token.js";
import { BenchCluster } from "./cluster/bench-cluster.js";
import { median, quantile } from "./load/quantile.js";

const WORKERS = 64;
const SLICE_MS = 1_000;
const WARM_UP_MS = 6_000;
/** Warm-up before measuring index lag. It is long enough for V8 to compile the write path on three fresh nodes. */
const LAG_WARM_UP_MS = 30_000;
const LAG_MS = 10_000;
/** Requests that a single client sends in one window. */
const SINGLE_REQUESTS = 50;
const LAG_PROBES = 400;
const BATCH_ITEMS = 25;
const LOADERS = 16;
const PROGRESS_MS = 10_000;
/** Poll infrequently, because DescribeTable may read the statistics of every partition. */
const DESCRIBE_MS = 2_000;
const STREAM_RECORDS = 100_000;
const TEXT = "x".repeat(300);
/** A counter stored in each item, so that every write changes the item. No-op writes produce no stream record. */
let writes = 0;

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "costs,synchronous,lag,backfill,stream" },
    nodes: { type: "string", default: "3" },
    items: { type: "string", default: "1000000" },
    writes: { type: "string", default: "500" },
    rounds: { type: "string", default: "20" },
  },
});

const PARTS: Readonly<Record<string, (client: CoveyClient, cluster: BenchCluster) => Promise<void>>> = {
  costs: measureCosts,
  synchronous: measureSynchronous,
  lag: measureLag,
  backfill: measureBackfill,
  stream: measureStream,
};

const cluster = await BenchCluster.start({ nodes: Number(values.nodes), nodeFlags: [] });
const client = new CoveyClient({ endpoints: cluster.grpcAddresses });
try {
  for (const part of values.only.split(",")) {
    const measure = PARTS[part];
    if (measure === undefined) throw new Error(`--only knows ${Object.keys(PARTS).join(", ")}`);
    await measure(client, cluster);
  }
} catch (error) {
  // Report the error now, because closing the client fails every in-flight request.
  console.error(error);
  process.exitCode = 1;
} finally {
  client.close();
  await cluster.stop();
}

interface TableOptions {
  readonly index?: boolean;
  readonly synchronous?: boolean;
  readonly stream?: boolean;
  readonly expiry?: boolean;
}

async function createTable(client: CoveyClient, name: string, options: TableOptions = {}): Promise<void> {
  const attributes = options.index ? ["id", "owner"] : ["id"];
  await client.raw("CreateTable", {
    TableName: name,
    AttributeDefinitions: attributes.map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    BillingMode: "PAY_PER_REQUEST",
    ...(options.index && { GlobalSecondaryIndexes: [ownerIndex()] }),
    ...(options.synchronous && { Tags: [{ Key: "covey:indexes", Value: "synchronous" }] }),
    ...(options.stream && {
      StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" },
    }),
  });
  await until(async () => (await describe(client, name))?.["TableStatus"] === "ACTIVE");
  if (!options.expiry) return;
  const TimeToLiveSpecification = { Enabled: true, AttributeName: "until" };
  await client.raw("UpdateTimeToLive", { TableName: name, TimeToLiveSpecification });
}

function ownerIndex(): object {
  return {
    IndexName: "byOwner",
    KeySchema: [{ AttributeName: "owner", KeyType: "HASH" }],
    Projection: { ProjectionType: "ALL" },
  };
}

async function describe(client: CoveyClient, name: string): Promise<Record<string, unknown> | undefined> {
  try {
    return (await client.raw("DescribeTable", { TableName: name }))["Table"] as Record<string, unknown>;
  } catch (error) {
    if (error instanceof CoveyError && error.code === "ResourceNotFoundException") return undefined;
    throw error;
  }
}

async function until(isSo: () => Promise<boolean>, pauseMs = 20): Promise<void> {
  while (!(await isSo())) if (pauseMs > 0) await sleep(pauseMs);
}

/**
 * Puts items of a few hundred bytes across 10,000 keys until `isOver` returns true. Resolves to the number of writes.
 */
async function write(
  client: CoveyClient,
  tableName: string,
  isOver: () => boolean,
  options: { readonly perSecond?: number; readonly latenciesMs?: number[] } = {},
): Promise<number> {
  const began = performance.now();
  let scheduled = 0;
  let count = 0;
  const worker = async (number: number): Promise<void> => {
    for (let turn = 0; !isOver(); turn++) {
      const dueMs = options.perSecond === undefined ? 0 : began + (1_000 * scheduled++) / options.perSecond;
      const waitMs = dueMs - performance.now();
      if (waitMs > 0) await sleep(waitMs);
      if (isOver()) return;
      count++;
      const sentMs = performance.now();
      const id = `item-${(number * 7_919 + turn * WORKERS) % 10_000}`;
      const untilSecond = 4_000_000_000 + turn;
      await client.putItem({
        tableName,
        item: { id, owner: `owner-${(number + turn) % 1_000}`, n: ++writes, until: untilSecond, text: TEXT },
      });
      options.latenciesMs?.push(performance.now() - sentMs);
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, (_, number) => worker(number)));
  return count;
}

function afterMs(ms: number): () => boolean {
  const endMs = performance.now() + ms;
  return () => performance.now() >= endMs;
}

/** Writes for one window, and resolves to the microseconds of CPU that all nodes spent per PutItem. */
async function cpuPerWrite(client: CoveyClient, cluster: BenchCluster, tableName: string): Promise<number> {
  const before = await cluster.cpuMicroseconds();
  const count = await write(client, tableName, afterMs(SLICE_MS));
  // Wait for the index updates to finish, since they are part of the cost of the writes.
  await sleep(100);
  return ((await cluster.cpuMicroseconds()) - before) / count;
}

/** Measures total CPU per PutItem, alternating between a plain table and tables with an index, a stream or a TTL. */
async function measureCosts(client: CoveyClient, cluster: BenchCluster): Promise<void> {
  const tables: Readonly<Record<string, TableOptions>> = {
    plain: {},
    index: { index: true },
    stream: { stream: true },
    expiry: { expiry: true },
  };
  const costs = new Map<string, number[]>();
  for (const [name, options] of Object.entries(tables)) {
    await createTable(client, name, options);
    await write(client, name, afterMs(WARM_UP_MS));
    costs.set(name, []);
  }
  for (let round = 0; round < Number(values.rounds); round++) {
    for (const [name, found] of costs) found.push(await cpuPerWrite(client, cluster, name));
  }
  const plain = costs.get("plain")!;
  console.log(
    `PutItem on ${values.nodes} nodes, ${median(plain).toFixed(0)} µs of CPU without indexes, streams or TTL`,
  );
  for (const [name, found] of costs) {
    if (name === "plain") continue;
    const ratio = median(found.map((cost, round) => cost / plain[round]!));
    console.log(`  with one ${name}: ${ratio.toFixed(2)} times as much`);
  }
}

/** Measures what the tag `covey:indexes = synchronous` costs, on two tables with one index each. */
async function measureSynchronous(client: CoveyClient, cluster: BenchCluster): Promise<void> {
  const tableNames = ["untagged", "tagged"];
  for (const name of tableNames) {
    await createTable(client, name, { index: true, synchronous: name === "tagged" });
    await write(client, name, afterMs(WARM_UP_MS));
  }
  const measures: Readonly<Record<string, (tableName: string) => Promise<number>>> = {
    [`CPU per PutItem, ${WORKERS} clients`]: (tableName) => cpuPerWrite(client, cluster, tableName),
    "latency of PutItem, one client": (tableName) =>
      latencyOf((i) =>
        client.putItem({
          tableName,
          item: { id: `single-${i}`, owner: `single-${i}`, n: ++writes, text: TEXT },
        }),
      ),
    "latency of an index Query, one client": (tableName) =>
      latencyOf((i) => countOwned(client, tableName, `single-${i}`)),
  };
  console.log(`one global index on ${values.nodes} nodes, without and with covey:indexes = synchronous`);
  for (const [what, measure] of Object.entries(measures)) {
    const rounds: Record<string, number>[] = [];
    for (let round = 0; round < Number(values.rounds); round++) {
      const found: Record<string, number> = {};
      for (const name of round % 2 === 0 ? tableNames : tableNames.toReversed())
        found[name] = await measure(name);
      rounds.push(found);
    }
    const both = tableNames.map((name) => `${median(rounds.map((found) => found[name]!)).toFixed(0)} µs`);
    const ratio = median(rounds.map((found) => found["tagged"]! / found["untagged"]!));
    console.log(`  ${what}: ${both.join(" and ")}, ${ratio.toFixed(2)} times as much`);
  }
  console.log(`  ${await cluster.total("covey_index_wait_timeouts_total")} waits timed out`);
}

/** Sends requests one after another, and resolves to their median latency in microseconds. */
async function latencyOf(send: (i: number) => Promise<unknown>): Promise<number> {
  const latencies: number[] = [];
  for (let i = 0; i < SINGLE_REQUESTS; i++) {
    const sentMs = performance.now();
    await send(i);
    latencies.push(1_000 * (performance.now() - sentMs));
  }
  return median(latencies);
}

/** Queries the index, and resolves to the number of the owner's items. */
async function countOwned(client: CoveyClient, tableName: string, owner: string): Promise<number> {
  const { count } = await client.query({
    tableName,
    indexName: "byOwner",
    keyConditionExpression: "#o = :o",
    expressionAttributeNames: { "#o": "owner" },
    expressionAttributeValues: { ":o": owner },
  });
  return count;
}

async function measureLag(client: CoveyClient): Promise<void> {
  await createTable(client, "lag", { index: true });
  await write(client, "lag", afterMs(LAG_WARM_UP_MS));
  const began = performance.now();
  const peak = (1_000 * (await write(client, "lag", afterMs(5_000)))) / (performance.now() - began);
  const isOver = afterMs(LAG_MS);
  const [lags] = await Promise.all([
    probeLag(client, isOver),
    write(client, "lag", isOver, { perSecond: peak / 2 }),
  ]);
  lags.sort((a, b) => a - b);
  const at = (share: number): string => lags[Math.floor(share * (lags.length - 1))]!.toFixed(1);
  console.log(
    `index lag at ${(peak / 2).toFixed(0)} PutItem/s, half of peak: p50 ${at(0.5)} ms, p99 ${at(0.99)} ms ` +
      `(${lags.length} probes, one query included)`,
  );
}

/** Writes probe items and resolves to the milliseconds that each took to appear in the index. */
async function probeLag(client: CoveyClient, isOver: () => boolean): Promise<number[]> {
  const lags: number[] = [];
  for (let probe = 0; probe < LAG_PROBES && !isOver(); probe++) {
    const owner = `probe-${probe}`;
    await client.putItem({ tableName: "lag", item: { id: owner, owner } });
    const acknowledgedMs = performance.now();
    // Poll without a pause. The query's own latency paces the loop.
    await until(async () => (await countOwned(client, "lag", owner)) > 0, 0);
    lags.push(performance.now() - acknowledgedMs);
    await sleep(10);
  }
  return lags;
}

/** Loads items in token order, so that the writes in a batch go to the same partition and share messages. */
async function loadSmallItems(client: CoveyClient, items: number): Promise<void> {
  const began = performance.now();
  const tokens = Uint32Array.from({ length: items }, (_, i) => tokenOf(Buffer.from(`small-${i}`)));
  const order = tokens.map((_, i) => i).sort((a, b) => tokens[a]! - tokens[b]!);
  const share = Math.ceil(items / LOADERS);
  let loaded = 0;
  const load = async (numbers: Uint32Array): Promise<void> => {
    for (let first = 0; first < numbers.length; first += BATCH_ITEMS) {
      const batch = numbers.subarray(first, first + BATCH_ITEMS);
      let requests = Array.from(batch, (i) => ({
        putRequest: { item: { id: `small-${i}`, owner: `owner-${i % 1_000}` } },
      })) as Parameters<CoveyClient["batchWriteItem"]>[0]["requestItems"][string];
      while (requests.length > 0) {
        const response = await client.batchWriteItem({ requestItems: { backfill: requests } });
        requests = response.unprocessedItems["backfill"] ?? [];
      }
      loaded += batch.length;
    }
  };
  const progress = setInterval(
    () => console.log(`  ${secondsSince(began).toFixed(0)} s: ${loaded} items loaded`),
    PROGRESS_MS,
  );
  try {
    await Promise.all(
      Array.from({ length: LOADERS }, (_, i) => load(order.subarray(i * share, (i + 1) * share))),
    );
  } finally {
    clearInterval(progress);
  }
  console.log(`${items} small items loaded in ${secondsSince(began).toFixed(0)} s`);
}

function secondsSince(beganMs: number): number {
  return (performance.now() - beganMs) / 1_000;
}

/**
 * Resolves to a function that reports how many rows the cluster has sent to indexes since this call, and in how many
 * runs.
 */
async function watchFeed(cluster: BenchCluster): Promise<() => Promise<string>> {
  const read = () =>
    Promise.all([cluster.total("covey_outbox_rows_fed_total"), cluster.total("covey_outbox_runs_total")]);
  const [rowsBefore, runsBefore] = await read();
  return async () => {
    const [rows, runs] = await read();
    return `${rows - rowsBefore} rows fed in ${runs - runsBefore} runs`;
  };
}

async function measureBackfill(client: CoveyClient, cluster: BenchCluster): Promise<void> {
  const items = Number(values.items);
  await createTable(client, "backfill");
  await loadSmallItems(client, items);
  const fed = await watchFeed(cluster);
  const cpuBefore = await cluster.cpuMicroseconds();
  const began = performance.now();
  await client.raw("UpdateTable", {
    TableName: "backfill",
    AttributeDefinitions: ["id", "owner"].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    GlobalSecondaryIndexUpdates: [{ Create: ownerIndex() }],
  });
  let isProgressDue = afterMs(PROGRESS_MS);
  const isActive = async (): Promise<boolean> => {
    if (isProgressDue()) {
      isProgressDue = afterMs(PROGRESS_MS);
      console.log(`  ${secondsSince(began).toFixed(0)} s: ${await fed()}`);
    }
    const indexes = (await describe(client, "backfill"))?.["GlobalSecondaryIndexes"];
    return (indexes as { IndexStatus: string }[] | undefined)?.[0]?.IndexStatus === "ACTIVE";
  };
  let isOver = false;
  const latenciesMs: number[] = [];
  const [seconds, written] = await Promise.all([
    until(isActive, DESCRIBE_MS)
      .then(() => secondsSince(began))
      .finally(() => (isOver = true)),
    write(client, "backfill", () => isOver, { perSecond: Number(values.writes), latenciesMs }),
  ]);
  const cpu = (await cluster.cpuMicroseconds()) - cpuBefore;
  const at = (share: number): string => quantile(latenciesMs, share).toFixed(1);
  console.log(
    `index over ${items} small items built in ${seconds.toFixed(0)} s, ${(items / seconds).toFixed(0)} items/s`,
  );
  console.log(`  ${(cpu / items).toFixed(0)} µs of CPU per item, ${await fed()} (both include the writers)`);
  console.log(
    `  beside ${(written / seconds).toFixed(0)} PutItem/s: p50 ${at(0.5)} ms, p99 ${at(0.99)} ms from sending`,
  );
}

async function measureStream(client: CoveyClient): Promise<void> {
  await createTable(client, "changes", { stream: true });
  let written = 0;
  while (written < STREAM_RECORDS) written += await write(client, "changes", afterMs(SLICE_MS));
  const streamArn = (await describe(client, "changes"))?.["LatestStreamArn"] as string;
  let read = 0;
  const began = performance.now();
  const consumer = new StreamConsumer({
    client,
    streamArn,
    leaseTable: "changes-leases",
    handle: (records) => void (read += records.length),
  });
  await consumer.start();
  await until(async () => read >= written);
  const seconds = (performance.now() - began) / 1_000;
  await consumer.stop();
  console.log(
    `one consumer read ${read} records in ${seconds.toFixed(1)} s, ${(read / seconds).toFixed(0)} records/s`,
  );
}
