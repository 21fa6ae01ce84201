/**
 * A node without its ports. It joins gossip; resumes, joins or bootstraps a cluster; opens its store; and runs the
 * cluster's services. A process (`../covey-node.ts`) and the simulator both run this class.
 */
import { LOAD_TOPIC } from "../../cluster/balancing/load-message.js";
import { BOOTSTRAP_TOPIC } from "../../cluster/bootstrap/bootstrap-driver.js";
import { STORE_TOPIC, type StorePeer } from "../../cluster/peer-store-tracker.js";
import { RECOVERY_TOPIC } from "../../cluster/topology/recovery-message.js";
import { TOPOLOGY_TOPIC } from "../../cluster/topology/topology-message.js";
import { readStoredTopology } from "../../cluster/topology/topology-record.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { NodeId } from "../../core/ids.js";
import { pause } from "../../core/async/pause.js";
import { warnIfSlowToStop } from "../../core/async/slow-stop.js";
import { REMOVED_FROM_CLUSTER, StartError, type StartProblem } from "../../core/start-error.js";
import { reached } from "../../core/reached.js";
import { CAPACITY_TOPIC } from "../../database/capacity/grant-exchange.js";
import { PIPELINE_OPERATIONS } from "../../database/operations/index.js";
import type { GossipDriver } from "../../gossip/gossip-driver.js";
import type { IdentityConflictEvent, MemberEvent, StoreFencedEvent } from "../../gossip/swim/gossip-event.js";
import { isLive, type Member } from "../../gossip/wire/member.js";
import { FailedAssertion } from "../../replication/consensus/assertion.js";
import type { PeerMessage } from "../../replication/messages.js";
import { Arrivals } from "../../core/connections/arrivals.js";
import { GROUP_NOT_REACHED } from "../../replication/system-group/freshness.js";
import { hasHandedOver, memberOf, type Topology } from "../../ring/topology.js";
import type { CachedStore } from "../../storage/cache/cached-store.js";
import type { NodeIdentity } from "../../storage/directory/node-identity.js";
import { isDiskFailure, StorageError, StoreFailedError } from "../../storage/errors.js";
import type { NodeConfig } from "../config/settings.js";
import type { Ports } from "../listener.js";
import type { Logger } from "../logging.js";
import { CLIENTS_TOPIC, ClusterServices, type ClusterServicesOptions } from "./cluster-services.js";
import { ControlMessages, type ControlReceiver } from "./control-messages.js";
import { DECOMMISSIONED, Drain, DRAINING } from "./drain.js";
import { EpochGossip } from "./epoch-gossip.js";
import { GatedDatabase } from "./gated-database.js";
import { Membership } from "./membership.js";
import { createGossip } from "./node-gossip.js";
import { NodeStore } from "./node-store.js";
import { PeerLinks, storePeersOf } from "./peer-links.js";
import type { PeerNetwork, RuntimeContext } from "./platform.js";
import { REFUSALS_TOPIC, RefusedAttempts } from "../refused-attempts.js";
import { neighborsOf, type Neighbors } from "../../ring/neighbors.js";
import { PROGRESS_TOPIC } from "./member-progress.js";
import { OnDemandLinks } from "./on-demand-links.js";

/**
 * How long a restarted member waits for its seeds to reply before it starts serving. A seed may report that the member
 * was removed while it was down.
 */
const SEEDS_MS = 3_000;

const RECORD_RETRY_MS = 250;
const REFRESH_RETRY_MS = 100;

/** A name conflict expires if it is not reported again within this time. */
const NAME_TAKEN_MS = 60_000;

/** How the runtime reaches the parts that serve and watch it. */
export interface RuntimeHooks extends Pick<ClusterServicesOptions, "meter" | "membersWithoutStore"> {
  /** The receivers of control messages that the runtime does not handle itself, by topic. */
  readonly receivers: Readonly<Record<string, ControlReceiver>>;
  /** Starts gossip, and resolves when its sockets are bound. */
  readonly startGossip: (gossip: GossipDriver) => Promise<void>;
  /** Called when the services have started, before they get messages or requests. Resolves to a cleanup. */
  readonly onServices: (services: ClusterServices) => Promise<() => void>;
  /** Called when a member or the topology has changed. */
  readonly onChange: () => void;
  /** Stops accepting requests. Resolves when those in flight have finished, or `shouldAbandon` returns true. */
  readonly finishRequests: (shouldAbandon: () => boolean) => Promise<void>;
  /** Called after a failed sync or a broken invariant (R15). The process must exit without calling `stop`. */
  readonly onFatal: (error: unknown) => void;
}

export class NodeRuntime<T extends PeerNetwork = PeerNetwork> {
  /** Resolves when the node cannot continue, for example because it was removed. The caller must then stop it. */
  readonly refused: Promise<StartError>;
  readonly database = new GatedDatabase(new Set(PIPELINE_OPERATIONS.map(({ name }) => name)), () =>
    this.waitingFor(),
  );
  readonly nodeStore: NodeStore;
  /** The underlying network, which knows only open links. Use `transport` to send. */
  readonly network: T;
  readonly transport: OnDemandLinks;
  readonly drain: Drain;
  readonly refusedAttempts: RefusedAttempts;
  readonly arrivals: Arrivals;
  #refuse: (why: StartError) => void = () => undefined;
  readonly #context: RuntimeContext<T>;
  readonly #hooks: RuntimeHooks;
  readonly #config: NodeConfig;
  readonly #logger: Logger;
  readonly #directory: NodeIdentity;
  readonly #clock: Clock;
  readonly #membership: Membership;
  readonly #links: PeerLinks;
  readonly #control: ControlMessages;
  readonly #epochs: EpochGossip;
  #gossip: GossipDriver | undefined;
  #store: CachedStore | undefined;
  /** The newest topology that this node knows. */
  #topology: Topology | undefined;
  /** Node ids of the members of `#topology`. */
  #memberIds: ReadonlySet<NodeId> = new Set();
  /** Undefined in a full mesh. */
  #neighbors: Neighbors | undefined;
  /** Set once the replicas are loaded. */
  #services: ClusterServices | undefined;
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

  constructor(context: RuntimeContext<T>, hooks: RuntimeHooks) {
    const { config, directory, clock, logger, platform } = context;
    this.refused = new Promise((resolve) => (this.#refuse = resolve));
    this.#context = context;
    this.#hooks = hooks;
    this.#config = config;
    this.#logger = logger;
    this.#directory = directory;
    this.#clock = clock;
    this.arrivals = new Arrivals(clock, config);
    this.network = platform.createTransport({
      self: directory,
      versions: () => ({
        ...directory.build.supported,
        ...(directory.version && { min: directory.version.current }),
      }),
      isOutdated: (start) => this.nodeStore.memory?.isOutdated(start) ?? false,
      listener: {
        onMessage: (from, message) => this.#onMessage(from, message),
        onLink: (peer, up) => this.#onLink(peer, up),
      },
    });
    this.transport = new OnDemandLinks({
      clock,
      network: this.network,
      idleMs: platform.tuning?.linkIdleMs,
      onFailed: (peer) => this.#services?.replication.onLink(peer, false),
    });
    this.nodeStore = new NodeStore({
      ...context,
      notifyPeer: ({ nodeId }) => {
        // A voter could not ask every member every second. Its regular polls still find a copy that is older than a few seconds.
        if (this.#neighbors?.replicas.has(nodeId) !== false)
          this.transport.send(nodeId, { kind: "control", topic: STORE_TOPIC, bytes: new Uint8Array() });
      },
      onFailure: (cause) => this.fail(cause instanceof StorageError ? cause : new StoreFailedError(cause)),
    });
    this.drain = new Drain(clock, () => this.#services);
    this.refusedAttempts = new RefusedAttempts({
      clock,
      transport: this.transport,
      keeperOf: (id) => this.#services?.refusalKeeperOf(id),
    });
    this.#membership = new Membership({
      ...context,
      transport: this.transport,
      members: () => this.members(),
      onEnter: (topology) => this.#enter(topology),
      fail: (error) => this.fail(error),
    });
    this.#links = new PeerLinks({
      self: directory.nodeId,
      clock,
      transport: this.network,
      onDemand: this.transport,
      neighbors: () => this.#neighbors,
      members: () => this.members(),
      topology: () => this.#topology,
      fence: (stores) => this.#gossip!.setFencedStores(stores),
    });
    this.#epochs = new EpochGossip({
      clock,
      send: (epoch) => this.#gossip!.updateSelf({ status: { epoch } }),
      leavesItToVoters: () => this.#services?.members.reliesOnVoters() === true,
      isAnnounced: (epoch) => this.members().some((one) => isLive(one) && one.status.epoch >= epoch),
    });
    this.#control = new ControlMessages(
      { clock, logger, isMember: (nodeId) => this.#memberIds.has(nodeId) },
      {
        ...hooks.receivers,
        [BOOTSTRAP_TOPIC]: (from, bytes) => this.#membership.onBootstrapMessage(from, bytes),
        [STORE_TOPIC]: (from) => this.nodeStore.memory?.markChanged(from),
        [CAPACITY_TOPIC]: (from, bytes) => {
          if (this.#memberIds.has(from)) this.#services?.database.grants.receive(from, bytes);
        },
        [REFUSALS_TOPIC]: (from, bytes) => {
          if (this.#memberIds.has(from)) this.refusedAttempts.receive(from, bytes);
        },
        [CLIENTS_TOPIC]: (from) => {
          if (this.#memberIds.has(from)) this.#services?.clientsAt(from);
        },
        [PROGRESS_TOPIC]: (from, bytes) => {
          if (this.#memberIds.has(from)) this.#services?.progress.receive(from, bytes);
        },
        [LOAD_TOPIC]: (from, bytes) => {
          if (this.#memberIds.has(from)) this.#services?.balancer.receive(from, bytes);
        },
        [RECOVERY_TOPIC]: (from, bytes) => this.#services?.recovery.receive(from, bytes),
        [TOPOLOGY_TOPIC]: (from, bytes) => {
          if (this.#services !== undefined) this.#services.topology.receive(from, bytes);
          else this.#membership.onTopologyMessage(from, bytes);
        },
      },
    );
  }

  /** The newest topology that this node knows. Undefined until it belongs to a cluster. */
  get topology(): Topology | undefined {
    return this.#topology;
  }

  /** Undefined until the node belongs to a cluster and has loaded its replicas. */
  get services(): ClusterServices | undefined {
    return this.#services;
  }

  /** Resolves when gossip runs. The node then looks for its cluster in the background. `ports` are announced to peers. */
  async start(ports: Ports): Promise<void> {
    if (this.#directory.isRetired) {
      this.#endedBecause = DECOMMISSIONED;
      this.#logger.warn(
        `${DECOMMISSIONED}; to join again, start with an empty data directory, but keep any cluster-secret in it`,
      );
      return;
    }
    const { cluster, raisedFrom, version } = this.#directory;
    if (raisedFrom !== undefined)
      this.#logger.warn(
        { from: raisedFrom, clusterVersion: version!.current },
        "cluster version of the data directory raised: start this release on all other nodes too",
      );
    // Open the store before starting gossip, because opening it may raise the boot count.
    if (cluster !== undefined) await this.#openStore();
    const stored = this.#store && (await readStoredTopology(this.#store));
    // Gossip finds all members before this node has entered its cluster again. It must not dial them all.
    if (stored !== undefined) this.#setNeighbors(stored);
    this.#cleanups.push(async () => this.transport.stop());
    await this.#startGossip(ports);
    await this.#startMembership(stored);
  }

  /** Hands over leadership and finishes requests in flight before stopping replication, the store and gossip. */
  async stop(): Promise<void> {
    this.#stopping = true;
    this.#ready = false;
    await warnIfSlowToStop(this.#context, "startup", this.#serving);
    await warnIfSlowToStop(this.#context, "leadership handover", this.drain.stop());
    await warnIfSlowToStop(this.#context, "client requests", this.#finishRequests());
    for (const end of this.#cleanups.reverse()) await end();
    this.arrivals.stop();
  }

  /** Resolves when requests in flight have finished, or cannot finish because all other members are unreachable. */
  #finishRequests(): Promise<void> {
    const hasOthers = (this.#topology?.members.length ?? 1) > 1;
    return this.#hooks.finishRequests(() => hasOthers && !this.network.links().some(({ up }) => up));
  }

  /** All nodes that gossip knows. */
  members(): readonly Member[] {
    return this.#gossip?.members() ?? [];
  }

  /** The reason why the node is not ready, or "" if it is. */
  waitingFor(): string {
    if (this.#services?.topology.notReadyReason) return this.#services.topology.notReadyReason;
    if (this.#ready) {
      const notReadyReason =
        this.#context.platform.diskWatch.notReadyReason || this.#links.explain(this.nodeStore.notReadyReason);
      if (notReadyReason !== "") return notReadyReason;
      if (this.drain.isDraining) return DRAINING;
      if (!this.database.isOpen) return this.#links.explain(GROUP_NOT_REACHED);
      return this.#services!.startupNotReadyReason;
    }
    if (this.#stopping) return "the node is stopping";
    if (this.#endedBecause !== "") return this.#endedBecause;
    if (this.#askingSeeds) return "waiting for the seeds to reply";
    if (this.#services !== undefined)
      return "recording the accepted loss, which takes some seconds and needs a majority of the system group; with an empty store, one of these nodes must have data, or all voters must be up";
    if (this.#topology !== undefined) return "reading the store";
    // Report a recent name conflict only while this node is alone. Once gossip has found peers, the conflict is
    // resolved.
    const isAlone = this.members().length <= 1;
    const taken = this.#nameTaken;
    if (isAlone && taken !== undefined && this.#clock.monotonicMs() - taken.atMs < NAME_TAKEN_MS)
      return taken.what;
    return this.#links.explain(this.#membership.waitingFor ?? "opening the store");
  }

  // Startup: joining gossip and entering the cluster.

  async #startGossip(ports: Ports): Promise<void> {
    const gossip = createGossip({
      ...this.#context,
      ports,
      onMember: (event) => this.#onMember(event),
      onFenced: (event) => this.#onFenced(event),
      onNameTaken: ({ name, nodeId, address: { host, port } }) => {
        const what = `the name ${name} belongs to node ${nodeId} at ${host}:${port}, which is alive: choose another name`;
        this.#nameTaken = { what, atMs: this.#clock.monotonicMs() };
      },
      onCopied: (event) => this.#onCopied(event),
    });
    await this.#hooks.startGossip(gossip);
    this.#gossip = gossip;
    this.#cleanups.push(async () => {
      await gossip.leave();
      await warnIfSlowToStop(this.#context, "gossip", gossip.stop());
    });
  }

  #onMember({ kind, member }: MemberEvent): void {
    if (this.#gossip === undefined) return;
    this.#links.refreshSoon();
    if (this.transport.isLinked(member.nodeId))
      this.#services?.topology.onPeerEpoch(member.nodeId, member.status.epoch);
    this.#hooks.onChange();
    if (kind === "joined" || kind === "returned") this.network.peerAlive(member.nodeId);
  }

  /**
   * Handles a report that this node's store is fenced (R16). Gossip also includes non-members, so only reports from
   * seeds and members are trusted.
   */
  #onFenced({ name, nodeId, bySeed }: StoreFencedEvent): void {
    if (!bySeed && !this.#memberIds.has(nodeId)) return;
    reached("a node learns from gossip that its store is fenced");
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
    reached("a node learns from gossip that its directory is an older copy");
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
   * directory is emptied at the next start, and the node stays idle.
   */
  #retire(): void {
    this.#ready = false;
    this.#endedBecause = DECOMMISSIONED;
    this.#logger.info(this.#endedBecause);
    Promise.all([this.#directory.retire(), this.#finishRequests()]).catch((error: unknown) =>
      this.fail(error),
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
  async #startMembership(stored: Topology | undefined): Promise<void> {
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
      else this.fail(error);
    });
  }

  #enter(topology: Topology): void {
    if (this.#serving !== undefined || this.#stopping) return;
    this.#serving = this.#serve(topology).catch((error: unknown) => this.fail(error));
  }

  #setTopology(topology: Topology): void {
    this.#topology = topology;
    this.#memberIds = new Set(topology.members.map(({ nodeId }) => nodeId));
    this.#setNeighbors(topology);
  }

  #setNeighbors(topology: Topology): void {
    const { tuning } = this.#context.platform;
    this.#neighbors = neighborsOf(topology, this.#directory.nodeId, tuning?.meshNodesMax);
  }

  async #openStore(): Promise<CachedStore> {
    const store = await this.nodeStore.open();
    this.#cleanups.push(async () => {
      await warnIfSlowToStop(this.#context, "store queries", this.nodeStore.stop());
      await warnIfSlowToStop(this.#context, "store", store.close());
    });
    return (this.#store = store);
  }

  /** Opens this node's replicas and starts serving. Called once the node belongs to a cluster. */
  async #serve(topology: Topology): Promise<void> {
    const { clusterId, clusterVersion, partitionCount } = topology;
    this.#setTopology(topology);
    if (memberOf(topology, this.#directory.nodeId) === undefined)
      return this.#end("store-fenced", `${REMOVED_FROM_CLUSTER} ${clusterId} at epoch ${topology.epoch}`);
    await this.#directory.joinCluster(topology);
    this.#logger.info(
      { clusterId, clusterVersion, members: topology.members.length, partitionCount },
      "cluster topology loaded",
    );
    this.#gossip!.setClusterId(clusterId);
    this.#links.refresh();
    await this.#directory.recordFamilies(partitionCount);
    const store = this.#store ?? (await this.#openStore());
    await this.nodeStore.grow(partitionCount);
    // Check the store against the peers again, because gossip may have found members or addresses that were not saved
    // on disk.
    await this.nodeStore.consult(this.#storePeers());
    const services = new ClusterServices({
      ...this.#context,
      arrivals: this.arrivals,
      transport: this.transport,
      gossip: this.#gossip!,
      neighbors: () => this.#neighbors?.all,
      store,
      topology,
      growStore: (count) => this.nodeStore.grow(count),
      isDraining: () => this.drain.isDraining || this.#stopping,
      meter: this.#hooks.meter,
      endpoint: this.#gossip!.self.httpAddress,
      membersWithoutStore: this.#hooks.membersWithoutStore,
      onTopology: (newer, before) => this.#onTopology(newer, before),
      fail: (error) => this.fail(error),
    });
    this.#cleanups.push(() => services.stop());
    await services.start();
    const stopWatching = await this.#hooks.onServices(services);
    this.#cleanups.push(
      async () => stopWatching(),
      async () => this.#epochs.stop(),
    );
    this.#services = services;
    this.#gossip!.updateSelf({ status: { formatted: true, epoch: services.topology.topology.epoch } });
    // Setting the cluster id enables peer links. Do it only after the services have started, because peers send their
    // initial messages only once.
    this.network.setClusterId(clusterId);
    this.nodeStore.watch(services.replication, () => this.#storePeers());
    if (this.#directory.storeState.isLossUnrecorded)
      this.#recordLoss(services).catch((error: unknown) => this.fail(error));
    else this.#startDatabase(services);
  }

  /** Until the loss is recorded, a new table could get the id of a lost one, and a job could delete backups (R42). */
  async #recordLoss(services: ClusterServices): Promise<void> {
    while (this.#directory.storeState.isLossUnrecorded && !this.#isOver()) {
      try {
        await services.recordLoss();
        if (!this.#isOver()) await this.#directory.noteStore("lossRecorded");
      } catch (error) {
        if (!(error instanceof CoveyError)) throw error;
        await pause(this.#clock, RECORD_RETRY_MS);
      }
    }
    if (!this.#isOver()) this.#startDatabase(services);
  }

  #startDatabase(services: ClusterServices): void {
    services.database.start();
    this.#ready = true;
    this.#logger.info("waiting for the system group");
    this.#openDatabase(services).catch((error: unknown) => this.fail(error));
  }

  /** A node that was removed while it was down may be unable to hear so. Only a member can read the system group (F9). */
  async #openDatabase(services: ClusterServices): Promise<void> {
    while (!this.#isOver() && !(await hasRefreshed(services))) await pause(this.#clock, REFRESH_RETRY_MS);
    if (this.#isOver()) return;
    this.database.open(services.database);
    this.#logger.info("ready");
  }

  #isOver(): boolean {
    return this.#stopping || this.#endedBecause !== "";
  }

  // Normal operation as a cluster member.

  /**
   * In a large cluster, a store is remembered by its node's neighbors (S19). Other nodes may remember it from an earlier time, so they
   * are asked too if their link does not open, and after an accepted loss.
   */
  #storePeers(): StorePeer[] {
    const neighbors = this.#directory.storeState.isLossUnrecorded ? undefined : this.#neighbors?.all;
    const mayRefuse = (node: Member): boolean =>
      this.#services !== undefined &&
      isLive(node) &&
      node.status.formatted &&
      !this.transport.isLinked(node.nodeId);
    const isAsked = (node: Member): boolean =>
      neighbors?.has(node.nodeId) !== false || !this.#memberIds.has(node.nodeId) || mayRefuse(node);
    return storePeersOf(this.#directory.nodeId, this.members().filter(isAsked), this.#topology!);
  }

  #onTopology(topology: Topology, before: Topology): void {
    this.#setTopology(topology);
    this.#hooks.onChange();
    this.#epochs.announce(topology.epoch);
    const { nodeId } = this.#directory;
    if (this.#config.whenRemoved === "wait" && hasHandedOver(nodeId, before, topology)) this.#retire();
    else if (memberOf(topology, nodeId) === undefined)
      this.#end("removed", `${REMOVED_FROM_CLUSTER} ${topology.clusterId} at epoch ${topology.epoch}`);
    this.#links.dismiss(before.members.filter(({ nodeId }) => memberOf(topology, nodeId) === undefined));
  }

  #onMessage(from: NodeId, message: PeerMessage): void {
    this.transport.heard(from);
    if (message.kind === "control") this.#control.receive(from, message);
    else if (this.#memberIds.has(from)) this.#services?.replication.onMessage(from, message);
    // Drop replication messages from non-members. The sender may have joined in a topology that we have not seen yet.
    else this.#fetchTopologyIfNewer(from);
  }

  #fetchTopologyIfNewer(peer: NodeId): void {
    const member = this.#gossip?.member(peer);
    if (member !== undefined) this.#services?.topology.onPeerEpoch(peer, member.status.epoch);
  }

  #onLink(peer: NodeId, up: boolean): void {
    this.transport.onLink(peer, up);
    const member = this.#gossip?.member(peer);
    if (up) this.#fetchTopologyIfNewer(peer);
    this.#logger.info({ peer, peerName: member?.name }, up ? "peer connected" : "peer disconnected");
    this.#services?.replication.onLink(peer, up);
    this.nodeStore.memory?.markChanged(peer);
    if (!up) this.#links.linkEnded(peer);
  }

  /** Ends the process after a fatal error (R15). Acknowledged writes are already on disk, here or on other nodes. */
  fail(error: unknown): void {
    if (this.#stopping && !(error instanceof FailedAssertion)) {
      this.#logger.error({ err: error }, "unhandled error during shutdown");
      return;
    }
    const isDisk = !(error instanceof StorageError) && isDiskFailure(error);
    this.#hooks.onFatal(isDisk ? new StoreFailedError(error) : error);
  }
}

async function hasRefreshed({ systemGroup }: ClusterServices): Promise<boolean> {
  try {
    await systemGroup.refresh();
    return true;
  } catch (error) {
    if (!(error instanceof CoveyError)) throw error;
    return false;
  }
}
