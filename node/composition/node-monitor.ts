/** Builds the cluster monitor, and this node's responses to the polls of all monitors. */
import { totalmem } from "node:os";
import { NAMED_MAX } from "../../cluster/changes/split-policy.js";
import { SYSTEM_PARTITION } from "../../core/ids.js";
import type { Member } from "../../gossip/wire/member.js";
import { keptHints } from "../../replication/kept-hints.js";
import type { OnDemandLinks } from "../runtime/on-demand-links.js";
import { exposedHost } from "../config/exposure.js";
import type { NodeConfig } from "../config/settings.js";
import { recentCpuShortage, type CpuShortage } from "../cpu-shortage.js";
import type { Metrics } from "../metrics/metrics.js";
import { loadSourceOf } from "../monitor/balancing.js";
import { ClusterMonitor, STORE_CHECK_MS, type ClusterMonitorOptions } from "../monitor/cluster-monitor.js";
import type { WorkMeter } from "../monitor/work-meter.js";
import { VERSION } from "../../core/version.js";
import type { ClusterServices } from "../runtime/cluster-services.js";
import type { Drain } from "../runtime/drain.js";
import { cpuUsage, diskUsage, replicasWithoutVote, type DiskUsage } from "./node-load.js";
import type { ProcessContext } from "./process-context.js";

/** The same limit as in the alert CoveyDiskAlmostFull. */
const DISK_AVAILABLE_SHARE_MIN = 0.1;
/** Under load, a healthy replica often lacks a few entries that are on their way to it. */
const ENTRIES_IN_FLIGHT_MAX = 100;
const HANDOVER_TIMEOUT_MS = 60_000;

export interface NodeMonitorOptions extends ProcessContext {
  readonly services: ClusterServices;
  readonly transport: OnDemandLinks;
  readonly metrics: Metrics;
  readonly work: WorkMeter;
  readonly drain: Drain;
  readonly members: () => readonly Member[];
  readonly waitingFor: () => string;
  readonly isDiskStalled: () => boolean;
  readonly isDiskFull: () => boolean;
  readonly failingProviders: () => string[];
}

/** Call after `services` have started. It starts their balancer too, which gets its load from the same readings. */
export async function createMonitor(options: NodeMonitorOptions): Promise<ClusterMonitor> {
  const { services, directory, clock, transport, members } = options;
  const own = new OwnReport(options, await diskUsage(directory.path));
  services.balancer.start(loadSourceOf(() => own.reading(), options.work));
  const monitor = new ClusterMonitor({
    self: directory.nodeId,
    clock,
    transport,
    members,
    inspector: services.database.inspector,
    topology: () => services.topology.topology,
    reliesOnVoters: () => services.members.reliesOnVoters(),
    dial: (nodes) => transport.dial(nodes),
    hasLostMajority: () => services.majority.isLost,
    isStarting: () => services.startupNotReadyReason !== "",
    clockOffsets: () => services.replication.clockOffsets(),
    own,
  });
  // The catalog subscribed when the services started, so it has taken in each change by now.
  services.systemGroup.onChange(() => monitor.noticeChanges());
  return monitor;
}

type Own = ClusterMonitorOptions["own"];

class OwnReport implements Own {
  readonly #options: NodeMonitorOptions;
  readonly #memoryBytesMax = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  readonly #cpuShortage: () => CpuShortage;
  #process: ReturnType<typeof processUsage>;
  #disk: DiskUsage;
  #isReadingDisk = false;

  constructor(options: NodeMonitorOptions, disk: DiskUsage) {
    this.#options = options;
    this.#cpuShortage = recentCpuShortage(options.clock);
    this.#process = processUsage(options.config, this.#cpuShortage());
    this.#disk = disk;
  }

  reading(): ReturnType<Own["reading"]> {
    const { config, directory, metrics, services, tls, secretLoader, openFilesMax } = this.#options;
    this.#refreshDisk();
    this.#refreshProcess();
    const { uptimeMs, cpuMs, cpuCores, cpuShortage, mainThreadMs, memoryBytes } = this.#process;
    const { errors, clientErrors, throttled, overCapacity, latencies } = metrics.requests.totals();
    return {
      run: directory.startId,
      uptimeMs,
      cpuMs,
      mainThreadMs,
      errors,
      clientErrors,
      throttles: throttled,
      overCapacity,
      latencies,
      memoryBytes,
      diskBytesUsed: this.#disk.diskBytesUsed,
      details: {
        version: VERSION,
        clusterVersions: { ...directory.build.supported, required: directory.version!.minimum },
        uptimeMs,
        waitingFor: this.#options.waitingFor(),
        leaders: this.#led().length,
        replicasWithoutVote: replicasWithoutVote(services),
        cpuCores,
        cpuShortage,
        memoryBytesMax: this.#memoryBytesMax,
        diskBytes: this.#disk.diskBytes,
        diskBytesAvailable: this.#disk.diskBytesAvailable,
        diskProblem: this.#diskProblem(),
        lacksVectorMemory: services.vectors.isTooSmall,
        clockStepMs: Math.round(services.database.time.stepMs),
        busiestReplicas: this.#options.work.report().replicas,
        balancing: services.balancer.status,
        kernelBootId: directory.machineBoot,
        openFilesMax,
        failingProviders: this.#options.failingProviders(),
        splitPolicy: config.splitPolicy,
        unknownStreamReaders: services.database.inspector.tablesWithUnknownReaders().slice(-NAMED_MAX - 1),
        security: {
          verifiesSignatures: config.auth === "verify",
          usesTls: tls !== undefined,
          encryptsAtRest: secretLoader !== undefined && config.encryptAtRest,
          isExposed: exposedHost(config) !== undefined,
        },
      },
    };
  }

  usage(): ReturnType<Own["usage"]> {
    const { directory, metrics, services } = this.#options;
    const usage = metrics.tables.usageOf(
      new Set(services.database.inspector.tables().map(({ name }) => name)),
    );
    return {
      run: directory.startId,
      uptimeMs: process.uptime() * 1_000,
      tables: Array.from(usage, ([name, one]) => [
        name,
        one.requests,
        one.throttles,
        one.readUnits,
        one.writeUnits,
      ]),
    };
  }

  leading(): ReturnType<Own["leading"]> {
    const { directory, services, transport } = this.#options;
    return this.#led().map((replica) => {
      const kept = keptHints(directory.nodeId, [replica], (peer, partition) =>
        // Digests come only now and then. Do not report entries that a replica has just acknowledged.
        Math.max(services.replication.appliedBy(peer, partition), replica.consensus.matchIndexOf(peer) ?? 0),
      );
      const hints = [...kept].flatMap(([nodeId, { entries, bytes }]) =>
        entries > (transport.isLinked(nodeId) ? ENTRIES_IN_FLIGHT_MAX : 0)
          ? { nodeId, entries, bytes: Math.round(bytes) }
          : [],
      );
      return { partition: replica.partition, round: replica.consensus.promised.round, hints };
    });
  }

  principals(): ReturnType<Own["principals"]> {
    return this.#options.work.report().principals;
  }

  async backup(storeId: string | undefined): ReturnType<Own["backup"]> {
    const { backup, jobs } = this.#options.services.database;
    const storeProblem = await backup.stores.problemWith(storeId, AbortSignal.timeout(STORE_CHECK_MS));
    return {
      storeProblem,
      backlogBytes: jobs.backlog.stats.bytes,
      backlogBytesMax: jobs.backlog.stats.bytesMax,
    };
  }

  setDraining(draining: boolean): boolean {
    const { drain, logger } = this.#options;
    if (draining)
      drain.begin(HANDOVER_TIMEOUT_MS).catch((err: unknown) => logger.error({ err }, "the drain failed"));
    else drain.end();
    return drain.isDraining;
  }

  #led() {
    const { replication } = this.#options.services;
    return [...replication.replicas()].filter(
      ({ partition, consensus }) => consensus.isLeading && partition !== SYSTEM_PARTITION,
    );
  }

  #diskProblem(): string {
    if (this.#options.isDiskStalled()) return "the disk does not respond";
    if (this.#options.isDiskFull()) return "writes are refused because the disk is almost full";
    const { diskBytes, diskBytesAvailable } = this.#disk;
    return diskBytesAvailable < diskBytes * DISK_AVAILABLE_SHARE_MIN ? "the disk is almost full" : "";
  }

  /** Reading fails while the process is out of file descriptors. That must not stop the node. */
  #refreshProcess(): void {
    try {
      this.#process = processUsage(this.#options.config, this.#cpuShortage());
    } catch (err) {
      this.#options.logger.warn({ err }, "cannot read the usage of CPU and memory");
    }
  }

  /** Reads the disk's usage for the next reading. This one must not wait for a disk that may be stalled. */
  #refreshDisk(): void {
    if (this.#isReadingDisk) return;
    this.#isReadingDisk = true;
    diskUsage(this.#options.directory.path)
      .then((disk) => (this.#disk = disk))
      .finally(() => (this.#isReadingDisk = false))
      .catch((err: unknown) => this.#options.logger.warn({ err }, "cannot read the usage of the disk"));
  }
}

function processUsage({ cores }: NodeConfig, cpuShortage: CpuShortage) {
  return { ...cpuUsage(cores), cpuShortage, memoryBytes: process.memoryUsage.rss() };
}
