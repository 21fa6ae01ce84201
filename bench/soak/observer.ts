/** Reads the probes and metrics of a cluster's nodes, and prints a row for each period. */
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { resolveConfig } from "../../node/config/resolve.js";
import { sumOf } from "../../test/end-to-end/support/metrics.js";
import type { BenchCluster } from "../cluster/bench-cluster.js";
import type { LoadResult } from "../load/load.js";
import { stolenMicroseconds } from "../machine.js";
import { worstOf, type Sample } from "./samples.js";

const HEADINGS = [
  " minute",
  "ops/s",
  "p99 ms",
  "errors",
  "RSS/budget MiB",
  "cache MiB",
  "hits %",
  "evictions",
  "pause ms",
  "running",
  "waiting",
  "own pause",
  "GC ms",
  "steal s",
];
export const HEADING = HEADINGS.join("  ");

export function mebibytes(bytes: number): string {
  return (bytes / 2 ** 20).toFixed();
}

/** Returns the memory per node that docs/configuration.md recommends under `memorySizeMax`. */
export function memoryBudgetBytes(): number {
  const { config } = resolveConfig({ flags: { dataDirectory: tmpdir() }, environment: process.env });
  return 3 * config.memoryBytesMax + config.cacheBytes + 500 * 2 ** 20;
}

export class Observer {
  readonly #cluster: BenchCluster;
  readonly #directory: string;
  readonly #budgetBytes: number;
  /** Number of lines already read from each probe's file, keyed by process id. */
  readonly #linesRead = new Map<number, number>();
  #before = { hits: 0, misses: 0, evictions: 0, stolen: stolenMicroseconds() };

  /** `directory` holds the probes' output files. */
  constructor(cluster: BenchCluster, directory: string, budgetBytes: number) {
    this.#cluster = cluster;
    this.#directory = directory;
    this.#budgetBytes = budgetBytes;
  }

  /** Prints and returns the worst values on any node since the last call. Rejects if a node does not respond. */
  async report(label: string, load?: LoadResult): Promise<Sample> {
    const pages = await this.#cluster.metrics();
    const worst = worstOf(
      (await Promise.all(this.#cluster.processIds.map((id) => this.#newSamples(id)))).flat(),
    );
    const total = (name: string) => sumOf(pages.join("\n"), `covey_cache_${name}_total`);
    const before = this.#before;
    const now = {
      hits: total("hits"),
      misses: total("misses"),
      evictions: total("evictions"),
      stolen: stolenMicroseconds(),
    };
    this.#before = now;
    const hits = now.hits - before.hits;
    const { pause } = worst;
    const cells = [
      label,
      whole(load && (load.operations / load.elapsedMs) * 1000),
      whole(load?.latencyMs.p99),
      whole(load?.errors),
      `${mebibytes(worst.residentBytes)}/${mebibytes(this.#budgetBytes)}`,
      mebibytes(Math.max(...pages.map((page) => sumOf(page, "covey_cache_bytes")))),
      whole((100 * hits) / (hits + now.misses - before.misses)),
      whole(now.evictions - before.evictions),
      ...[pause.ms, pause.runningMs, pause.waitingMs, worst.ownPauseMs, worst.gcMs].map(whole),
      ((now.stolen - before.stolen) / 1e6).toFixed(1),
    ];
    console.log(cells.map((cell, i) => cell.padStart(HEADINGS[i]!.length)).join("  "));
    return worst;
  }

  async #newSamples(processId: number): Promise<Sample[]> {
    const lines = (await readFile(join(this.#directory, String(processId)), "utf8")).split("\n").slice(0, -1);
    const fresh = lines.slice(this.#linesRead.get(processId));
    this.#linesRead.set(processId, lines.length);
    return fresh.map((line) => JSON.parse(line) as Sample);
  }
}

function whole(stat: number | undefined): string {
  return stat === undefined || Number.isNaN(stat) ? "-" : stat.toFixed();
}
