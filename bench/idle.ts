/**
 * Measures the CPU time and memory of each node in an idle cluster.
 *
 *     node dist/bench/idle.js [--seconds 60] [--nodes 3] [--tables 0] [--load 0] [--settle 20]
 *                             [--vectors] [--ttl] [--secure] [--with OTHER/dist] [--json FILE]
 *
 * `--vectors` gives each table a vector index, and `--ttl` a time to live.
 * `--load` first writes items for the given number of seconds. `--settle` is the pause before measuring. `--with`
 * measures a cluster of another build at the same time. `--secure` adds TLS and signatures. Linux only.
 */
import { writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { pathToFileURL } from "node:url";
import { CoveyClient } from "../client/index.js";
import { BenchCluster, FULL_SECURITY, OWN_BUILD } from "./cluster/bench-cluster.js";
import { fillTable } from "./cluster/bench-table.js";
import { LoadProcess } from "./load/load-process.js";
import { describeMachine } from "./machine.js";
import { memoryOf, threadUse, type MemoryUse, type ThreadUse } from "./profile/process-use.js";
import { indexInput } from "./vectors/requests.js";

const WORKERS = 64;

const { values } = parseArgs({
  options: {
    seconds: { type: "string", default: "60" },
    nodes: { type: "string", default: "3" },
    tables: { type: "string", default: "0" },
    load: { type: "string", default: "0" },
    settle: { type: "string", default: "20" },
    vectors: { type: "boolean", default: false },
    ttl: { type: "boolean", default: false },
    secure: { type: "boolean", default: false },
    with: { type: "string" },
    json: { type: "string" },
  },
});

interface IdleStats extends MemoryUse {
  readonly build: string;
  readonly node: number;
  /** CPU use as a percentage of one core. */
  readonly cpuPercent: number;
  /** Wakeups per second, summed over all of the node's threads. */
  readonly wakesPerSecond: number;
  readonly threads: readonly ThreadUse[];
}

const builds = new Map([["this build", OWN_BUILD]]);
if (values.with !== undefined) builds.set(values.with, pathToFileURL(`${resolve(values.with)}/`));

const clusters = new Map<string, BenchCluster>();
try {
  for (const [name, build] of builds) {
    const cluster = await BenchCluster.start({
      nodes: Number(values.nodes),
      nodeFlags: [],
      build,
      ...(values.secure && { security: FULL_SECURITY }),
    });
    clusters.set(name, cluster);
    await prepare(cluster);
  }
  await sleep(Number(values.settle) * 1_000);
  const stats = await measure(Number(values.seconds) * 1_000);
  console.log(table(stats));
  if (values.json !== undefined) {
    const { tables, vectors, ttl, load, seconds, secure } = values;
    const results = { machine: describeMachine(), tables, vectors, ttl, load, seconds, secure, stats };
    await writeFile(values.json, `${JSON.stringify(results, undefined, 2)}\n`);
  }
} finally {
  for (const cluster of clusters.values()) await cluster.stop();
}

async function prepare(cluster: BenchCluster): Promise<void> {
  const { ca, credentials } = await cluster.access();
  const access = { tls: values.secure && { ca: ca! }, credentials };
  const client = new CoveyClient({ endpoints: cluster.grpcAddresses, ...access });
  try {
    for (let number = 0; number < Number(values.tables); number++)
      await createTable(client, `idle-${number}`);
  } finally {
    client.close();
  }
  if (Number(values.load) === 0) return;
  await fillTable(cluster.grpcAddresses, access);
  const addresses = cluster.httpAddresses;
  const load = await LoadProcess.start("http", {
    operation: "PutItem",
    addresses,
    workers: WORKERS,
    ca,
    credentials,
  });
  try {
    await load.run(Number(values.load) * 1_000);
  } finally {
    await load.stop();
  }
}

async function createTable(client: CoveyClient, TableName: string): Promise<void> {
  await client.raw("CreateTable", {
    TableName,
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    BillingMode: "PAY_PER_REQUEST",
    ...(values.vectors && { VectorIndexes: [indexInput("COSINE")] }),
  });
  const TimeToLiveSpecification = { Enabled: true, AttributeName: "expires" };
  if (values.ttl) await client.raw("UpdateTimeToLive", { TableName, TimeToLiveSpecification });
}

async function measure(durationMs: number): Promise<IdleStats[]> {
  const nodes = Array.from(clusters, ([build, { processIds }]) =>
    processIds.map((pid, index) => ({ build, node: index + 1, pid })),
  ).flat();
  const startMs = performance.now();
  const before = nodes.map(({ pid }) => threadUse(pid));
  await sleep(durationMs);
  const elapsedMs = performance.now() - startMs;
  return nodes.map(({ build, node, pid }, i) => {
    const threads = difference(before[i]!, threadUse(pid));
    const sum = (of: (thread: ThreadUse) => number): number =>
      threads.reduce((total, thread) => total + of(thread), 0);
    return {
      build,
      node,
      cpuPercent: sum(({ cpuMs }) => cpuMs) / (elapsedMs / 100),
      wakesPerSecond: sum(({ wakes }) => wakes) / (elapsedMs / 1_000),
      ...memoryOf(pid),
      threads,
    };
  });
}

function difference(before: readonly ThreadUse[], after: readonly ThreadUse[]): ThreadUse[] {
  const earlier = new Map(before.map((thread) => [thread.id, thread]));
  return after.map(({ id, name, cpuMs, wakes }) => {
    const { cpuMs: cpuBefore = 0, wakes: wakesBefore = 0 } = earlier.get(id) ?? {};
    return { id, name, cpuMs: cpuMs - cpuBefore, wakes: wakes - wakesBefore };
  });
}

function table(stats: readonly IdleStats[]): string {
  const rows = stats.map((found) => [
    `node ${found.node}, ${found.build}`,
    found.cpuPercent.toFixed(2),
    found.wakesPerSecond.toFixed(0),
    found.residentMib.toFixed(0),
    found.proportionalMib.toFixed(0),
    found.privateMib.toFixed(0),
  ]);
  const titles = ["", "CPU, % of a core", "wakes/s", "RSS, MiB", "PSS, MiB", "private, MiB"];
  const widths = titles.map((title, column) =>
    Math.max(title.length, ...rows.map((row) => row[column]!.length)),
  );
  return [titles, ...rows]
    .map((row) =>
      row.map((cell, column) => (column === 0 ? cell.padEnd(widths[0]!) : cell.padStart(widths[column]!))),
    )
    .map((row) => row.join("  "))
    .join("\n");
}
