/** One benchmark case on a cluster of a given size. */
import { randomInt } from "node:crypto";
import type { BenchCluster } from "./cluster/bench-cluster.js";
import { countTraffic, type Traffic } from "./cluster/traffic.js";
import { runWindow } from "./cluster/window.js";
import { LoadProcess } from "./load/load-process.js";
import type { LoadResult } from "./load/load.js";
import type { BenchOptions, Load } from "./options.js";
import type { Interval } from "./profile/cpu-profile.js";
import { threadTimes } from "./profile/thread-times.js";

export interface Scenario extends Load {
  readonly nodes: number;
}

export interface Measurement extends Scenario {
  readonly operations: number;
  readonly operationsPerSecond: number;
  readonly latencyMs: LoadResult["latencyMs"];
  /** User and system time per operation, summed over all nodes. */
  readonly serverCpuMicroseconds: number;
  /** The load generator's CPU time per operation. */
  readonly clientCpuMicroseconds: number;
  /** Cores used by other processes during the measurement. If this is high, the other results are less reliable. */
  readonly otherCores: number;
  /** Per operation. */
  readonly traffic: Traffic;
  readonly errors: number;
  readonly firstError?: string;
  /** Number of written items verified with a strong read. */
  readonly verifiedItems: number;
}

/** A measurement plus the data needed for its profile report. */
export interface Measured {
  readonly measurement: Measurement;
  readonly interval: Interval;
  /** CPU microseconds by thread name, summed over all nodes. */
  readonly threads: ReadonlyMap<string, number>;
}

/**
 * Measures one scenario. CPU time is sampled before and after, with nothing in flight, so it covers exactly the counted
 * operations. Rejects if the final read-back finds a wrong item.
 */
export async function measure(
  cluster: BenchCluster,
  scenario: Scenario,
  options: BenchOptions,
): Promise<Measured> {
  const { protocol, operation, connections, rate } = scenario;
  const load = await LoadProcess.start(protocol, {
    operation,
    addresses: protocol === "http" ? cluster.httpAddresses : cluster.grpcAddresses,
    ...(await cluster.access()),
    workers: connections,
    rate,
    items: options.items,
    keys: options.keys,
    seed: randomInt(2 ** 31),
  });
  try {
    await runWindow({ cluster, load }, options.warmUpMs);
    const trafficPer = await countTraffic(cluster);
    const threadsBefore = threadTimes(cluster.processIds);
    const fromMicroseconds = nowMicroseconds();
    const result = await runWindow({ cluster, load }, options.measureMs);
    const toMicroseconds = nowMicroseconds();
    const threads = timesSince(threadsBefore, threadTimes(cluster.processIds));
    const cpu = result.serverCpuMicroseconds;
    const { operations, chargedMs, latencyMs, cpuMicroseconds, errors, firstError } = result;
    const measurement = {
      ...scenario,
      operations,
      operationsPerSecond: Math.round((operations / chargedMs) * 1000),
      latencyMs,
      serverCpuMicroseconds: rounded(cpu / operations),
      clientCpuMicroseconds: rounded(cpuMicroseconds / operations),
      otherCores: rounded(result.otherCores),
      traffic: await trafficPer(operations),
      errors,
      ...(firstError !== undefined && { firstError }),
      verifiedItems: await load.verify(),
    };
    return { measurement, interval: { fromMicroseconds, toMicroseconds }, threads };
  } finally {
    await load.stop();
  }
}

function nowMicroseconds(): number {
  return Number(process.hrtime.bigint() / 1000n);
}

function timesSince(before: ReadonlyMap<string, number>, after: ReadonlyMap<string, number>) {
  return new Map([...after].map(([name, time]) => [name, time - (before.get(name) ?? 0)]));
}

function rounded(stat: number): number {
  return Math.round(stat * 10) / 10;
}
