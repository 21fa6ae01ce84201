/**
 * Measures the conflict rate when 64 clients each write two random items per transaction, without pauses or retries.
 */
import type { BenchCluster } from "../cluster/bench-cluster.js";
import { ITEM_COUNT } from "../load/items.js";
import { randomItems, Writer, type Written } from "./writer.js";

const CLIENTS = 64;
const SIZE = 2;
const MEASURE_MS = 8_000;

/** Measures the conflict rates and prints them as a table. */
export async function measureConflicts(cluster: BenchCluster): Promise<void> {
  const rows: Record<string, object> = {};
  await Writer.with(cluster.httpAddresses, CLIENTS, async (writers) => {
    await load(writers, ITEM_COUNT); // Warm up.
    for (const items of [100, ITEM_COUNT]) {
      const cpuBefore = await cluster.cpuMicroseconds();
      const startedMs = performance.now();
      const { done, conflict, unavailable } = await load(writers, items);
      const seconds = (performance.now() - startedMs) / 1_000;
      const requests = done + conflict + unavailable;
      rows[`${items} items`] = {
        requests,
        "conflicts %": Number(((100 * conflict) / requests).toFixed(1)),
        unavailable,
        "commits/s": Math.round(done / seconds),
        "server µs/request": Math.round(((await cluster.cpuMicroseconds()) - cpuBefore) / requests),
      };
    }
  });
  console.log(`Conflicts among ${CLIENTS} clients, ${SIZE} items and a token per transaction`);
  console.table(rows);
}

async function load(writers: readonly Writer[], items: number): Promise<Record<Written["outcome"], number>> {
  const counts = { done: 0, conflict: 0, unavailable: 0 };
  const endMs = performance.now() + MEASURE_MS;
  await Promise.all(
    writers.map(async (writer) => {
      while (performance.now() < endMs) {
        const { outcome } = await writer.transact(randomItems(SIZE, items));
        counts[outcome]++;
      }
    }),
  );
  return counts;
}
