/**
 * Measures what background work costs a client (S25), and how long that work takes. Three nodes hold a table of small
 * items, and one connection writes to it, first alone and then while the work runs:
 *
 * - `join`: two more nodes join, timed from their start until every partition has moved.
 * - `backfill`: a global index is added, timed until it is active.
 *
 * `node dist/bench/join.js [--with OTHER/dist] [--work join,backfill] [--items 150000] [--writers 1] [--profile DIRECTORY]`
 * prints one column per build and kind of work. With `--writers 0`, it shows how fast the work is without clients.
 */
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { BenchCluster, OWN_BUILD } from "./cluster/bench-cluster.js";
import { withServers } from "./cluster/with-servers.js";
import { HttpSession } from "./load/http-session.js";
import { fillOverHttp, withCalls } from "./load/http-table.js";
import { keyOf, TABLE, toWireItem, type WireItem } from "./load/items.js";
import { runLoad, type LoadResult } from "./load/load.js";

const NODES = 3;
const JOINING_NODES = 2;
const WARM_UP_MS = 3_000;
const ALONE_MS = 3_000;
const POLL_MS = 250;
const TEXT = "A small item, of which a partition holds so many that a copy costs more per row than per byte.";

const WORK = { join, backfill };

interface Result {
  readonly alone: LoadResult;
  readonly during: LoadResult;
  readonly workMs: number;
  readonly cpuMicroseconds: number;
}

const ROWS: readonly (readonly [label: string, digits: number, value: (result: Result) => number])[] = [
  ["median write alone, ms", 1, ({ alone }) => alone.latencyMs.p50],
  ["median write during, ms", 1, ({ during }) => during.latencyMs.p50],
  ["  as a multiple", 1, ({ alone, during }) => during.latencyMs.p50 / alone.latencyMs.p50],
  ["p99 alone, ms", 1, ({ alone }) => alone.latencyMs.p99],
  ["p99 during, ms", 1, ({ during }) => during.latencyMs.p99],
  ["slowest write during, ms", 0, ({ during }) => during.latencyMs.max],
  ["writes/s alone", 0, ({ alone }) => rateOf(alone)],
  ["writes/s during", 0, ({ during }) => rateOf(during)],
  ["  as a percentage", 0, ({ alone, during }) => (100 * rateOf(during)) / rateOf(alone)],
  ["failed writes", 0, ({ alone, during }) => alone.errors + during.errors],
  ["duration, s", 1, ({ workMs }) => workMs / 1e3],
  ["CPU of all nodes, s", 1, ({ cpuMicroseconds }) => cpuMicroseconds / 1e6],
];

const { values } = parseArgs({
  options: {
    with: { type: "string" },
    work: { type: "string", default: "join" },
    items: { type: "string", default: "150000" },
    writers: { type: "string", default: "1" },
    profile: { type: "string" },
  },
});
const builds = new Map([["this", OWN_BUILD]]);
if (values.with !== undefined) builds.set("other", pathToFileURL(`${resolve(values.with)}/`));
const results = new Map<string, Result>();
for (const name of values.work.split(",")) {
  if (!Object.hasOwn(WORK, name)) throw new Error(`--work takes ${Object.keys(WORK).join(" and ")}`);
  for (const [label, build] of builds) {
    const profile = values.profile && resolve(values.profile, `${name}-${label}`);
    const nodeFlags = profile ? ["--cpu-prof", `--cpu-prof-dir=${profile}`] : [];
    const starting = BenchCluster.start({ nodes: NODES, spares: JOINING_NODES, nodeFlags, build });
    const work = WORK[name as keyof typeof WORK];
    const result = await withServers([starting], ([cluster]) => measure(cluster!, work));
    console.error(`${name} of ${label} build took ${(result.workMs / 1e3).toFixed(1)} s`);
    results.set(`${name}, ${label}`, result);
  }
}
print("", [...results.keys()]);
for (const [label, digits, value] of ROWS) {
  const numbers = [...results.values()].map(value);
  print(
    label,
    numbers.map((number) => (Number.isNaN(number) ? "-" : number.toFixed(digits))),
  );
}
if ([...results.values()].some(({ alone, during }) => alone.errors + during.errors > 0)) process.exitCode = 1;

async function measure(
  cluster: BenchCluster,
  work: (cluster: BenchCluster) => Promise<void>,
): Promise<Result> {
  const addresses = cluster.httpAddresses;
  await fillOverHttp(addresses, Number(values.items), smallItem);
  const load = { operation: "PutItem", keys: "uniform", addresses, workers: Number(values.writers) } as const;
  const session = await HttpSession.open(load);
  try {
    await runLoad(session, load, WARM_UP_MS);
    const alone = await runLoad(session, load, ALONE_MS);
    const [cpuBefore, startMs] = [await cluster.cpuMicroseconds(), performance.now()];
    const done = new AbortController();
    const [during] = await Promise.all([
      runLoad(session, load, Infinity, done.signal),
      work(cluster).finally(() => done.abort()),
    ]);
    const workMs = performance.now() - startMs;
    const cpuMicroseconds = (await cluster.cpuMicroseconds()) - cpuBefore;
    await session.verify();
    return { alone, during, workMs, cpuMicroseconds };
  } finally {
    session.close();
  }
}

async function join(cluster: BenchCluster): Promise<void> {
  await cluster.addSpares();
  const request = { address: cluster.adminAddresses[0]!, path: "/topology", service: "covey" } as const;
  await until(async () => {
    // The response is not validated, because that of another build may have other members.
    type View = { members: { state: string }[]; progress: { partitionsLeft: number } };
    const { members, progress } = JSON.parse((await cluster.connection.send(request)).text) as View;
    const active = members.filter(({ state }) => state === "active");
    return active.length === NODES + JOINING_NODES && progress.partitionsLeft === 0;
  });
}

function backfill(cluster: BenchCluster): Promise<void> {
  const index = {
    IndexName: "byOwner",
    KeySchema: [{ AttributeName: "owner", KeyType: "HASH" }],
    Projection: { ProjectionType: "KEYS_ONLY" },
  };
  return withCalls(cluster.httpAddresses, 1, async ([call]) => {
    await call!("UpdateTable", {
      TableName: TABLE,
      AttributeDefinitions: [{ AttributeName: "owner", AttributeType: "S" }],
      GlobalSecondaryIndexUpdates: [{ Create: index }],
    });
    await until(async () => {
      type Described = { Table: { GlobalSecondaryIndexes?: { IndexStatus: string }[] } };
      const { Table } = await call!<Described>("DescribeTable", { TableName: TABLE });
      return Table.GlobalSecondaryIndexes?.[0]?.IndexStatus === "ACTIVE";
    });
  });
}

async function until(isDone: () => Promise<boolean>): Promise<void> {
  while (!(await isDone())) await sleep(POLL_MS);
}

function smallItem(number: number): WireItem {
  return toWireItem({ ...keyOf(number), owner: `owner-${number % 1_000}`, text: TEXT });
}

function rateOf({ operations, elapsedMs }: LoadResult): number {
  return operations === 0 ? NaN : (operations * 1e3) / elapsedMs;
}

function print(label: string, cells: readonly string[]): void {
  console.log(label.padEnd(26) + cells.map((cell) => cell.padStart(17)).join(""));
}
