/**
 * The services that a node runs once it belongs to a cluster: its replicas, its copy of the system group, the topology
 * driver, and the database on top of them.
 */
import { randomTableKey } from "../../access/sealing/table-keyring.js";
import { Balancer } from "../../cluster/balancing/balancer.js";
import { roomForTwins } from "../../cluster/changes/split-plan.js";
import { warnIfSlowToStop } from "../../core/async/slow-stop.js";
import { Background } from "../../core/background.js";
import { CoveyError } from "../../core/errors.js";
import {
  ANY_REGION,
  type NodeId,
  type OperationId,
  type PartitionId,
  SYSTEM_PARTITION,
} from "../../core/ids.js";
import { tokenOf } from "../../core/token.js";
import type { BackupDependencies } from "../../database/backup/backup-services.js";
import { BARRIER, encodeCommand } from "../../database/commands/write-command.js";
import { createDatabase, type DatabaseWithJobs } from "../../database/create-database.js";
import { createMachine } from "../../database/machine.js";
import { ChangeRows } from "../../database/replica/change-rows.js";
import { recordLoss } from "../../database/tables/accepted-loss.js";
import { mayBeCached } from "../../database/tables/cache-tag.js";
import { nextLostNumbers } from "../../database/tables/lost-numbers.js";
import { TableCatalog, type TableLookup } from "../../database/tables/table-catalog.js";
import type { TableMeter } from "../../database/tables/table-meter.js";
import { VectorCache } from "../../database/vectors/vector-cache.js";
import type { DiskLevel } from "../../database/replica/disk-bound.js";
import type { GossipDriver } from "../../gossip/gossip-driver.js";
import { isLive } from "../../gossip/wire/member.js";
import { REPEATABLE, type PartitionRouter } from "../../replication/partitions.js";
import type { Arrivals } from "../../core/connections/arrivals.js";
import { ReplicationDriver } from "../../replication/replication-driver.js";
import { SystemGroupFollower } from "../../replication/system-group/follower.js";
import { SystemMachine } from "../../replication/system-group/system-machine.js";
import type { Transport } from "../../replication/transport.js";
import { votersOf } from "../../ring/configuration.js";
import { fencedNodes, lastRecoveryOf, memberOf, partitionsOf, type Topology } from "../../ring/topology.js";
import type { CachedStore } from "../../storage/cache/cached-store.js";
import { isDistrusted } from "../../storage/directory/store-state.js";
import { MajorityWatch } from "./majority-watch.js";
import type { RuntimeContext } from "./platform.js";
import { replicationSettingsOf } from "./replication-settings.js";
import { StartupCatchUp } from "./startup-catch-up.js";
import { ignoredSettings, refoundingWarnings } from "./bootstrap-settings.js";
import { remainingWarnings } from "../../cluster/changes/topology-warnings.js";
import { pendingUpdates, updateWarning } from "../../cluster/topology/member-updates.js";
import { TopologyAdmin } from "../../cluster/topology/topology-admin.js";
import { Recovery } from "../../cluster/topology/recovery.js";
import { TopologyDriver } from "../../cluster/topology/topology-driver.js";
import { configurationsOf } from "../../cluster/topology/topology-applier.js";
import { decodeCutoverTime } from "../../database/commands/split-commands.js";
import { familyOf } from "../../storage/store.js";
import { MemberProgress } from "./member-progress.js";
import { MemberView, type MemberViewOptions } from "./member-view.js";
import { ANNOUNCED_MS } from "./epoch-gossip.js";
import type { OnDemandLinks } from "./on-demand-links.js";

/** How long a partition has to commit a barrier. Other join requests wait meanwhile. */
const BARRIER_MS = 5_000;

/** How long a node tries to hand its leadership over before it reopens its store. */
const HANDOVER_MS = 1_000;

/** The control topic on which a node says that it has clients (S25). Its messages are empty. */
export const CLIENTS_TOPIC = "clients";

export interface ClusterServicesOptions extends RuntimeContext {
  readonly arrivals: Arrivals;
  readonly transport: Transport & Pick<OnDemandLinks, "dial">;
  readonly gossip: Pick<GossipDriver, "self" | "members" | "member" | "updateSelf">;
  readonly neighbors: MemberViewOptions["neighbors"];
  readonly store: CachedStore;
  /** The newest known topology. This node is a member of it. */
  readonly topology: Topology;
  readonly growStore: (partitionCount: number) => Promise<void>;
  /** Whether the node is draining or stopping. */
  readonly isDraining: () => boolean;
  readonly meter: TableMeter;
  /** This node's advertised DynamoDB endpoint. */
  readonly endpoint: string;
  readonly membersWithoutStore: BackupDependencies["membersWithout"];
  /** Called when a newer topology takes effect on this node. */
  readonly onTopology: (topology: Topology, before: Topology) => void;
  readonly fail: (error: unknown) => void;
}

export class ClusterServices {
  readonly members: MemberView;
  readonly background: Background;
  readonly vectors: VectorCache;
  readonly replication: ReplicationDriver;
  readonly systemGroup: SystemGroupFollower;
  readonly progress: MemberProgress;
  readonly topology: TopologyDriver;
  readonly balancer: Balancer;
  readonly recovery: Recovery;
  readonly admin: TopologyAdmin;
  readonly startupCatchUp: StartupCatchUp;
  /** How much earlier than their expiry time items are deleted. Only `covey dev` changes it. */
  expiryLeadMs = 0;
  readonly majority: MajorityWatch;
  readonly #options: ClusterServicesOptions;
  readonly #changeRows = new ChangeRows(() => this.replication.clusterMs());
  readonly #tableLookup: TableLookup = {
    byId: (id) => this.tables.byId(id),
    hasIssued: (id) => this.tables.hasIssued(id),
  };
  #tables: TableCatalog | undefined;
  #database: DatabaseWithJobs | undefined;
  #isLossRecorded = false;
  #loggedWarnings: readonly string[] = [];

  constructor(options: ClusterServicesOptions) {
    this.#options = options;
    this.members = new MemberView({
      ...options,
      self: options.directory.nodeId,
      topology: () => this.topology.topology,
    });
    this.background = new Background({
      clock: options.clock,
      percent: options.config.backgroundPercent,
      contention: options.platform.contention,
      announceClients: () => {
        for (const peer of this.members.linkedNeighbors())
          options.transport.send(peer, { kind: "control", topic: CLIENTS_TOPIC, bytes: new Uint8Array() });
      },
    });
    this.vectors = this.#createVectors();
    this.replication = this.#createReplication();
    this.systemGroup = new SystemGroupFollower({
      replication: this.replication,
      clock: options.clock,
      peers: () => this.members.linkedNeighbors(),
      untilOthers: (version) =>
        this.members.reliesOnVoters() ? this.progress.membersAt(version) : undefined,
      fail: options.fail,
    });
    this.progress = new MemberProgress({
      ...options,
      newId: options.platform.newId,
      voterToAsk: () => (this.members.reliesOnVoters() ? this.topology.onDuty : undefined),
      known: (version) =>
        [this.replication.self, ...this.members.neighbors()].filter(
          (nodeId) => this.#systemVersionOf(nodeId) >= version,
        ),
      untilNeighbors: (version) => this.systemGroup.untilPeers(version),
    });
    this.topology = this.#createTopology();
    this.balancer = new Balancer({
      clock: options.clock,
      transport: options.transport,
      driver: this.topology,
      release: options.directory.build.release,
      ...options.platform.tuning?.balancing,
      isDead: (nodeId) => this.members.isDead(nodeId),
      log: (what, message) => options.logger.info(what, message),
      fail: options.fail,
    });
    this.startupCatchUp = new StartupCatchUp({
      self: options.directory.nodeId,
      clock: options.clock,
      isLive: (nodeId) => this.members.live(nodeId) !== undefined,
      isLinked: (nodeId) => options.transport.isLinked(nodeId),
      replicas: () => this.replication.replicas(),
      topology: () => this.topology.topology,
      followedIndex: () => this.systemGroup.version,
    });
    this.majority = new MajorityWatch({
      clock: options.clock,
      logger: options.logger,
      topology: () => this.topology.topology,
      withoutMajority: () => this.topology.withoutMajority(),
      isReachable: (nodeId) => this.topology.isReachable(nodeId),
      isDraining: () => this.members.isLeaving(options.directory.nodeId),
    });
    this.recovery = new Recovery({
      self: options.directory.nodeId,
      clock: options.clock,
      newUuid: options.platform.newUuid,
      transport: options.transport,
      replication: this.replication,
      topology: this.topology,
      dial: (nodes) => options.transport.dial(nodes),
      isDead: ({ nodeId }) => this.members.isDead(nodeId),
      log: (what, message) => options.logger.warn(what, message),
    });
    this.admin = new TopologyAdmin(this.topology, this.recovery, () => [
      ...ignoredSettings(options.config, this.topology.topology),
      ...refoundingWarnings(options.config, this.topology.topology),
    ]);
  }

  /**
   * Starts the services and resolves once this node's replicas are loaded from disk. Peer messages must not be
   * delivered before then.
   */
  async start(): Promise<void> {
    await this.replication.start();
    await this.systemGroup.start();
    const { identities, topology, config } = this.#options;
    const scope = config.isDev === true ? { ...topology.arnScope, region: ANY_REGION } : topology.arnScope;
    identities?.attach(this.systemGroup, scope, () => this.topology.topology.clusterVersion);
    await this.topology.start();
    this.majority.start();
    this.#logWarnings();
    this.#openDatabase();
  }

  /** A warning for each of this node's settings that differs from the cluster's value. */
  get unappliedSettings(): string[] {
    const { config, directory } = this.#options;
    const { topology } = this.topology;
    const updates = pendingUpdates(topology, (nodeId) => (nodeId === directory.nodeId ? config : undefined));
    return [
      ...updates.map((update) => updateWarning(topology, update)),
      ...ignoredSettings(config, topology),
    ];
  }

  /** The reason this node is still not ready after starting, or "". */
  get startupNotReadyReason(): string {
    return this.startupCatchUp.notReadyReason || (this.#options.secretLoader?.startupNotReadyReason() ?? "");
  }

  /** Records that a member has clients (S25). A voter passes that on for a member that cannot tell all others itself. */
  clientsAt(member: NodeId): void {
    if (this.members.reliesOnVoters(member) && !this.members.reliesOnVoters())
      this.background.clientSeen(this.#options.clock.monotonicMs());
    else this.background.clientsElsewhere();
  }

  /** Available after `start`, like `tables`. Its jobs run once the caller has started it too. */
  get database(): DatabaseWithJobs {
    return this.#database!;
  }

  get tables(): TableCatalog {
    return this.#tables!;
  }

  /**
   * Hands leadership to other nodes before shutdown. This node then forwards requests to them. Resolves to true if it
   * no longer leads any partition that another node could take over.
   */
  async resign(timeoutMs: number): Promise<boolean> {
    this.#options.gossip.updateSelf({ status: { draining: true } });
    return this.replication.resign(timeoutMs);
  }

  /**
   * Tells the cluster that this node has accepted a loss (R42). Rejects with CoveyError, also while another node may have a newer
   * topology than this one.
   */
  async recordLoss(): Promise<void> {
    const { clock, config, random, directory, gossip, platform } = this.#options;
    const { epoch, voters } = this.topology.topology;
    const live = gossip.members().filter(isLive);
    // Another machine has told this node of all members. The nodes of this machine may all have lost the same.
    const hasHeard = live.some(({ machine }) => machine !== gossip.self.machine);
    const isDiscovering = !hasHeard && config.seeds.length > 0 && this.members.isDiscovering;
    const isBehind = live.some(({ status }) => status.epoch > epoch);
    // The voters that announced the newest epoch may be the nodes that have lost it (S19).
    const isEarly = this.#options.neighbors() !== undefined && this.members.uptimeMs < ANNOUNCED_MS;
    if (isDiscovering || isBehind || isEarly)
      throw new CoveyError("ServiceUnavailable", "the topology may be out of date");
    const epochMin = Math.floor(clock.wallMs() / 1_000);
    const skipsRevisions = voters.includes(directory.nodeId);
    if (!this.#isLossRecorded)
      await recordLoss(this.systemGroup, { epochMin, random: random.next(), skipsRevisions });
    this.#isLossRecorded = true;
    const outcome = await this.topology.writer.change((topology) => [
      ...partitionsOf(topology, directory.nodeId).map(
        (partition) => ({ kind: "restartPositions", partition }) as const,
      ),
      { kind: "beginLineage", id: platform.newUuid(), epochMin: 0, lost: [directory.nodeId] },
    ]);
    if (outcome.kind === "changed") await this.topology.take(outcome.topology);
  }

  /** Tells the leaders of this node's partitions whether to refuse growth (S31). */
  announceDisk(status: Readonly<Record<DiskLevel, boolean>>): void {
    this.#options.gossip.updateSelf({ status });
  }

  /** Undoes `resign`. */
  resume(): void {
    this.#options.gossip.updateSelf({ status: { draining: false } });
    this.replication.resume();
  }

  async stop(): Promise<void> {
    this.majority.stop();
    this.balancer.stop();
    // Stop the database and replication concurrently. The database's background jobs may be waiting for an unreachable
    // majority (for example, when all nodes are stopping), and stopping replication unblocks them.
    await Promise.all([
      warnIfSlowToStop(this.#options, "database", this.#database?.stop()),
      warnIfSlowToStop(this.#options, "replication", this.replication.stop()),
    ]);
    await warnIfSlowToStop(this.#options, "topology", this.topology.stop());
  }

  /**
   * Logs any new configuration or topology warnings. Topology warnings are skipped for a single-node cluster, so that a
   * development setup is not told to add nodes.
   */
  #logWarnings(): void {
    const { config, logger } = this.#options;
    const { topology } = this.topology;
    const warnings = [
      ...(topology.members.length > 1 ? remainingWarnings(topology) : []),
      ...this.unappliedSettings,
      ...refoundingWarnings(config, topology),
    ];
    for (const warning of warnings) if (!this.#loggedWarnings.includes(warning)) logger.warn(warning);
    this.#loggedWarnings = warnings;
  }

  #openDatabase(): void {
    const { config, clock, random, directory, secretLoader, store } = this.#options;
    const { endpoint, identities, logger, meter, platform, topology, transport } = this.#options;
    const { tuning = {} } = platform;
    const { replication } = this;
    const secrets = secretLoader?.secrets;
    const sealing = secrets && {
      secrets,
      notes: store.cache,
      newKey: config.encryptAtRest ? () => randomTableKey(platform.randomBytes) : undefined,
    };
    this.#tables = new TableCatalog(
      this.systemGroup,
      () => lastRecoveryOf(this.topology.topology),
      sealing,
      () => this.topology.topology.clusterVersion,
    );
    store.cache.admits = (key) => mayBeCached(this.#tables!, key);
    const membersBehind = async (version: number): Promise<string[]> => {
      const applied = await this.progress.membersAt(version);
      return this.topology.topology.members
        .filter(({ nodeId }) => !applied.has(nodeId))
        .map(({ name }) => name);
    };
    this.#database = createDatabase({
      partitions: this.router,
      local: replication,
      tables: this.#tables,
      vectors: this.vectors,
      lastRecovery: () => lastRecoveryOf(this.topology.topology),
      clusterVersion: () => this.topology.topology.clusterVersion,
      isFirstReplica: (partition) => this.#firstReplicaOf(partition) === directory.nodeId,
      capacityPeers: {
        transport,
        keeperOf: (tableId) => this.#firstReplicaOf(replication.current.map.ownerOf(tableId)),
        nodeCount: () => this.topology.topology.members.length,
      },
      expiryLeadMs: () => this.expiryLeadMs,
      clockStepDelayMs: config.clockStepDelayMs,
      keys: { secrets, membersBehind },
      backup: this.#backupDependencies(),
      regions: {
        client: platform.regionClient,
        backlogBytesMax: async () => ((await platform.diskBytes()) * config.globalBacklogPercent) / 100,
        tuning: tuning.global,
      },
      indexes: config.indexes,
      logger,
      meter,
      clock,
      random,
      background: this.background,
      scheduler: this.#options.scheduler,
      newUuid: platform.newUuid,
      sampleWrites: tuning.sampleWrites,
      jobPollMsMax: tuning.jobPollMsMax,
      commandBytesMax: tuning.commandBytesMax,
      commandPauseMs: tuning.commandPauseMs,
      rangeRowsMin: tuning.rangeRowsMin,
      targetBytesMax: tuning.targetBytesMax,
      coordinator: { nodeId: directory.nodeId, startId: directory.startId, bootCount: directory.bootCount },
      isLinked: (nodeId) => transport.isLinked(nodeId),
      account: identities && (() => identities.catalog.account),
      principalOf: identities && ((source) => identities.principalOf(source)),
      config: {
        ...topology.arnScope,
        endpoint,
        acceptKmsKeys: config.acceptKmsKeys,
        anyExportPeriod: config.anyExportPeriod,
        enforceProvisioned: config.enforceProvisioned,
      },
    });
    secretLoader?.protect(this.#database.jobs.keyRotation);
    secretLoader?.protect(this.#database.backup.stores);
    secretLoader?.protect(this.#database.regions.links);
  }

  /** The partitions as the database uses them. */
  get router(): PartitionRouter {
    const { replication, topology: driver } = this;
    return {
      get current() {
        return replication.current;
      },
      anyDepth: replication,
      catchUp: () => driver.untilCutoversActive(),
      cutoverAtMs: (child) => driver.cutoverAtMs(child),
    };
  }

  /** Returns the node that keeps the count of an operation's refused attempts, unless that is this node or cannot be asked. */
  refusalKeeperOf(id: OperationId): NodeId | undefined {
    const keeper = this.#firstReplicaOf(this.replication.current.map.of(tokenOf(Buffer.from(id))));
    return keeper !== undefined && this.#options.transport.isLinked(keeper) ? keeper : undefined;
  }

  #backupDependencies(): BackupDependencies {
    const { config, platform, secretLoader, store, topology, membersWithoutStore } = this.#options;
    return {
      ...platform.openBackup(),
      group: this.systemGroup,
      clusterId: topology.clusterId,
      changeRows: this.#changeRows,
      membersWithout: membersWithoutStore,
      backupBucket: config.backupBucket,
      schedule: { intervalMs: config.backupIntervalMs, retentionMs: config.backupRetentionMs },
      restoreTestIntervalMs: config.restoreTestIntervalMs,
      disk: {
        approximateBytes: (partition, range) => store.approximateBytes(familyOf(store, partition), range),
        backlogBytesMax: async () =>
          Math.floor(((await platform.diskBytes()) * config.backupBacklogPercent) / 100),
      },
      secrets: secretLoader?.secrets,
      randomBytes: platform.randomBytes,
      pageBytes: platform.tuning?.pageBytes,
      tuning: platform.tuning?.archive,
    };
  }

  #createVectors(): VectorCache {
    const { config, clock, logger, platform, store } = this.#options;
    const vectors = new VectorCache({
      budgetBytes: config.vectorMemoryBytes,
      tables: this.#tableLookup,
      clock,
      randomBytes: platform.randomBytes,
      familyOf: (partition) => familyOf(store, partition),
      onUnusable: (err) =>
        logger.error({ err }, "vectorMemory cannot be used, so vector searches will be slow"),
    });
    store.onWritten = (mutations) => vectors.written(mutations);
    return vectors;
  }

  #createReplication(): ReplicationDriver {
    const { config, directory, clock, random, logger, tracer, transport, store, topology, platform, fail } =
      this.#options;
    return new ReplicationDriver({
      diskStalled: () => platform.diskWatch.stalled,
      storeState: () => directory.storeState,
      continueTrace: tracer?.continueTrace,
      self: directory.nodeId,
      startId: directory.startId,
      clusterVersion: () => this.topology.topology.clusterVersion,
      store,
      clock,
      arrivals: this.#options.arrivals,
      random,
      background: this.background,
      scheduler: this.#options.scheduler,
      transport,
      settings: { ...replicationSettingsOf(config), ...platform.tuning?.replication },
      // The dependency is circular: the machine needs the catalog, which needs the system group, which needs
      // replication. Lazy access is safe because replication receives no messages until all three exist.
      machine: createMachine({
        clock,
        tables: this.#tableLookup,
        vectors: this.vectors,
        changeRows: this.#changeRows,
        time: () => this.database.time,
        onItem: (table, itemKey, image) => this.database.jobs.dictionaries.notice(table, itemKey, image),
        finishBytesMax: platform.tuning?.finishBytesMax,
        outboxes: {
          fullness: (itemToken, rowToken) => this.database.jobs.feed.fullness(itemToken, rowToken),
          delivery: (partition, itemKeys) => this.database.jobs.feed.delivery(partition, itemKeys),
          drain: (partition) => this.database.jobs.feed.drain(partition),
        },
        fullNodeOf: (token, level) =>
          this.members.fullAmong(
            votersOf(this.replication.configurationOf(this.replication.current.map.of(token))),
            level,
          ),
        replicaOf: (partition) => this.replication.localPartition(partition),
        expiryLeadMs: () => this.expiryLeadMs,
        config: topology.arnScope,
      }),
      systemMachine: new SystemMachine(),
      configurations: configurationsOf(topology),
      isDiskFull: () => this.members.fullAmong([directory.nodeId]) !== undefined,
      hasRoomForTwin: async (bytes) => (await platform.freeDiskBytes()) >= roomForTwins(bytes),
      neighbors: this.#options.neighbors,
      ring: this.members,
      isLeaving: (nodeId) => this.members.isLeaving(nodeId),
      isInZone: (nodeId) => memberOf(this.topology.topology, nodeId)?.zone === config.zone,
      isFenced: (nodeId) => fencedNodes(this.topology.topology).has(nodeId),
      onFailure: fail,
      onCommandBug: (partition, err) => logger.error({ partition, err }, "unhandled error in command"),
      onSystemApplied: (index, effects) => this.systemGroup.applied(index, effects),
      onCorruption: (found) => {
        if (found.kind === "rowDiffers") logger.error(found, "row differs between replicas");
        else logger.error({ partition: found.partition, err: found.cause }, "replica quarantined");
      },
      onOutbox: (partition, added) => this.#database?.jobs.notice(partition, added),
      onStreamRows: (partition, keys) => this.#database?.streamHeads.notice(partition, keys),
      onEpochMismatch: (peer, partition, epoch) => this.topology.onEpochMismatch(peer, partition, epoch),
    });
  }

  /** Returns the system group's applied index, as last reported by a member. */
  #systemVersionOf(nodeId: NodeId): number {
    const { replication, systemGroup } = this;
    return nodeId === replication.self
      ? systemGroup.version
      : replication.appliedBy(nodeId, SYSTEM_PARTITION);
  }

  /** Returns the partition's first replica, ignoring dead nodes. */
  #firstReplicaOf(partition: PartitionId): NodeId | undefined {
    const { nodeId: self } = this.#options.directory;
    const voters = votersOf(this.replication.configurationOf(partition));
    return voters.find((nodeId) => nodeId === self || !this.members.isDead(nodeId));
  }

  #createTopology(): TopologyDriver {
    const { config, directory, clock, logger, transport, store, topology, onTopology, fail } = this.#options;
    return new TopologyDriver({
      self: directory.nodeId,
      clusterName: config.clusterName,
      clock,
      background: this.background,
      store,
      versions: directory,
      transport,
      replication: this.replication,
      systemGroup: this.systemGroup,
      topology,
      joining: {
        policy: { rebalance: config.joinPolicy, replace: config.replacePolicy },
        isDead: ({ nodeId }) => this.members.isDead(nodeId),
      },
      isDiskFull: (nodeId) => this.members.fullAmong([nodeId]) !== undefined,
      mayBeOutdated: () => isDistrusted(directory.storeState) || directory.storeState.isLossUnrecorded,
      dial: (nodes) => transport.dial(nodes),
      commitBarrier: (partition) =>
        this.replication.write(partition, BARRIER, {
          ...REPEATABLE,
          deadlineMs: clock.monotonicMs() + BARRIER_MS,
        }),
      sendSplitStep: async (partition, step, deadlineMs) => {
        const command = encodeCommand({ kind: "split", ...step });
        return decodeCutoverTime(
          await this.replication.write(partition, command, { ...REPEATABLE, deadlineMs }),
        );
      },
      growStore: this.#options.growStore,
      obstacleToGrowth: this.#options.platform.obstacleToGrowth,
      whileResigned: async (work) => {
        // Unlike a drain, this is not announced, because it is over before gossip could spread it.
        if (!this.#options.isDraining()) await this.replication.resign(HANDOVER_MS);
        await work();
        if (!this.#options.isDraining()) this.replication.resume();
      },
      lineageChanges: (lineageId) => nextLostNumbers(this.systemGroup, lineageId),
      runningAs: (nodeId) => this.members.live(nodeId),
      isNeighbor: (nodeId) => this.#options.neighbors()?.has(nodeId) !== false,
      onChange: (after, before) => {
        onTopology(after, before);
        if (after.clusterVersion > before.clusterVersion)
          logger.info({ clusterVersion: after.clusterVersion }, "cluster version raised");
        this.#logWarnings();
      },
      log: (what, message) => logger.info(what, message),
      fail,
    });
  }
}
