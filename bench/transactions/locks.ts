/**
 * Measures how long locks outlive their coordinator (T8). One node coordinates transactions continuously until it is
 * killed or frozen. The benchmark then writes to each of the transactions' items through the other nodes, retrying
 * until it succeeds. It also writes unrelated items, to show how much of the delay comes from leader failover.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { BenchCluster } from "../cluster/bench-cluster.js";
import { randomItems, Writer } from "./writer.js";
import { ITEM_COUNT } from "../load/items.js";

const ROUNDS = 4;
const TRANSACTIONS = 4;
const SIZE = 10;
const HELD_ITEMS = TRANSACTIONS * SIZE;
const LOAD_MS = 2_000;
/**
 * Maximum random delay before the signal, so that it falls at different points between the periodic checks for
 * abandoned prepares.
 */
const JITTER_MS = 1_000;
const PROBE_MS = 50;
const GIVE_UP_MS = 30_000;
const PROMISED_MS = 3_000;

type Fault = "SIGKILL" | "SIGSTOP";

interface Probed {
  /** Time from the signal to the first acknowledged write. */
  readonly writtenMs: number;
  readonly wasLocked: boolean;
}

/**
 * Prints a table of results, and sets the exit code if an item was blocked for too long. Rejects if an item never
 * becomes writable.
 */
export async function measureLocks(cluster: BenchCluster): Promise<void> {
  const rows = [];
  for (let round = 0; round < 2 * ROUNDS; round++) {
    const fault = round % 2 === 0 ? "SIGKILL" : "SIGSTOP";
    const node = round % cluster.httpAddresses.length;
    const probed = await strike(cluster, node, fault);
    rows.push({
      fault,
      "found locked": probed.filter(({ wasLocked }) => wasLocked).length,
      "all written, ms": slowestMs(probed.slice(0, HELD_ITEMS)),
      "other items, ms": slowestMs(probed.slice(HELD_ITEMS)),
    });
    if (fault === "SIGKILL") await cluster.restart(node);
  }
  console.log(
    `From a coordinator's fault until the ${HELD_ITEMS} items of its transactions are written again`,
  );
  console.table(rows);
  if (rows.every((row) => row["found locked"] === 0)) throw new Error("no round has met a lock");
  const worstMs = Math.max(...rows.map((row) => row["all written, ms"]));
  console.log(`The longest took ${worstMs} ms; the limit is ${PROMISED_MS} ms.`);
  if (worstMs > PROMISED_MS) process.exitCode = 1;
}

/**
 * Kills or freezes the coordinator. Resolves to the probe results for the transactions' items, followed by those for an
 * equal number of other items. A frozen node is resumed afterward.
 */
async function strike(cluster: BenchCluster, node: number, fault: Fault): Promise<Probed[]> {
  const items = randomItems(2 * HELD_ITEMS, ITEM_COUNT);
  const pid = cluster.processIds[node]!;
  return await Writer.with(cluster.httpAddresses.toSpliced(node, 1), items.length, (probes) =>
    Writer.with([cluster.httpAddresses[node]!], TRANSACTIONS, async (writers) => {
      let isStruck = false;
      const loads = writers.map(async (writer, i) => {
        while (!isStruck) await writer.transact(items.slice(i * SIZE, (i + 1) * SIZE));
      });
      // An error before the signal fails the run. After the signal, connection errors are expected.
      await Promise.race([...loads, delay(LOAD_MS + Math.random() * JITTER_MS)]);
      isStruck = true;
      process.kill(pid, fault);
      const struckMs = performance.now();
      try {
        return await Promise.all(items.map((item, i) => probe(probes[i]!, item, struckMs)));
      } finally {
        if (fault === "SIGSTOP") process.kill(pid, "SIGCONT");
        await Promise.allSettled(loads);
      }
    }),
  );
}

async function probe(writer: Writer, item: number, struckMs: number): Promise<Probed> {
  let wasLocked = false;
  while (performance.now() - struckMs < GIVE_UP_MS) {
    // Wait before the first write too, so that it does not overtake the coordinator's last prepares.
    await delay(PROBE_MS);
    const { outcome } = await writer.put(item);
    if (outcome === "done") return { writtenMs: performance.now() - struckMs, wasLocked };
    wasLocked ||= outcome === "conflict";
  }
  throw new Error(`item ${item} cannot be written after ${GIVE_UP_MS} ms`);
}

function slowestMs(probed: readonly Probed[]): number {
  return Math.round(Math.max(...probed.map(({ writtenMs }) => writtenMs)));
}
