/**
 * The composition root. It wires up all parts of a node, and starts and stops them in order. Every other module knows
 * only its own layer.
 *
 * At startup, a node opens the data directory (which holds its identity), opens the listeners and joins gossip. It then
 * resumes, joins or bootstraps a cluster, opens the store, and starts serving.
 */
import type { Clock } from "../core/clock.js";
import type { NodeId } from "../core/ids.js";
import { CAPACITY_TOPIC } from "../database/capacity/grant-exchange.js";
import { OPERATIONS } from "../database/operations/index.js";
import type { GossipDriver } from "../gossip/gossip-driver.js";
import type { IdentityConflictEvent, MemberEvent, StoreFencedEvent } from "../gossip/swim/gossip-event.js";
import type { Member } from "../gossip/wire/member.js";
import { FailedAssertion } from "../replication/consensus/assertion.js";
import type { PeerMessage } from "../replication/messages.js";
import { STORE_TOPIC, type StorePeer } from "../cluster/peer-store-tracker.js";
import { hasHandedOver, memberOf, type Topology } from "../ring/topology.js";
import { markCorrupt } from "../storage/directory/corrupt-store.js";
import type { DataDirectory } from "../storage/directory/data-directory.js";
import { DiskHeartbeat } from "../storage/directory/disk-heartbeat.js";
import { isDiskFailure, StorageError, StoreCorruptError, StoreFailedError } from "../storage/errors.js";
import type { CachedStore } from "../storage/cache/cached-store.js";
import { ControlMessages } from "./runtime/control-messages.js";
import { DiskWatch } from "./composition/disk-watch.js";
import { Drain, DRAINING } from "./runtime/drain.js";
import { GatedDatabase } from "./runtime/gated-database.js";
import { EpochGossip } from "./runtime/epoch-gossip.js";
import { Membership } from "./runtime/membership.js";
import { startGossip } from "./runtime/node-gossip.js";
import { createContext, type ProcessContext } from "./composition/process-context.js";
import { createMonitor } from "./composition/node-monitor.js";
import { NodeStore } from "./runtime/node-store.js";
import { NodeStatus } from "./composition/node-status.js";
import { openDirectory } from "./composition/open-directory.js";
import { membersWithoutStore } from "./composition/backup-admin.js";
import { CLIENTS_TOPIC, ClusterServices } from "./runtime/cluster-services.js";
import { PeerLinks, storePeersOf } from "./runtime/peer-links.js";
import { checkReachable } from "./config/reachability.js";
import type { NodeConfig } from "./config/settings.js";
import { Endpoints } from "./endpoints.js";
import type { Ports } from "./listener.js";
import { BOOTSTRAP_TOPIC } from "../cluster/bootstrap/bootstrap-driver.js";
import type { Logger } from "./logging.js";
import { MemoryAccount } from "./memory/memory-account.js";
import { createMetrics } from "./metrics/metrics.js";
import type { ClusterMonitor } from "./monitor/cluster-monitor.js";
import { MONITOR_TOPIC } from "./monitor/peer-poll.js";
import { registerNodeMetrics, registerClusterMetrics } from "./composition/node-metrics.js";
import type { RunningNode } from "./node-process.js";
import { PeerTransport } from "./peer/peer-transport.js";
import { createStoresService } from "./peer/store-query-client.js";
import { StartError, type StartProblem } from "../core/start-error.js";
import { storageProblem } from "./storage-problem.js";
import { RECOVERY_TOPIC } from "../cluster/topology/recovery-message.js";
import { TOPOLOGY_TOPIC } from "../cluster/topology/topology-message.js";
import { readStoredTopology } from "../cluster/topology/topology-record.js";
import type { Supervise } from "./supervision.js";
import { VERSION } from "../core/version.js";

/**
 * How long a restarted member waits for its seeds to reply before it starts serving. A seed may report that the member
 * was removed while it was down.
 */
const SEEDS_MS = 3_000;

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

/** A name conflict expires if it is not reported again within this time. */
const NAME_TAKEN_MS = 60_000;

class CoveyNode implements RunningNode {
  readonly refused: Promise<StartError>;
  #refuse: (why: StartError) => void = () => undefined;
  readonly #context: ProcessContext;
  readonly #config: NodeConfig;
  readonly #logger: Logger;
  readonly #directory: DataDirectory;
  readonly #clock: Clock;
  readonly #metrics = createMetrics({ processMetrics: true });
  readonly #database = new GatedDatabase(new Set(OPERATIONS.map(({ name }) => name)), () =>
    this.#waitingFor(),
  );
  readonly #nodeStore: NodeStore;
  readonly #status: NodeStatus;
  readonly #transport: PeerTransport;
  readonly #endpoints: Endpoints;
  readonly #membership: Membership;
  readonly #links: PeerLinks;
  readonly #control: ControlMessages;
  readonly #drain: Drain;
  readonly #epochs: EpochGossip;
  #disk: DiskWatch | undefined;
  #gossip: GossipDriver | undefined;
  #store: CachedStore | undefined;
  /** The newest topology that this node knows. */
  #topology: Topology | undefined;
  /** Node ids of the members of `#topology`. */
  #memberIds: ReadonlySet<NodeId> = new Set();
  /** Set once the replicas are loaded. */
  #services: ClusterServices | undefined;
  #monitor: ClusterMonitor | undefined;
  /** Cleanups for the started parts, in start order. */
  readonly #cleanups: (() => Promise<void>)[] = [];
  #serving: Promise<void> | undefined;
  #ready = false;
  /** True while a restarted member waits for its seeds to confirm that it still belongs to the cluster. */
  #askingSeeds = false;
  /** The latest name conflict reported by gossip, and its time. */
  #nameTaken: { readonly what: string; readonly atMs: number } | undefined;
  /** Why the node no longer takes part in the cluster, or "" if it still does. */
  #endedBecause = "";
  #stopping = false;

  constructor(context: ProcessContext, storeFilesMax: number, supervise: Supervise | undefined) {
    const { config, directory, clock, random, logger } = context;
    this.refused = new Promise((resolve) => (this.#refuse = resolve));
    this.#context = context;
    this.#config = config;
    this.#logger = logger;
    this.#directory = directory;
    this.#clock = clock;
    this.#cleanups.push(() => directory.close());
    const memory = new MemoryAccount(config.memoryBytesMax);
    memory.register(this.#metrics.registry);
    this.#transport = new PeerTransport({
      self: directory,
      versions: () => ({
        ...directory.build.supported,
        ...(directory.version && { min: directory.version.current }),
      }),
      isOutdated: (start) => this.#nodeStore.memory?.isOutdated(start) ?? false,
      clock,
      random,
      key: directory.key,
      certificates: context.tls?.certificates,
      logger,
      listener: {
        onMessage: (from, message) => this.#onMessage(from, message),
        onLink: (peer, up) => this.#onLink(peer, up),
      },
      queueMemory: memory.peers,
    });
    this.#nodeStore = new NodeStore({
      ...context,
      openFilesMax: storeFilesMax,
      notifyPeer: ({ nodeId }) =>
        this.#transport.send(nodeId, { kind: "control", topic: STORE_TOPIC, bytes: new Uint8Array() }),
      onFailure: (cause) => this.#crash(cause instanceof StorageError ? cause : new StoreFailedError(cause)),
    });
    registerNodeMetrics(this.#metrics.registry, {
      version: VERSION,
      isInsecure: config.insecure,
      isReady: () => this.#waitingFor() === "",
      dataDirectory: directory.path,
      store: this.#nodeStore,
      silentMs: () => this.#disk?.silentMs ?? 0,
    });
    this.#status = new NodeStatus({
      nodeId: directory.nodeId,
      version: VERSION,
      startedMs: clock.monotonicMs(),
      monotonicMs: () => clock.monotonicMs(),
      topology: () => this.#topology,
      replication: () => this.#services?.replication,
      members: () => this.#members(),
      waitingFor: () => this.#waitingFor(),
    });
    this.#drain = new Drain(clock, () => this.#services);
    this.#endpoints = new Endpoints({
      ...context,
      supervise,
      drain: this.#drain,
      services: () => this.#services,
      metrics: this.#metrics,
      memory,
      database: this.#database,
      status: this.#status,
      transport: this.#transport,
      stores: createStoresService(
        directory.nodeId,
        (asker) => this.#nodeStore.memory?.report(asker),
        context.tls?.certificates,
      ),
      livenessError: () => (this.#disk?.hung === true ? this.#disk.notReadyReason : ""),
      topology: () => this.#services?.admin,
      monitor: () => this.#monitor,
    });
    this.#membership = new Membership({
      ...context,
      transport: this.#transport,
      members: () => this.#members(),
      onEnter: (topology) => this.#enter(topology),
      fail: (error) => this.#crash(error),
    });
    this.#links = new PeerLinks({
      clock,
      transport: this.#transport,
      members: () => this.#members(),
      topology: () => this.#topology,
      fence: (stores) => this.#gossip!.setFencedStores(stores),
    });
    this.#epochs = new EpochGossip(clock, (epoch) => this.#gossip!.updateSelf({ status: { epoch } }));
    this.#control = new ControlMessages(
      { clock, logger, isMember: (nodeId) => this.#memberIds.has(nodeId) },
      {
        [BOOTSTRAP_TOPIC]: (from, bytes) => this.#membership.onBootstrapMessage(from, bytes),
        [STORE_TOPIC]: (from) => this.#nodeStore.memory?.markChanged(from),
        [MONITOR_TOPIC]: (from, bytes) => this.#monitor?.receive(from, bytes),
        [CAPACITY_TOPIC]: (from, bytes) => {
          if (this.#memberIds.has(from)) this.#services?.database?.grants.receive(from, bytes);
        },
        [CLIENTS_TOPIC]: (from) => {
          if (this.#memberIds.has(from)) this.#services?.background.clientsElsewhere();
        },
        [RECOVERY_TOPIC]: (from, bytes) => this.#services?.recovery.receive(from, bytes),
        [TOPOLOGY_TOPIC]: (from, bytes) => {
          if (this.#services !== undefined) this.#services.topology.receive(from, bytes);
          else this.#membership.onTopologyMessage(from, bytes);
        },
      },
    );
  }

  async start(): Promise<void> {
    await this.#watchDisk();
    this.#context.secretLoader?.start();
    this.#cleanups.push(async () => await this.#context.secretLoader?.stop());
    this.#cleanups.push(() => this.#endpoints.stop());
    const ports = await this.#endpoints.start();
    // Open the store before starting gossip, because opening it may raise the boot count.
    const { cluster } = this.#directory;
    if (cluster !== undefined) await this.#openStore(cluster.partitionCount);
    await this.#startGossip(ports);
    await this.#startMembership();
    this.#logger.info({ nodeId: this.#directory.nodeId, ...ports }, "listening");
  }

  whenReady(): Promise<Ports> {
    return this.#endpoints.whenReady();
  }

  /** Hands over leadership and finishes requests in flight before stopping replication, the store and gossip. */
  async stop(): Promise<void> {
    this.#stopping = true;
    this.#ready = false;
    await this.#serving;
    await this.#drain.stop();
    await this.#finishRequests();
    for (const end of this.#cleanups.reverse()) await end();
  }

  /** Resolves when requests in flight have finished, or cannot finish because all other members are unreachable. */
  #finishRequests(): Promise<void> {
    const hasOthers = (this.#topology?.members.length ?? 1) > 1;
    return this.#endpoints.drain(() => hasOthers && !this.#transport.links().some(({ up }) => up));
  }

  #members(): readonly Member[] {
    return this.#gossip?.members() ?? [];
  }

  #waitingFor(): string {
    if (this.#ready) {
      const notReadyReason =
        this.#disk!.notReadyReason || this.#links.explain(this.#nodeStore.notReadyReason);
      return notReadyReason || (this.#drain.isDraining ? DRAINING : this.#services!.startupNotReadyReason);
    }
    if (this.#stopping) return "the node is stopping";
    if (this.#endedBecause !== "") return this.#endedBecause;
    if (this.#askingSeeds) return "waiting for the seeds to reply";
    if (this.#topology !== undefined) return "reading the store";
    // Report a recent name conflict only while this node is alone. Once gossip has found peers, the conflict is
    // resolved.
    const isAlone = this.#members().length <= 1;
    const taken = this.#nameTaken;
    if (isAlone && taken !== undefined && this.#clock.monotonicMs() - taken.atMs < NAME_TAKEN_MS)
      return taken.what;
    return this.#membership.waitingFor ?? "opening the store";
  }

  async #watchDisk(): Promise<void> {
    const heartbeat = await DiskHeartbeat.start({
      directory: this.#directory.path,
      clock: this.#clock,
      onFailure: (cause) => this.#crash(new StoreFailedError(cause)),
    });
    this.#cleanups.push(() => heartbeat.stop());
    this.#disk = new DiskWatch(heartbeat, this.#config);
  }

  // Startup: joining gossip and entering the cluster.

  async #startGossip(ports: Ports): Promise<void> {
    const gossip = await startGossip({
      ...this.#context,
      ports,
      registry: this.#metrics.registry,
      onMember: (event) => this.#onMember(event),
      onFenced: (event) => this.#onFenced(event),
      onNameTaken: ({ name, nodeId, address: { host, port } }) => {
        const what = `the name ${name} belongs to node ${nodeId} at ${host}:${port}, which is alive: choose another name`;
        this.#nameTaken = { what, atMs: this.#clock.monotonicMs() };
      },
      onCopied: (event) => this.#onCopied(event),
    });
    this.#gossip = gossip;
    this.#cleanups.push(async () => {
      await gossip.leave();
      await gossip.stop();
    });
  }

  #onMember({ kind, member }: MemberEvent): void {
    if (this.#gossip === undefined) return;
    this.#links.refresh();
    this.#services?.topology.onPeerEpoch(member.nodeId, member.status.epoch);
    this.#monitor?.noticeChanges();
    if (kind === "joined" || kind === "returned") this.#transport.peerAlive(member.nodeId);
  }

  /**
   * Handles a report that this node's store is fenced (R16). Gossip also includes non-members, so only reports from
   * seeds and members are trusted.
   */
  #onFenced({ name, nodeId, bySeed }: StoreFencedEvent): void {
    if (!bySeed && !this.#memberIds.has(nodeId)) return;
    this.#end(
      "store-fenced",
      `is refused by ${name}: it left the cluster, was replaced or was declared lost, and its store ${this.#directory.storeId} is permanently fenced`,
    );
  }

  /**
   * Stops the node because its data directory is a duplicate. The node running on the other copy may have made promises
   * that this store has no record of (R16).
   */
  #onCopied({ bootCount, address }: IdentityConflictEvent): void {
    const { name, dataDirectory } = this.#config;
    this.#halt(
      "directory-copied",
      `${name} cannot continue: ${dataDirectory} (start ${this.#directory.bootCount}) is an older or second copy of the data directory that the node at ${address.host}:${address.port} runs on (start ${bootCount}); run the node on the original, and keep this copy until the original is known to be complete`,
    );
  }

  /** Stops a node that no longer belongs to its cluster. */
  #end(problem: "store-fenced" | "removed", why: string): void {
    const { name, dataDirectory } = this.#config;
    this.#halt(
      problem,
      `${name} ${why}; the cluster no longer uses ${dataDirectory}: to join again, start the node with an empty data directory (but keep the file cluster-secret and other nodes' core-N directories, if there are any)`,
    );
  }

  /**
   * Puts a decommissioned node into an idle state instead of exiting, because its supervisor would restart it. The data
   * directory is emptied at the next start.
   */
  #retire(): void {
    this.#ready = false;
    this.#endedBecause = "decommissioned, waiting to be stopped";
    this.#logger.info(this.#endedBecause);
    Promise.all([this.#directory.retire(), this.#finishRequests()]).catch((error: unknown) =>
      this.#crash(error),
    );
  }

  #halt(problem: StartProblem, message: string): void {
    // Handle only the first reason to stop. More reports can follow, because peers refuse a node that has left.
    if (this.#endedBecause !== "") return;
    this.#ready = false;
    this.#endedBecause = "the node cannot continue, see its log";
    this.#logger.error(message);
    this.#refuse(new StartError(problem, message));
  }

  /** Resumes the stored cluster if there is one. Otherwise bootstraps a cluster or joins an existing one. */
  async #startMembership(): Promise<void> {
    const stored = this.#store && (await readStoredTopology(this.#store));
    this.#cleanups.push(() => this.#membership.stop());
    if (stored === undefined) return this.#membership.start(stored);
    // The node may have been removed while it was down. Ask the reachable seeds before serving any request.
    this.#askingSeeds = true;
    const cancel = this.#clock.after(SEEDS_MS, () => this.#startAgain(stored));
    void this.#gossip!.seedsTried.then(() => {
      cancel();
      this.#startAgain(stored);
    });
  }

  #startAgain(stored: Topology): void {
    if (!this.#askingSeeds) return;
    this.#askingSeeds = false;
    if (this.#stopping || this.#endedBecause !== "") return;
    this.#membership.start(stored).catch((error: unknown) => {
      if (error instanceof StartError) this.#halt(error.problem, error.message);
      else this.#crash(error);
    });
  }

  #enter(topology: Topology): void {
    if (this.#serving !== undefined || this.#stopping) return;
    this.#serving = this.#serve(topology).catch((error: unknown) => this.#crash(error));
  }

  #setTopology(topology: Topology): void {
    this.#topology = topology;
    this.#memberIds = new Set(topology.members.map(({ nodeId }) => nodeId));
  }

  async #openStore(partitionCount: number): Promise<CachedStore> {
    const store = await this.#nodeStore.open(partitionCount);
    this.#cleanups.push(async () => {
      await this.#nodeStore.stop();
      await store.close();
    });
    return (this.#store = store);
  }

  /** Opens this node's replicas and starts serving. Called once the node belongs to a cluster. */
  async #serve(topology: Topology): Promise<void> {
    const { clusterId, clusterVersion, partitionCount } = topology;
    this.#setTopology(topology);
    if (memberOf(topology, this.#directory.nodeId) === undefined)
      return this.#end("store-fenced", `was removed from cluster ${clusterId} at epoch ${topology.epoch}`);
    await this.#directory.joinCluster(topology);
    this.#logger.info(
      { clusterId, clusterVersion, members: topology.members.length, partitionCount },
      "cluster topology loaded",
    );
    this.#gossip!.setClusterId(clusterId);
    this.#links.refresh();
    const store = this.#store ?? (await this.#openStore(partitionCount));
    // Check the store against the peers again, because gossip may have found members or addresses that were not saved
    // on disk.
    await this.#nodeStore.consult(this.#storePeers());
    const services = new ClusterServices({
      ...this.#context,
      transport: this.#transport,
      gossip: this.#gossip!,
      store,
      topology,
      diskStalled: () => this.#disk!.stalled,
      distrusted: () => this.#nodeStore.distrusted,
      meter: this.#metrics.tables,
      endpoint: this.#status.status().node.httpAddress,
      membersWithoutStore: (storeId) => membersWithoutStore(this.#monitor!, storeId),
      onTopology: (newer, before) => this.#onTopology(newer, before),
      fail: (error) => this.#crash(error),
    });
    this.#cleanups.push(() => services.stop());
    await services.start();
    const monitor = await createMonitor({
      ...this.#context,
      services,
      transport: this.#transport,
      metrics: this.#metrics,
      drain: this.#drain,
      members: () => this.#members(),
      waitingFor: () => this.#waitingFor(),
      isDiskStalled: () => this.#disk!.stalled,
    });
    this.#cleanups.push(
      async () => monitor.stop(),
      async () => this.#epochs.stop(),
    );
    monitor.start();
    this.#monitor = monitor;
    this.#services = services;
    this.#gossip!.updateSelf({ status: { formatted: true, epoch: services.topology.topology.epoch } });
    // Setting the cluster id enables peer links. Do it only after the services have started, because peers send their
    // initial messages only once.
    this.#transport.setClusterId(clusterId);
    this.#nodeStore.watch(services.replication, () => this.#storePeers());
    registerClusterMetrics(this.#metrics.registry, services, this.#transport, this.#context.clock);
    this.#database.open(services.startDatabase());
    this.#ready = true;
    this.#logger.info("ready");
  }

  // Normal operation as a cluster member.

  #storePeers(): StorePeer[] {
    return storePeersOf(this.#directory.nodeId, this.#members(), this.#topology!);
  }

  #onTopology(topology: Topology, before: Topology): void {
    this.#setTopology(topology);
    this.#monitor?.noticeChanges();
    this.#epochs.announce(topology.epoch);
    const { nodeId } = this.#directory;
    if (this.#config.whenRemoved === "wait" && hasHandedOver(nodeId, before, topology)) this.#retire();
    else if (memberOf(topology, nodeId) === undefined)
      this.#end("removed", `was removed from cluster ${topology.clusterId} at epoch ${topology.epoch}`);
    this.#links.dismiss(before.members.filter(({ nodeId }) => memberOf(topology, nodeId) === undefined));
  }

  #onMessage(from: NodeId, message: PeerMessage): void {
    if (message.kind === "control") this.#control.receive(from, message);
    // Drop replication messages from non-members, which are linked only so that they can ask to join.
    else if (this.#memberIds.has(from)) this.#services?.replication.onMessage(from, message);
  }

  #onLink(peer: NodeId, up: boolean): void {
    const peerName = this.#members().find(({ nodeId }) => nodeId === peer)?.name;
    this.#logger.info({ peer, peerName }, up ? "peer connected" : "peer disconnected");
    this.#services?.replication.onLink(peer, up);
    this.#nodeStore.memory?.markChanged(peer);
    if (!up) this.#links.linkEnded(peer);
  }

  /**
   * Handles a fatal error, such as a failed sync or a broken invariant (R15), by rethrowing it as an uncaught
   * exception. Acknowledged writes are already on disk, here or on other nodes.
   */
  #crash(error: unknown): void {
    if (this.#stopping && !(error instanceof FailedAssertion)) {
      this.#logger.error({ err: error }, "unhandled error during shutdown");
      return;
    }
    const isDisk = !(error instanceof StorageError) && isDiskFailure(error);
    setImmediate(() => {
      if (error instanceof StoreCorruptError) markCorrupt(this.#directory.storePath, error.message);
      throw isDisk ? new StoreFailedError(error) : error;
    });
  }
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
