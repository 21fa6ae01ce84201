/**
 * Holds what an operation sends, writes and allocates on three nodes to `bench/budgets.ts`. Five things make these counts
 * nearly the same on every machine:
 *
 * - Requests come in waves. A node is stopped while its wave is sent, so it finds all of them in one turn.
 * - V8's optimizing compilers are off, because they remove allocations at unpredictable times.
 * - The nodes' monotonic clocks run slowly, so a wave fits into a time slice on a slow machine too.
 * - The gate runs nothing beside it. A node that waits for a core ends its turns early, and so sends smaller batches.
 * - Each count is the least of several rounds, because timers and background work only add to it.
 */
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { BUDGETS, type Budget } from "../../../bench/budgets.js";
import { BenchCluster } from "../../../bench/cluster/bench-cluster.js";
import { countTraffic } from "../../../bench/cluster/traffic.js";
import { HttpSession } from "../../../bench/load/http-session.js";

const NODES = 3;
const WAVE_REQUESTS = 16;
const WAVES = 12;
/** Rounds go on until the budget is met, because a busy machine disturbs many of them. */
const [ROUNDS_MIN, ROUNDS_MAX] = [6, 40];
/** The cache holds the first number of items several times, and a small part of the second. */
const [CACHED_ITEMS, ITEMS] = [200, 5_000];
const SLOW_CLOCK = "const now = performance.now.bind(performance); performance.now = () => now() / 4;";

let cluster: BenchCluster;
beforeAll(async () => {
  cluster = await BenchCluster.start({
    nodes: NODES,
    flags: ["--cache-size", "512KiB"],
    nodeFlags: ["--max-opt=1", "--import", `data:text/javascript,${SLOW_CLOCK}`],
    countsHeap: true,
  });
  await cluster.fill(ITEMS);
});
afterAll(() => cluster?.stop());

it.each(Object.keys(BUDGETS) as (keyof typeof BUDGETS)[])("%s stays within its budget", async (operation) => {
  const items = operation === "GetItemUncached" ? ITEMS : CACHED_ITEMS;
  const workers = NODES * WAVE_REQUESTS;
  const session = await HttpSession.open({
    operation,
    items,
    keys: "uniform",
    addresses: cluster.httpAddresses,
    workers,
  });
  onTestFinished(() => session.close());
  const budget = BUDGETS[operation];
  const names = Object.keys(budget) as (keyof Budget)[];
  const least = Object.fromEntries(names.map((name) => [name, Infinity]));
  const exceeded = () => names.filter((name) => !(least[name]! <= budget[name]));
  for (let round = 0; round < (exceeded().length > 0 ? ROUNDS_MAX : ROUNDS_MIN); round++) {
    const trafficPer = await countTraffic(cluster);
    for (let wave = 0; wave < WAVES; wave++) await sendWave(session, wave % NODES);
    const traffic = await trafficPer(WAVES * WAVE_REQUESTS);
    for (const name of names) least[name] = Math.min(least[name]!, traffic[name]);
  }
  console.log(operation, JSON.stringify(least));
  expect(exceeded().map((name) => `${name}: ${least[name]} instead of at most ${budget[name]}`)).toEqual([]);
});

async function sendWave(session: HttpSession, node: number): Promise<void> {
  const processId = cluster.processIds[node]!;
  process.kill(processId, "SIGSTOP");
  const responses = Array.from({ length: WAVE_REQUESTS }, (_, i) => session.perform(i * NODES + node));
  process.kill(processId, "SIGCONT");
  await Promise.all(responses);
}
