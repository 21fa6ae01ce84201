/**
 * Measures what backups and point-in-time recovery cost, and how fast they are. The store is a folder. Linux only.
 *
 *     node dist/bench/backup.js [--only costs,lag,speed] [--nodes 3] [--seconds 60] [--items 100000] [--item-bytes 500]
 *
 * - `costs` compares two clusters, with and without point-in-time recovery, in alternating windows: CPU and latency per
 *   PutItem, and then their idle CPU. A cluster's CPU counts between its windows too, because rounds run then.
 * - `lag` samples how far the latest restorable time is behind under 500 writes a second, also after a node is killed.
 * - `speed` times a backup, a restore, an export and an import, and reports the nodes' peak memory against their budget.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { CoveyClient } from "../client/index.js";
import { BenchCluster } from "./cluster/bench-cluster.js";
import { withServers } from "./cluster/with-servers.js";
import { fillOverHttp } from "./load/http-table.js";
import { createTableInput, itemOf, FIRST_REVISION, TABLE } from "./load/items.js";
import { median, quantile } from "./load/quantile.js";
import { DataSet } from "./soak/data-set.js";
import { mebibytes, memoryBudgetBytes } from "./soak/observer.js";

const WORKERS = 64;
const KEYS = 50_000;
const WINDOW_MS = 1_000;
const WARM_UP_ROUNDS = 10;
const LAG_RATE = 500;
const POLL_MS = 250;
const BUCKET = "exports";

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "costs,lag,speed" },
    nodes: { type: "string", default: "3" },
    seconds: { type: "string", default: "60" },
    items: { type: "string", default: "100000" },
    "item-bytes": { type: "string", default: "500" },
  },
});
const seconds = Number(values.seconds);
let writes = 0;

interface Side {
  readonly cluster: BenchCluster;
  readonly client: CoveyClient;
}

const PARTS: Readonly<Record<string, { clusters: number; measure: (...sides: Side[]) => Promise<void> }>> = {
  costs: { clusters: 2, measure: measureCosts },
  lag: { clusters: 1, measure: measureLag },
  speed: { clusters: 1, measure: measureSpeed },
};

const store = await mkdtemp(join(tmpdir(), "covey-bench-store-"));
mkdirSync(join(store, BUCKET));
process.env["COVEY_OBJECT_STORE"] = store;
try {
  for (const name of values.only.split(",")) {
    const part = PARTS[name];
    if (part === undefined) throw new Error(`--only knows ${Object.keys(PARTS).join(", ")}`);
    const start = () => BenchCluster.start({ nodes: Number(values.nodes), nodeFlags: [] });
    await withServers(Array.from({ length: part.clusters }, start), async (clusters) => {
      const sides = clusters.map((cluster) => ({
        cluster,
        client: new CoveyClient({ endpoints: cluster.grpcAddresses }),
      }));
      await part.measure(...sides).finally(() => sides.forEach(({ client }) => client.close()));
    });
  }
} finally {
  await rm(store, { recursive: true });
}

async function measureCosts(...sides: Side[]): Promise<void> {
  for (const { client } of sides) await client.raw("CreateTable", createTableInput);
  await enableRecovery(sides[1]!.client);
  const cpu = () => Promise.all(sides.map(({ cluster }) => cluster.cpuMicroseconds()));
  const alternate = async (rounds: number): Promise<number[][]> => {
    const latencies = sides.map((): number[] => []);
    for (let round = 0; round < rounds; round++)
      for (const i of round % 2 === 0 ? [0, 1] : [1, 0])
        await write(sides[i]!.client, WINDOW_MS, latencies[i]!);
    return latencies;
  };
  await alternate(WARM_UP_ROUNDS);
  const before = await cpu();
  const latencies = await alternate(seconds / 2);
  const costs = (await cpu()).map((after, i) => (after - before[i]!) / latencies[i]!.length);
  // Let the last changes be archived and deleted.
  await sleep(15_000);
  const busy = await cpu();
  await sleep(seconds * 1_000);
  const idle = (await cpu()).map((after, i) => (after - busy[i]!) / seconds / 1e4 / Number(values.nodes));
  const both = (stats: number[], digits: number, unit: string): string =>
    stats.map((stat) => `${stat.toFixed(digits)}${unit}`).join(" and ");
  const p99 = latencies.map((all) => quantile(all, 0.99));
  console.log(`PutItem on ${values.nodes} nodes, without and with point-in-time recovery`);
  console.log(`  CPU: ${both(costs, 0, " µs")}, ${(costs[1]! / costs[0]!).toFixed(2)} times as much`);
  console.log(`  p99 with ${WORKERS} clients: ${both(p99, 1, " ms")}`);
  console.log(`  idle CPU per node: ${both(idle, 2, "%")} of a core`);
}

async function measureLag({ cluster, client }: Side): Promise<void> {
  await client.raw("CreateTable", createTableInput);
  await enableRecovery(client);
  // DescribeContinuousBackups would start a round, so ask the admin port.
  const lagSeconds = async (): Promise<number> => {
    const request = {
      address: cluster.adminAddresses.at(-1)!,
      path: "/backups/status",
      service: "covey",
    } as const;
    const status = JSON.parse((await cluster.connection.send(request)).text) as {
      tables: { window: { to: number }[] }[];
    };
    return Date.now() / 1_000 - status.tables[0]!.window.at(-1)!.to;
  };
  const sample = async (label: string): Promise<void> => {
    const lags: number[] = [];
    const writing = write(client, seconds * 1_000, [], LAG_RATE);
    for (const endMs = Date.now() + seconds * 1_000; Date.now() < endMs; await sleep(POLL_MS))
      lags.push(await lagSeconds());
    await writing;
    console.log(`  ${label}: median ${median(lags).toFixed(1)} s, at most ${Math.max(...lags).toFixed(1)} s`);
  };
  console.log(`the latest restorable time, behind the clock, at ${LAG_RATE} PutItem/s`);
  await sample("all nodes up");
  if (cluster.processIds.length < 3) return;
  process.kill(cluster.processIds[0]!, "SIGKILL");
  await sample("after a node is killed");
}

async function measureSpeed({ cluster, client }: Side): Promise<void> {
  const itemBytes = Number(values["item-bytes"]);
  const data = new DataSet(Number(values.items) * itemBytes, [itemBytes]);
  const timed = async <T>(what: string, work: () => Promise<T>): Promise<T> => {
    const startMs = performance.now();
    const result = await work();
    const elapsed = (performance.now() - startMs) / 1_000;
    const memory = `${mebibytes(Math.max(...cluster.processIds.map(peakBytesOf)))} of ${mebibytes(memoryBudgetBytes())} MiB`;
    console.log(
      `  ${what}: ${elapsed.toFixed(1)} s, ${(data.items / elapsed).toFixed(0)} items/s; peak memory so far ${memory}`,
    );
    return result;
  };
  console.log(`${data.items} items of ${itemBytes} bytes on ${values.nodes} nodes`);
  const { signal } = new AbortController();
  await timed("fill", () =>
    fillOverHttp(cluster.httpAddresses, data.items, (i) => data.itemOf(i), { signal }),
  );

  const BackupArn = await timed("backup", async () => {
    const created = await client.raw("CreateBackup", { TableName: TABLE, BackupName: "bench" });
    const input = { BackupArn: field(created, "BackupDetails.BackupArn") };
    await until(client, "DescribeBackup", input, "BackupDescription.BackupDetails.BackupStatus", "AVAILABLE");
    return input.BackupArn;
  });
  await timed("restore", async () => {
    await client.raw("RestoreTableFromBackup", { BackupArn, TargetTableName: "restored" });
    await until(client, "DescribeTable", { TableName: "restored" }, "Table.TableStatus", "ACTIVE");
  });
  await enableRecovery(client);
  const exportArn = await timed("export", async () => {
    const TableArn = field(await client.raw("DescribeTable", { TableName: TABLE }), "Table.TableArn");
    const started = await client.raw("ExportTableToPointInTime", { TableArn, S3Bucket: BUCKET });
    const input = { ExportArn: field(started, "ExportDescription.ExportArn") };
    await until(client, "DescribeExport", input, "ExportDescription.ExportStatus", "COMPLETED");
    return String(input.ExportArn);
  });
  await timed("import", async () => {
    const started = await client.raw("ImportTable", {
      S3BucketSource: { S3Bucket: BUCKET, S3KeyPrefix: `AWSDynamoDB/${exportArn.split("/").at(-1)}/data/` },
      InputFormat: "DYNAMODB_JSON",
      InputCompressionType: "GZIP",
      TableCreationParameters: { ...createTableInput, TableName: "imported" },
    });
    const input = { ImportArn: field(started, "ImportTableDescription.ImportArn") };
    await until(client, "DescribeImport", input, "ImportTableDescription.ImportStatus", "COMPLETED");
  });
}

/** Puts items for `forMs`, as fast as possible or at a rate, and adds each request's latency to `latenciesMs`. */
async function write(
  client: CoveyClient,
  forMs: number,
  latenciesMs: number[],
  perSecond = Infinity,
): Promise<void> {
  const startMs = performance.now();
  let scheduled = 0;
  const worker = async (): Promise<void> => {
    while (performance.now() < startMs + forMs) {
      const waitMs = startMs + (1_000 * scheduled++) / perSecond - performance.now();
      if (waitMs > 0) await sleep(waitMs);
      const sentMs = performance.now();
      await client.putItem({
        tableName: TABLE,
        item: itemOf((++writes * 7_919) % KEYS, FIRST_REVISION + writes),
      });
      latenciesMs.push(performance.now() - sentMs);
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, worker));
}

async function enableRecovery(client: CoveyClient): Promise<void> {
  const PointInTimeRecoverySpecification = { PointInTimeRecoveryEnabled: true };
  await client.raw("UpdateContinuousBackups", { TableName: TABLE, PointInTimeRecoverySpecification });
  const path = "ContinuousBackupsDescription.PointInTimeRecoveryDescription.LatestRestorableDateTime";
  while (field(await client.raw("DescribeContinuousBackups", { TableName: TABLE }), path) === undefined)
    await sleep(POLL_MS);
}

/** Repeats a request until the status at `path` is `wanted`. Throws if it becomes that of a failure. */
async function until(
  client: CoveyClient,
  operation: string,
  input: Record<string, unknown>,
  path: string,
  wanted: string,
): Promise<void> {
  for (
    let status;
    (status = field(await client.raw(operation, input), path)) !== wanted;
    await sleep(POLL_MS)
  )
    if (status !== "CREATING" && status !== "IN_PROGRESS")
      throw new Error(`${operation} says ${String(status)}`);
}

function field(response: unknown, path: string): unknown {
  return path
    .split(".")
    .reduce((value, name) => (value as Record<string, unknown> | undefined)?.[name], response);
}

function peakBytesOf(processId: number): number {
  return 1024 * Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${processId}/status`, "utf8"))![1]);
}
