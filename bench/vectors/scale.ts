/** Searches a large index of random vectors, and checks that a killed node causes no worse results (V8). */
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { withServers } from "../cluster/with-servers.js";
import { withCalls } from "../load/http-table.js";
import { formatCost } from "./cost.js";
import { randomVector, searchIds, tableInput, vectorItem, type WireVector } from "./requests.js";
import { VectorCluster } from "./vector-cluster.js";

const SEARCH = { table: "scale", distance: "COSINE" } as const;
const QUERIES = 100;
const PHASE_MS = 10_000;
const BACKOFF_MS = 200;

/** Sets the exit code if a search succeeds with a wrong result. */
export function measureScale(items: number): Promise<void> {
  process.env["COVEY_VECTOR_MEMORY"] ??= "1GiB";
  return withServers([VectorCluster.start()], ([covey]) => measure(covey!, items));
}

async function measure(covey: VectorCluster, items: number): Promise<void> {
  await covey.createTable(tableInput(SEARCH.table, [SEARCH.distance]));
  console.log(`writing ${items} items: ${formatCost(await covey.put(SEARCH.table, items, vectorItem))}`);

  // Each query is the vector of an item, which must therefore be its best result.
  const ids = Array.from({ length: QUERIES }, (_, i) => Math.floor((i * items) / QUERIES));
  const queries = ids.map(randomVector);
  const before = await covey.search(SEARCH, queries);
  const found = before.results.filter(([best], i) => best === ids[i]).length;
  console.log(`search: ${formatCost(before)} (target for a million: CPU 57.5 ms)`);
  console.log(`${found} of ${QUERIES} searches found their own item first`);
  if (found < QUERIES) process.exitCode = 1;
  await covey.printMemory();

  const during = async (title: string, fault: () => Promise<void>) => {
    console.log(title);
    const ended = new AbortController();
    const clients = covey.nodes.httpAddresses.map((address) =>
      compare(address, queries, before.results, ended.signal),
    );
    await fault()
      .then(() => sleep(PHASE_MS))
      .finally(() => ended.abort());
    for (const [i, line] of (await Promise.all(clients)).entries())
      console.log(`  through node ${i + 1}: ${line}`);
  };
  await during("searches while node 1 is killed", () => sleep(PHASE_MS / 5).then(() => covey.killFirst()));
  await during("searches while node 1 restarts", () => covey.restartFirst(items));

  console.log("another restart, without searches");
  covey.killFirst();
  await covey.restartFirst(items);
}

/** Repeats the queries through one node until `signal` is aborted, and describes the outcomes. */
async function compare(
  address: string,
  queries: readonly WireVector[],
  expected: readonly number[][],
  signal: AbortSignal,
): Promise<string> {
  const counts = { same: 0, different: 0, failed: 0 };
  const errors = new Set<string>();
  let slowestMs = 0;
  for (let i = 0; !signal.aborted; i = (i + 1) % queries.length) {
    const startMs = performance.now();
    try {
      const ids = await withCalls([address], 1, ([call]) => searchIds(call!, SEARCH, queries[i]!));
      counts[isDeepStrictEqual(ids, expected[i]) ? "same" : "different"]++;
      slowestMs = Math.max(slowestMs, performance.now() - startMs);
    } catch (error) {
      counts.failed++;
      errors.add(String(error));
      await sleep(BACKOFF_MS);
    }
  }
  if (counts.different > 0) process.exitCode = 1;
  const outcomes = Object.entries(counts).map(([outcome, count]) => `${count} ${outcome}`);
  return [`${outcomes.join(", ")}; slowest success ${slowestMs.toFixed(0)} ms`, ...errors].join("\n    ");
}
