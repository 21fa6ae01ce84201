/**
 * Measures global tables on two linked clusters of three nodes. README.md explains the results.
 *
 *     node dist/bench/global.js [--items 30000] [--rounds 5] [--seconds 15]
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { AdminClient } from "../cli/admin/admin-client.js";
import { until } from "../test/end-to-end/support/waiting.js";
import { BenchCluster } from "./cluster/bench-cluster.js";
import { withServers } from "./cluster/with-servers.js";
import { fillOverHttp, withCalls, type Call } from "./load/http-table.js";
import { FIRST_REVISION, itemOf, toWireItem } from "./load/items.js";
import { LoadProcess } from "./load/load-process.js";
import { runLoad, type LoadResult } from "./load/load.js";
import { median } from "./load/quantile.js";

const REGIONS = ["us-east-1", "eu-west-1"] as const;
const GLOBAL = "global";
const TABLES = ["ordinary", "stream", GLOBAL];
const WORKERS = 64;
const WINDOW_MS = 2_000;
/** Time for the work that nodes defer after a write. */
const SETTLE_MS = 200;
const PROBES = { workers: 40, rate: 40 };
const PROBE_POLL_MS = 50;

const { values } = parseArgs({
  options: {
    items: { type: "string", default: "30000" },
    rounds: { type: "string", default: "5" },
    seconds: { type: "string", default: "15" },
  },
});
const items = Number(values.items);
const rounds = Number(values.rounds);
const periodMs = Number(values.seconds) * 1_000;

/** Clients write to `own`. */
interface Pair<T = BenchCluster> {
  readonly own: T;
  readonly other: T;
}

/** CPU microseconds per write in each region, and writes per second. */
type Cost = Pair<number> & { readonly rate: number };

const starting = REGIONS.map((region) => BenchCluster.start({ nodes: 3, nodeFlags: [], region }));
await withServers(starting, async ([own, other]) => {
  const pair = { own: own!, other: other! };
  await link(pair.own, pair.other);
  await link(pair.other, pair.own);
  for (const table of TABLES)
    await fillOverHttp(pair.own.httpAddresses, items, (i) => toWireItem(itemOf(i, FIRST_REVISION)), {
      table,
    });
  const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" };
  await updateTable(pair.own, { TableName: "stream", StreamSpecification });

  await reportIdle(pair, "without a global table");
  await reportFirstCopy(pair);
  await reportIdle(pair, "with a global table");
  // Warm up.
  await measureCosts(pair, Math.ceil(rounds / 2));
  const peak = await measureCosts(pair, rounds);
  reportCosts("at the peak load", peak);
  const rate = Math.ceil(median(peak.at(-1)!.map((cost) => cost.rate)) / 2);
  reportCosts("at half the global table's peak", await measureCosts(pair, Math.ceil(rounds / 2), rate));
  await reportLag(pair, rate);
});

function adminOf({ adminAddresses, connection }: BenchCluster): AdminClient {
  return new AdminClient(adminAddresses[0]!, connection);
}

async function link(from: BenchCluster, to: BenchCluster): Promise<void> {
  const { region, accountId, clusterId } = await adminOf(to).call("regions");
  const urls = to.httpAddresses.map((address) => `http://${address}`);
  await adminOf(from).call("linkRegion", { region, accountId, clusterId, urls });
}

async function updateTable({ httpAddresses }: BenchCluster, input: object): Promise<void> {
  await withCalls(httpAddresses, 1, ([call]) => call!("UpdateTable", input));
}

/** Returns the result of `work`, and the CPU microseconds that each region used meanwhile. */
async function metered<T>(
  { own, other }: Pair,
  work: () => Promise<T>,
): Promise<Pair<number> & { result: T }> {
  const read = () => Promise.all([own.cpuMicroseconds(), other.cpuMicroseconds()]);
  const before = await read();
  const result = await work();
  const after = await read();
  return { result, own: after[0] - before[0], other: after[1] - before[1] };
}

async function reportIdle(pair: Pair, when: string): Promise<void> {
  const [restMs, idleMs] = [periodMs / 3, (2 * periodMs) / 3];
  await sleep(restMs);
  const { own, other } = await metered(pair, () => sleep(idleMs));
  const percent = (microseconds: number) => `${(microseconds / idleMs / 10).toFixed(1)}%`;
  console.log(`idle ${when}: ${percent(own)} of a core in the own region, ${percent(other)} in the other`);
}

async function reportFirstCopy({ own, other }: Pair): Promise<void> {
  const startMs = performance.now();
  await updateTable(own, { TableName: GLOBAL, ReplicaUpdates: [{ Create: { RegionName: REGIONS[1] } }] });
  await until("the replica is ACTIVE", async () => {
    const { tables } = await adminOf(other).call("regions");
    return tables[0]?.state === "ACTIVE";
  });
  const seconds = (performance.now() - startMs) / 1_000;
  console.log(
    `first copy: ${items} items in ${seconds.toFixed(1)} s, ${Math.round(items / seconds)} items/s`,
  );
}

/** Keys are uniform, because writes to a hot item would be sent as one. */
function startLoad({ own }: Pair, table: string, rate: number | undefined): Promise<LoadProcess> {
  const target = { addresses: own.httpAddresses, workers: WORKERS, table };
  return LoadProcess.start("http", { ...target, operation: "PutItem", keys: "uniform", items, rate });
}

function withoutErrors(result: LoadResult): LoadResult {
  if (result.errors > 0)
    throw new Error(`${result.errors} operations failed; first error: ${result.firstError}`);
  return result;
}

/** Returns the costs by table, and then by round. */
async function measureCosts(pair: Pair, count: number, rate?: number): Promise<Cost[][]> {
  const sides = await Promise.all(
    TABLES.map(async (table) => ({ table, load: await startLoad(pair, table, rate), costs: [] as Cost[] })),
  );
  try {
    for (let round = 0; round < count; round++)
      for (const { table, load, costs } of round % 2 === 0 ? sides : sides.toReversed())
        costs.push(await measureWindow(pair, table, load));
    return sides.map(({ costs }) => costs);
  } finally {
    await Promise.all(sides.map(({ load }) => load.stop()));
  }
}

async function measureWindow(pair: Pair, table: string, load: LoadProcess): Promise<Cost> {
  const { result, own, other } = await metered(pair, async () => {
    const written = withoutErrors(await load.run(WINDOW_MS));
    if (table === GLOBAL) {
      const { behind } = await adminOf(pair.own).call("globalWait", { table, timeoutMs: 30_000 });
      if (behind.length > 0) throw new Error(`the other region has not caught up: ${JSON.stringify(behind)}`);
    }
    await sleep(SETTLE_MS);
    return written;
  });
  const { operations, elapsedMs } = result;
  return { own: own / operations, other: other / operations, rate: (1_000 * operations) / elapsedMs };
}

function reportCosts(when: string, byTable: readonly Cost[][]): void {
  console.log(`PutItem ${when}:`);
  for (const [i, costs] of byTable.entries()) {
    const typical = (name: keyof Cost) => Math.round(median(costs.map((cost) => cost[name])));
    const ratio = median(costs.map(({ own }, round) => own / byTable[0]![round]!.own));
    console.log(
      `  ${TABLES[i]!.padEnd(8)} ${typical("rate")} writes/s, ${typical("own")} µs of CPU in the own region ` +
        `(${ratio.toFixed(2)} times ordinary), ${typical("other")} µs in the other`,
    );
  }
}

async function reportLag(pair: Pair, rate: number): Promise<void> {
  const load = await startLoad(pair, GLOBAL, rate);
  const probing = withCalls(pair.own.httpAddresses, PROBES.workers, (writers) =>
    withCalls(pair.other.httpAddresses, PROBES.workers, (readers) =>
      runLoad({ perform: (i) => probe(writers[i]!, readers[i]!) }, PROBES, periodMs),
    ),
  );
  const [probes, writes] = await Promise.all([probing, load.run(periodMs).finally(() => load.stop())]);
  const { p50, p99 } = withoutErrors(probes).latencyMs;
  const achieved = Math.round((1_000 * withoutErrors(writes).operations) / writes.elapsedMs);
  console.log(
    `lag at ${achieved} writes/s: p50 ${Math.round(p50)} ms, p99 ${Math.round(p99)} ms, of ${probes.operations} probes`,
  );
}

/** Writes a new item, and resolves when an eventual read in the other region finds it. */
async function probe(write: Call, read: Call): Promise<void> {
  const Key = toWireItem({ pk: randomUUID(), sk: 0 });
  const timeout = AbortSignal.timeout(30_000);
  await write("PutItem", { TableName: GLOBAL, Item: Key });
  while ((await read<{ Item?: object }>("GetItem", { TableName: GLOBAL, Key })).Item === undefined)
    await sleep(PROBE_POLL_MS, undefined, { signal: timeout });
}
