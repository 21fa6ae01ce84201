/**
 * A node's resource usage. Counters are cumulative since the process started, so callers compute averages from two
 * readings.
 */
import { statfs } from "node:fs/promises";
import type { RouteOutput } from "../admin/api/routes.js";
import type { NodeConfig } from "../config/settings.js";
import { TICK_MS } from "../cpu-shortage.js";
import { coresAllowed, kernelText } from "../machine-size.js";
import type { RequestTotals } from "../metrics/request-metrics.js";
import type { ClusterServices } from "../runtime/cluster-services.js";

export class NodeLoad {
  readonly #config: NodeConfig;
  readonly #requests: () => RequestTotals;
  /** Returns undefined until the node belongs to a cluster. */
  readonly #services: () => ClusterServices | undefined;

  constructor(
    config: NodeConfig,
    requests: () => RequestTotals,
    services: () => ClusterServices | undefined,
  ) {
    this.#config = config;
    this.#requests = requests;
    this.#services = services;
  }

  /** Reads the current load. Does disk I/O, so it waits if the disk is stalled. */
  async read(): Promise<Omit<RouteOutput<"load">, "waitingFor">> {
    const { diskBytes, diskBytesUsed } = await diskUsage(this.#config.dataDirectory);
    const { total, throttled } = this.#requests();
    const services = this.#services();
    return {
      ...cpuUsage(this.#config.cores),
      requests: total,
      requestsThrottled: throttled,
      diskBytes,
      diskBytesUsed,
      replicasWithoutVote: services === undefined ? 0 : replicasWithoutVote(services),
      epoch: services?.topology.topology.epoch ?? 0,
    };
  }
}

/** Never waits for a disk: the files that it reads are the kernel's. */
export function cpuUsage(
  nodesOnMachine: number,
): Pick<RouteOutput<"load">, "uptimeMs" | "cpuMs" | "cpuCores" | "mainThreadMs"> {
  const { user, system } = process.cpuUsage();
  return {
    uptimeMs: Math.round(process.uptime() * 1_000),
    cpuMs: Math.round((user + system) / 1_000),
    cpuCores: coresAllowed() / nodesOnMachine,
    mainThreadMs: mainThreadMs(),
  };
}

export type DiskUsage = Record<"diskBytes" | "diskBytesUsed" | "diskBytesAvailable", number>;

export async function diskUsage(directory: string): Promise<DiskUsage> {
  const { blocks, bfree, bavail, bsize } = await statfs(directory);
  return {
    diskBytes: blocks * bsize,
    diskBytesUsed: (blocks - bfree) * bsize,
    diskBytesAvailable: bavail * bsize,
  };
}

export function replicasWithoutVote({ replication }: ClusterServices): number {
  return [...replication.replicas()].filter(({ consensus }) => !consensus.canVote).length;
}

/**
 * Returns the CPU time of the main thread, or 0 if the system does not report it. The main thread's id equals the
 * process id.
 */
function mainThreadMs(): number {
  const stat = kernelText(`/proc/self/task/${process.pid}/stat`);
  // Skip past the second field, a parenthesized name that may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[11] ?? 0) + Number(fields[12] ?? 0)) * TICK_MS;
}
