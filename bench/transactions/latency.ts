/**
 * Measures transaction latency as a multiple of PutItem latency, with one request in flight. Machine speed fluctuates,
 * so the loads alternate in short windows and each is compared with the PutItem window just before it.
 */
import { randomInt } from "node:crypto";
import type { BenchCluster } from "../cluster/bench-cluster.js";
import { ITEM_COUNT } from "../load/items.js";
import { median, quantile } from "../load/quantile.js";
import { randomItems, Writer, type Written } from "./writer.js";

const SIZES = [1, 2, 10, 100];
const WARM_UP_ROUNDS = 3;
const ROUNDS = 16;
const WINDOW_MS = 200;

/** Latencies in milliseconds, grouped by round. */
type Windows = (readonly number[])[];

/** Measures the latencies and prints them as a table. Rejects if a write is refused. */
export async function measureLatency({ httpAddresses }: BenchCluster): Promise<void> {
  const rows = SIZES.map((size) => ({
    size,
    puts: [] as Windows,
    bare: [] as Windows,
    token: [] as Windows,
  }));
  await Writer.with(httpAddresses, httpAddresses.length, async (writers) => {
    const anyWriter = (): Writer => writers[randomInt(writers.length)]!;
    for (let round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
      for (const { size, puts, bare, token } of rows) {
        puts.push(await runWindow(() => anyWriter().put(randomInt(ITEM_COUNT))));
        for (const hasToken of round % 2 === 0 ? [false, true] : [true, false]) {
          const write = () => anyWriter().transact(randomItems(size, ITEM_COUNT), { hasToken });
          (hasToken ? token : bare).push(await runWindow(write));
        }
      }
    }
  });
  console.log(`Latency of TransactWriteItems, one at a time (ratios: median of ${ROUNDS} rounds)`);
  console.table(
    Object.fromEntries(
      rows.flatMap(({ size, puts, bare, token }) => [
        [`${size} without token`, statsOf(bare, puts)],
        [`${size} with token`, { ...statsOf(token, puts), "× without token": ratioOf(token, bare) }],
      ]),
    ),
  );
}

async function runWindow(write: () => Promise<Written>): Promise<number[]> {
  const latenciesMs: number[] = [];
  const endMs = performance.now() + WINDOW_MS;
  do {
    const { outcome, latencyMs } = await write();
    if (outcome !== "done") throw new Error(`the only write in flight was refused: ${outcome}`);
    latenciesMs.push(latencyMs);
  } while (performance.now() < endMs);
  return latenciesMs;
}

function statsOf(windows: Windows, puts: Windows): Record<string, number> {
  const latenciesMs = windows.slice(WARM_UP_ROUNDS).flat();
  return {
    requests: latenciesMs.length,
    "p50 ms": rounded(median(latenciesMs)),
    "p90 ms": rounded(quantile(latenciesMs, 0.9)),
    "PutItem p50 ms": rounded(median(puts.slice(WARM_UP_ROUNDS).flat())),
    "× PutItem": ratioOf(windows, puts),
  };
}

function ratioOf(windows: Windows, base: Windows): number {
  const ratios = windows.map((latenciesMs, round) => median(latenciesMs) / median(base[round]!));
  return rounded(median(ratios.slice(WARM_UP_ROUNDS)));
}

function rounded(stat: number): number {
  return Number(stat.toFixed(2));
}
