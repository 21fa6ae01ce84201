/** One stretch of load on one server, and what it cost. */
import { availableParallelism } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import type { LoadProcess } from "../load/load-process.js";
import type { LoadResult } from "../load/load.js";
import { busyMicroseconds, stolenMicroseconds } from "../machine.js";

/**
 * Covers the work that a node defers for a write, except its last batch for RocksDB (at most about 1,000 mutations). That
 * may be applied up to a second after the window, and is then not counted.
 */
const SETTLE_MS_MIN = 150;
const SETTLE_MS_MAX = 2_000;
const SETTLE_STEP_MS = 50;
const SETTLED_CORES = 0.25;

export interface Metered {
  /** CPU time of all threads of all its processes so far. */
  cpuMicroseconds(): Promise<number>;
}

export interface Side {
  readonly cluster: Metered;
  readonly load: Pick<LoadProcess, "run">;
}

export interface Window extends LoadResult {
  /** Including the work that was done after the last response. */
  readonly serverCpuMicroseconds: number;
  /** `elapsedMs`, plus the time that all cores would need for that work. */
  readonly chargedMs: number;
  /** Used by everything else on the machine. */
  readonly otherCores: number;
  /** Withheld by the hypervisor. */
  readonly stolenCores: number;
}

/** Resolves when the server has come to rest, so that it pays for deferred work and the next window does not. */
export async function runWindow({ cluster, load }: Side, forMs: number): Promise<Window> {
  const cpuBefore = await cluster.cpuMicroseconds();
  const [busyBefore, stolenBefore] = [busyMicroseconds(), stolenMicroseconds()];
  const result = await load.run(forMs);
  const [busy, stolen] = [busyMicroseconds() - busyBefore, stolenMicroseconds() - stolenBefore];
  const loaded = (await cluster.cpuMicroseconds()) - cpuBefore;
  const settled = (await cpuWhenSettled(cluster)) - cpuBefore;
  const { elapsedMs, cpuMicroseconds } = result;
  return {
    ...result,
    serverCpuMicroseconds: settled,
    chargedMs: elapsedMs + (settled - loaded) / 1000 / availableParallelism(),
    otherCores: Math.max(0, busy - loaded - cpuMicroseconds) / 1000 / elapsedMs,
    stolenCores: stolen / 1000 / elapsedMs,
  };
}

async function cpuWhenSettled(server: Metered): Promise<number> {
  await sleep(SETTLE_MS_MIN - SETTLE_STEP_MS);
  let cpu = await server.cpuMicroseconds();
  for (let ms = SETTLE_MS_MIN; ms <= SETTLE_MS_MAX; ms += SETTLE_STEP_MS) {
    const before = cpu;
    await sleep(SETTLE_STEP_MS);
    cpu = await server.cpuMicroseconds();
    if (cpu - before < SETTLED_CORES * SETTLE_STEP_MS * 1000) break;
  }
  return cpu;
}
