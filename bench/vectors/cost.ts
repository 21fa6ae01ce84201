/** Measures what work costs a server, and formats the result. */
import type { Metered } from "../cluster/window.js";
import { median, quantile } from "../load/quantile.js";

export interface Cost {
  readonly count: number;
  readonly seconds: number;
  /** The server's CPU time for each item or search. */
  readonly cpuMs: number;
}

export interface Searches extends Cost {
  /** The ids that each query found. */
  readonly results: readonly number[][];
  readonly latenciesMs: readonly number[];
}

export async function costOf(server: Metered, count: number, work: () => Promise<unknown>): Promise<Cost> {
  const [cpuBefore, startMs] = [await server.cpuMicroseconds(), performance.now()];
  await work();
  const seconds = (performance.now() - startMs) / 1_000;
  return { count, seconds, cpuMs: ((await server.cpuMicroseconds()) - cpuBefore) / 1_000 / count };
}

/** Sends the queries one at a time. */
export async function runSearches<Query>(
  server: Metered,
  queries: readonly Query[],
  search: (query: Query, i: number) => Promise<number[]>,
): Promise<Searches> {
  const results: number[][] = [];
  const latenciesMs: number[] = [];
  const cost = await costOf(server, queries.length, async () => {
    for (const [i, query] of queries.entries()) {
      const startMs = performance.now();
      results.push(await search(query, i));
      latenciesMs.push(performance.now() - startMs);
    }
  });
  return { ...cost, results, latenciesMs };
}

export function formatCost(cost: Cost | Searches): string {
  const time =
    "latenciesMs" in cost
      ? `median ${median(cost.latenciesMs).toFixed(1)} ms, p99 ${quantile(cost.latenciesMs, 0.99).toFixed(1)} ms`
      : `${cost.seconds.toFixed(1)} s for ${cost.count}`;
  return `CPU ${cost.cpuMs.toFixed(2)} ms each, ${time}`;
}
