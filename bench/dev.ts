/**
 * Compares `covey dev --memory` with dynalite in what matters to a test suite: the time and CPU from launch to the first
 * table, memory at rest, creating, using and deleting a table, and removing all tables. They take turns. Linux only.
 *
 *     node dist/bench/dev.js [--rounds 10] [--tables 100] [--with OTHER/dist]
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { Agent, request, type IncomingMessage } from "node:http";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { table } from "../cli/format.js";
import { freePlacement } from "../test/support/free-placement.js";
import { median } from "./load/quantile.js";
import { cpuMicrosecondsOf, memoryOf } from "./profile/process-use.js";

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "10" },
    tables: { type: "string", default: "100" },
    with: { type: "string" },
  },
});

const COVEY = fileURLToPath(new URL("../covey/covey.cjs", import.meta.url));
const DYNALITE = createRequire(import.meta.url).resolve("dynalite/cli.js");
const REST_MS = 2_000;
const RESETS = 20;
const TABLES_PER_RESET = 3;
const HEADERS = {
  "content-type": "application/x-amz-json-1.0",
  "x-amz-date": "20260101T000000Z",
  authorization:
    "AWS4-HMAC-SHA256 Credential=a/20260101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=0",
};
const MEASURES = [
  "launch to first table, ms",
  "CPU to first table, ms",
  "memory at rest, MiB",
  "create, use, delete, ms",
  "reset, ms",
];

/** The `covey` command has V8 flags in its first line, and `startCovey` runs the same program without them. */
const SERVERS: Record<string, readonly [string, ...string[]]> = {
  "covey dev": [COVEY, "dev", "--memory"],
  startCovey: [process.execPath, COVEY, "dev", "--memory"],
  ...(values.with !== undefined && {
    "other covey dev": [resolve(values.with, "covey/covey.cjs"), "dev", "--memory"],
  }),
  dynalite: [process.execPath, DYNALITE, "--createTableMs", "0", "--deleteTableMs", "0"],
};

const agent = new Agent({ keepAlive: true });
const results = new Map(Object.keys(SERVERS).map((server) => [server, [] as number[][]]));
// The first round fills the code cache, and is not counted.
for (let round = 0; round <= Number(values.rounds); round++) {
  for (const [server, rounds] of results) {
    const stats = await measure(server);
    if (round > 0) rounds.push(stats);
  }
}
agent.destroy();
const rows = MEASURES.map((name, i) => {
  const medians = Array.from(results.values(), (rounds) => median(rounds.map((stats) => stats[i]!)));
  return [name, ...medians.map((value) => `${value.toFixed(1)} (${(value / medians.at(-1)!).toFixed(2)}x)`)];
});
console.log(table([[`median of ${values.rounds}`, ...results.keys()], ...rows]));

/** Launches the server once, and returns the stats in the order of `MEASURES`. */
async function measure(server: string): Promise<number[]> {
  const { httpPort: port, adminPort } = await freePlacement("", 1);
  const isCovey = server !== "dynalite";
  const [program, ...args] = SERVERS[server]!;
  const ports = ["--port", String(port), ...(isCovey ? ["--admin-port", String(adminPort)] : [])];
  // With this variable, Node.js 20 parses certificates as it starts. That slows both servers and flatters the ratio.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
  const launchedMs = performance.now();
  const child = spawn(program, [...args, ...ports], { env, stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(child, "exit");
  try {
    // Both print their first line when they are ready.
    await Promise.race([once(child.stdout, "data"), exited]);
    await createTable(port, "first");
    const launchMs = performance.now() - launchedMs;
    const cpuMs = cpuMicrosecondsOf([child.pid!]) / 1_000;
    await sleep(REST_MS);
    const { residentMib } = memoryOf(child.pid!);
    const cycles: number[] = [];
    for (let i = 0; i < Number(values.tables); i++) cycles.push(await timed(() => useTable(port)));
    const resets: number[] = [];
    for (let i = 0; i < RESETS; i++) {
      for (let n = 0; n < TABLES_PER_RESET; n++) await fillTable(port, `table-${n}`);
      resets.push(await timed(() => (isCovey ? post(adminPort, "/dev/reset") : deleteAll(port))));
    }
    return [launchMs, cpuMs, residentMib, median(cycles), median(resets)];
  } finally {
    child.kill();
    await exited;
  }
}

async function useTable(port: number): Promise<void> {
  await fillTable(port, "used");
  await call(port, "GetItem", { TableName: "used", Key: { id: { S: "0" } } });
  await call(port, "Scan", { TableName: "used" });
  await deleteTable(port, "used");
}

async function fillTable(port: number, TableName: string): Promise<void> {
  await createTable(port, TableName);
  for (let id = 0; id < 5; id++)
    await call(port, "PutItem", { TableName, Item: { id: { S: String(id) }, text: { S: "x".repeat(200) } } });
}

/** Creates a table and polls until it is active, as an SDK's waiter does but without its delay. */
async function createTable(port: number, TableName: string): Promise<void> {
  await call(port, "CreateTable", {
    TableName,
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    BillingMode: "PAY_PER_REQUEST",
  });
  while (!(await call(port, "DescribeTable", { TableName })).includes('"TableStatus":"ACTIVE"'));
}

async function deleteTable(port: number, TableName: string): Promise<void> {
  await call(port, "DeleteTable", { TableName });
  while ((await call(port, "ListTables", {})).includes(`"${TableName}"`));
}

async function deleteAll(port: number): Promise<void> {
  const { TableNames } = JSON.parse(await call(port, "ListTables", {})) as { TableNames: string[] };
  await Promise.all(TableNames.map((name) => deleteTable(port, name)));
}

function call(port: number, operation: string, input: object): Promise<string> {
  return post(port, "/", input, { ...HEADERS, "x-amz-target": `DynamoDB_20120810.${operation}` });
}

async function post(
  port: number,
  path: string,
  input: object = {},
  headers: Record<string, string> = { "content-type": "application/json" },
): Promise<string> {
  const sent = request({ host: "127.0.0.1", port, path, method: "POST", headers, agent });
  sent.end(JSON.stringify(input));
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const body = await text(response);
  if (response.statusCode !== 200) throw new Error(`${headers["x-amz-target"] ?? path} failed: ${body}`);
  return body;
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}
