/** Runs one window of load against a server and measures its cost. */
import { availableParallelism } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import type { LoadProcess } from "../load/load-process.js";
import type { LoadResult } from "../load/load.js";
import { busyMicroseconds, stolenMicroseconds } from "../machine.js";

/**
 * Minimum wait after a window, so that nodes can finish the work they defer after a write. A node's last RocksDB batch
 * (up to about 1,000 mutations) may still be applied up to a second later, in which case it is not counted.
 */
const SETTLE_MS_MIN = 150;
const SETTLE_MS_MAX = 2_000;
const SETTLE_STEP_MS = 50;
const SETTLED_CORES = 0.25;

export interface Metered {
  /** Returns the cumulative CPU time of all the server's processes and threads. */
  cpuMicroseconds(): Promise<number>;
}

export interface Side {
  readonly cluster: Metered;
  readonly load: Pick<LoadProcess, "run">;
}

export interface Window extends LoadResult {
  /** CPU time used by the server, including work done after the last response. */
  readonly serverCpuMicroseconds: number;
  /** `elapsedMs` plus the time that the deferred work would take if spread over all cores. */
  readonly chargedMs: number;
  /** Cores used by other processes on the machine. */
  readonly otherCores: number;
  /** Cores taken by the hypervisor (steal time). */
  readonly stolenCores: number;
}

/**
 * Runs one window and waits for the server to go idle, so that deferred work is charged to this window instead of the
 * next.
 */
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
