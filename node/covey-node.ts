/**
 * The composition root of a process. It opens the data directory (which holds the node's identity), gives the runtime
 * (`runtime/node-runtime.ts`) real sockets and files, and adds the ports, the metrics and the monitor.
 */
import { warnIfSlowToStop } from "../core/async/slow-stop.js";
import type { StartError } from "../core/start-error.js";
import { VERSION } from "../core/version.js";
import type { GossipDriver } from "../gossip/gossip-driver.js";
import { markCorrupt } from "../storage/directory/corrupt-store.js";
import type { DataDirectory } from "../storage/directory/data-directory.js";
import { DiskHeartbeat } from "../storage/directory/disk-heartbeat.js";
import { StoreCorruptError, StoreFailedError } from "../storage/errors.js";
import { AutomaticSplit, SPLIT_TIMES } from "./composition/automatic-split.js";
import { membersWithoutStore } from "./composition/backup-admin.js";
import { DiskReserve } from "./composition/disk-reserve.js";
import { DiskWatch } from "./composition/disk-watch.js";
import { diskUsage } from "./composition/node-load.js";
import { registerClusterMetrics, registerNodeMetrics } from "./composition/node-metrics.js";
import { createMonitor } from "./composition/node-monitor.js";
import { NodeStatus } from "./composition/node-status.js";
import { openDirectory } from "./composition/open-directory.js";
import { createContext, type ProcessContext } from "./composition/process-context.js";
import { RocksFiles } from "./composition/rocks-files.js";
import { systemPlatform } from "./composition/system-platform.js";
import { checkReachable } from "./config/reachability.js";
import type { NodeConfig } from "./config/settings.js";
import { Endpoints } from "./endpoints.js";
import { listenProblem, type Ports } from "./listener.js";
import type { Logger } from "./logging.js";
import { MemoryAccount } from "./memory/memory-account.js";
import { registerGossipMetrics } from "./metrics/gossip-metrics.js";
import { LongTurns } from "./metrics/long-turns.js";
import { createMetrics } from "./metrics/metrics.js";
import { registerStepMetrics } from "./metrics/step-metrics.js";
import { WorkMeter } from "./monitor/work-meter.js";
import type { ClusterMonitor } from "./monitor/cluster-monitor.js";
import { MONITOR_TOPIC } from "./monitor/peer-poll.js";
import type { RunningNode } from "./node-process.js";
import type { PeerTransport } from "./peer/peer-transport.js";
import { StoreQueryClient } from "./peer/store-query-client.js";
import { storeQueryMethods } from "./peer/store-query-server.js";
import type { ClusterServices } from "./runtime/cluster-services.js";
import { NodeRuntime } from "./runtime/node-runtime.js";
import type { Tuning } from "./runtime/platform.js";
import { storageProblem } from "./storage-problem.js";
import type { Supervise } from "./supervision.js";

/**
 * Starts a node and resolves when its listeners are open. Join or bootstrap continues in the background, and `/readyz`
 * reports the progress.
 */
export async function startNode(
  config: NodeConfig,
  logger: Logger,
  supervise?: Supervise,
): Promise<RunningNode> {
  await checkReachable(config, logger);
  const directory = await openDirectory(config);
  const node = await makeNode(config, logger, directory, supervise);
  try {
    await node.start();
  } catch (error) {
    await node.stop();
    throw storageProblem(error) ?? error;
  }
  return node;
}

class CoveyNode implements RunningNode {
  readonly refused: Promise<StartError>;
  readonly #context: ProcessContext;
  readonly #metrics = createMetrics({
    processMetrics: true,
    onLagSample: (sample) => void this.#longTurns.sample(sample),
  });
  readonly #longTurns: LongTurns;
  readonly #runtime: NodeRuntime<PeerTransport>;
  readonly #endpoints: Endpoints;
  readonly #storeQueries: StoreQueryClient;
  readonly #disk: DiskWatch;
  readonly #tuning: Tuning | undefined;
  #heartbeat: DiskHeartbeat | undefined;
  #reserve: DiskReserve | undefined;
  #monitor: ClusterMonitor | undefined;
  #split: AutomaticSplit | undefined;
  /** Cleanups for the started parts, in start order. */
  readonly #cleanups: (() => Promise<void>)[] = [];

  constructor(context: ProcessContext, storeFilesMax: number, supervise: Supervise | undefined) {
    const { config, directory, clock, tls } = context;
    this.#context = context;
    this.#cleanups.push(() => directory.close());
    const memory = new MemoryAccount(config.memoryBytesMax);
    memory.register(this.#metrics.registry);
    this.#disk = new DiskWatch(() => this.#heartbeat?.silentMs ?? 0, config);
    this.#storeQueries = new StoreQueryClient(directory.storeId, clock, tls?.certificates);
    const storeFiles = new RocksFiles(context, storeFilesMax);
    const platform = systemPlatform(context, {
      storeFiles,
      askStore: this.#storeQueries.ask,
      diskWatch: this.#disk,
      queueMemory: memory.peers,
    });
    this.#tuning = platform.tuning;
    const runtime = new NodeRuntime(
      { ...context, platform },
      {
        meter: this.#metrics.tables,
        membersWithoutStore: (storeId) => membersWithoutStore(this.#monitor!, storeId),
        receivers: { [MONITOR_TOPIC]: (from, bytes) => this.#monitor?.receive(from, bytes) },
        startGossip: (gossip) => this.#startGossip(gossip),
        onServices: (services) => this.#watchCluster(services),
        onChange: () => this.#monitor?.noticeChanges(),
        finishRequests: (shouldAbandon) => this.#endpoints.drain(shouldAbandon),
        onFatal: (error) => this.#exit(error),
      },
    );
    this.#runtime = runtime;
    this.refused = runtime.refused;
    const { nodeStore, network, drain, database } = runtime;
    this.#longTurns = new LongTurns(this.#metrics.registry, {
      ...this.#context,
      // With a template, this process also plans, unpacks code and starts functions.
      ...(config.devTemplate && { logger: { warn: this.#context.logger.debug.bind(this.#context.logger) } }),
      background: () => runtime.services?.background,
    });
    registerNodeMetrics(this.#metrics.registry, {
      version: VERSION,
      isInsecure: config.insecure,
      isReady: () => runtime.waitingFor() === "",
      dataDirectory: directory.path,
      store: {
        syncs: storeFiles.syncs,
        get cacheStats() {
          return nodeStore.cacheStats;
        },
        mutationCount: () => nodeStore.mutationCount,
        stats: () => storeFiles.stats(),
      },
      silentMs: () => this.#disk.silentMs,
      isDiskFull: () => this.#reserve?.isFull === true,
    });
    const status = new NodeStatus({
      nodeId: directory.nodeId,
      version: VERSION,
      startedMs: clock.monotonicMs(),
      monotonicMs: () => clock.monotonicMs(),
      topology: () => runtime.topology,
      replication: () => runtime.services?.replication,
      members: () => runtime.members(),
      waitingFor: () => runtime.waitingFor(),
    });
    this.#endpoints = new Endpoints({
      ...context,
      supervise,
      drain,
      arrivals: runtime.arrivals,
      refusedAttempts: runtime.refusedAttempts,
      services: () => runtime.services,
      metrics: this.#metrics,
      memory,
      database,
      status,
      transport: network,
      stores: storeQueryMethods(
        directory.nodeId,
        (asker) => nodeStore.memory?.report(asker),
        context.clock,
        tls?.certificates,
      ),
      livenessError: () => (this.#disk.hung ? this.#disk.notReadyReason : ""),
      topology: () => runtime.services?.admin,
      monitor: () => this.#monitor,
      splitAdvice: async () => await this.#split?.advice(),
    });
  }

  async start(): Promise<void> {
    const { directory, clock, logger, secretLoader } = this.#context;
    const heartbeat = await DiskHeartbeat.start({
      directory: directory.path,
      clock,
      onFailure: (cause) => this.#runtime.fail(new StoreFailedError(cause)),
    });
    this.#heartbeat = heartbeat;
    secretLoader?.start();
    this.#cleanups.push(
      () => warnIfSlowToStop(this.#context, "disk heartbeat", heartbeat.stop()),
      async () => await secretLoader?.stop(),
      () => this.#endpoints.stop(),
      async () => this.#storeQueries.close(),
    );
    const ports = await this.#endpoints.start();
    await this.#runtime.start(ports);
    logger.info({ nodeId: directory.nodeId, ...ports }, "listening");
  }

  whenReady(): Promise<Ports> {
    return this.#endpoints.whenReady();
  }

  async stop(): Promise<void> {
    await this.#runtime.stop();
    for (const end of this.#cleanups.reverse()) await end();
  }

  /** Rejects with StartError. */
  async #startGossip(gossip: GossipDriver): Promise<void> {
    registerGossipMetrics(this.#metrics.registry, gossip);
    try {
      await gossip.start();
    } catch (error) {
      // Gossip wraps the operating system's error, so unwrap it.
      const { cause = error } = error as Error;
      const { gossipHost: host, gossipPort: port } = this.#context.config;
      throw listenProblem(cause as NodeJS.ErrnoException, {
        host,
        port,
        purpose: "gossip",
        flag: "--gossip-port",
      });
    }
  }

  /** Starts what watches the cluster: the monitor, the metrics, the disk's reserve and automatic splits. Resolves to a cleanup. */
  async #watchCluster(services: ClusterServices): Promise<() => void> {
    const runtime = this.#runtime;
    const { clock, scheduler } = this.#context;
    const reserve = (this.#reserve = this.#reserveOf(services));
    const work = new WorkMeter({
      monotonicMs: () => clock.monotonicMs(),
      scheduler,
      replicas: () => services.replication.replicas(),
    });
    const monitor = await createMonitor({
      ...this.#context,
      work,
      services,
      transport: runtime.transport,
      metrics: this.#metrics,
      drain: runtime.drain,
      members: () => runtime.members(),
      waitingFor: () => runtime.waitingFor(),
      isDiskStalled: () => this.#disk.stalled,
      isDiskFull: () => reserve.isFull,
      failingProviders: () => this.#endpoints.failingProviders(),
    });
    monitor.start();
    this.#monitor = monitor;
    registerClusterMetrics(this.#metrics.registry, services, runtime.network, clock);
    registerStepMetrics(this.#metrics.registry, scheduler, () => work.report());
    const stopReserve = reserve.start();
    this.#split = this.#splitOf(services, monitor);
    const stopSplit = this.#split.start();
    return () => {
      stopSplit();
      stopReserve();
      monitor.stop();
    };
  }

  #reserveOf(services: ClusterServices): DiskReserve {
    const { clock, logger, config, directory } = this.#context;
    return new DiskReserve({
      clock,
      logger,
      bytes: config.diskReserveBytes,
      usage: () => diskUsage(directory.path),
      largestReplicaBytes: async () => Math.max(0, ...(await replicaSizes(services))),
      onChange: (levels) => services.announceDisk(levels),
    });
  }

  #splitOf(services: ClusterServices, monitor: ClusterMonitor): AutomaticSplit {
    const { topology, admin } = services;
    return new AutomaticSplit({
      ...this.#context,
      times: { ...SPLIT_TIMES, ...this.#tuning?.splitTimes },
      admin,
      topology: () => topology.topology,
      isOnDuty: () => topology.onDuty === topology.self,
      sizes: () => replicaSizes(services),
      hasStreams: () => monitor.tablesWithStreams().length > 0,
      nodes: async () => (await monitor.nodes()).nodes,
      fail: (error) => this.#runtime.fail(error),
    });
  }

  /** Ends the process by throwing `error` as an uncaught exception. */
  #exit(error: unknown): void {
    setImmediate(() => {
      if (error instanceof StoreCorruptError) markCorrupt(this.#context.directory.storePath, error.message);
      throw error;
    });
  }
}

function replicaSizes({ replication }: ClusterServices): Promise<number[]> {
  return Promise.all(Array.from(replication.replicas(), ({ partition }) => replication.bytesOf(partition)));
}

/** Constructs the node. Closes the data directory if that fails. */
async function makeNode(
  config: NodeConfig,
  logger: Logger,
  directory: DataDirectory,
  supervise: Supervise | undefined,
): Promise<CoveyNode> {
  try {
    const { context, storeFilesMax } = await createContext(config, logger, directory);
    return new CoveyNode(context, storeFilesMax, supervise);
  } catch (error) {
    await directory.close();
    throw error;
  }
}
