/**
 * A node's resource usage. Counters are cumulative since the process started, so callers compute averages from two
 * readings.
 */
import { readFile, statfs } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { unlessMissing } from "../../storage/directory/missing-file.js";
import type { RouteOutput } from "../admin/api/routes.js";
import type { RequestTotals } from "../metrics/request-metrics.js";
import type { ClusterServices } from "./cluster-services.js";

/** Unit of the CPU times in /proc. It is the same on all systems that Node.js supports. */
const TICK_MS = 10;

export class NodeLoad {
  readonly #dataDirectory: string;
  readonly #requests: () => RequestTotals;
  /** Returns undefined until the node belongs to a cluster. */
  readonly #services: () => ClusterServices | undefined;

  constructor(
    dataDirectory: string,
    requests: () => RequestTotals,
    services: () => ClusterServices | undefined,
  ) {
    this.#dataDirectory = dataDirectory;
    this.#requests = requests;
    this.#services = services;
  }

  /** Reads the current load. Does disk I/O, so it waits if the disk is stalled. */
  async read(): Promise<Omit<RouteOutput<"load">, "waitingFor">> {
    const [disk, cpuCores, mainThread] = await Promise.all([
      statfs(this.#dataDirectory),
      coresAllowed(),
      mainThreadMs(),
    ]);
    const { user, system } = process.cpuUsage();
    const { total, throttled } = this.#requests();
    const services = this.#services();
    let replicasWithoutVote = 0;
    for (const { consensus } of services?.replication.replicas() ?? [])
      if (!consensus.canVote) replicasWithoutVote++;
    return {
      uptimeMs: Math.round(process.uptime() * 1_000),
      cpuMs: Math.round((user + system) / 1_000),
      cpuCores,
      mainThreadMs: mainThread,
      requests: total,
      requestsThrottled: throttled,
      diskBytes: disk.blocks * disk.bsize,
      diskBytesUsed: (disk.blocks - disk.bfree) * disk.bsize,
      replicasWithoutVote,
      epoch: services?.topology.topology.epoch ?? 0,
    };
  }
}

/** The machine's cores, or the limit of the container (cgroup v2) if that is lower. */
async function coresAllowed(): Promise<number> {
  const machine = availableParallelism();
  const [quota, period] = (await textOf("/sys/fs/cgroup/cpu.max")).split(" ").map(Number);
  return quota! > 0 && period! > 0 ? Math.min(machine, quota! / period!) : machine;
}

/**
 * Returns the CPU time of the main thread, or 0 if the system does not report it. The main thread's id equals the
 * process id.
 */
async function mainThreadMs(): Promise<number> {
  const stat = await textOf(`/proc/self/task/${process.pid}/stat`);
  // Skip past the second field, a parenthesized name that may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[11] ?? 0) + Number(fields[12] ?? 0)) * TICK_MS;
}

/** Reads a text file. Returns "" if the file does not exist. */
async function textOf(path: string): Promise<string> {
  return (await unlessMissing(readFile(path, "utf8"))) ?? "";
}
