/**
 * A simulated cluster with a changing topology. Every node runs the real topology and replication drivers. New and
 * wiped nodes join over the network, like real ones.
 */
import type { NodeId } from "../../../core/ids.js";
import { pause } from "../../../core/pause.js";
import { nextBetween, nextInteger, SeededRandom, type Random } from "../../../core/random.js";
import { canRun, THIS_BUILD, type Build, type StoredVersion } from "../../../core/version.js";
import type { NodeVersions } from "../../../cluster/topology/upgrade.js";
import type { RunningAs } from "../../../cluster/topology/member-updates.js";
import { Join } from "../../../cluster/topology/join.js";
import { TopologyDriver } from "../../../cluster/topology/topology-driver.js";
import { configurationsOf } from "../../../cluster/topology/topology-applier.js";
import { readStoredTopology, storeTopology } from "../../../cluster/topology/topology-record.js";
import type { Decide } from "../../../cluster/topology/topology-writer.js";
import { TOPOLOGY_TOPIC } from "../../../cluster/topology/topology-message.js";
import { CACHED_KEYS } from "../../../database/records/cached-keys.js";
import { ReplicationDriver } from "../../../replication/replication-driver.js";
import { DEFAULT_REPLICATION_SETTINGS, type ReplicationSettings } from "../../../replication/settings.js";
import { SystemGroupFollower } from "../../../replication/system-group/follower.js";
import { SystemMachine } from "../../../replication/system-group/system-machine.js";
import type { ChangeOutcome } from "../../../cluster/changes/topology-change.js";
import type { Transport } from "../../../replication/transport.js";
import { initialTopology, memberOf, type MemberDescription, type Topology } from "../../../ring/topology.js";
import { CachedStore } from "../../../storage/cache/cached-store.js";
import type { Mutation } from "../../../storage/store.js";
import { cacheBytesOf } from "../../support/cache-budgets.js";
import { backgroundOf } from "../world/background.js";
import { SimulatedClock, Skew } from "../world/clock.js";
import { startIdOf } from "../log/identity.js";
import { SimulatedDisk } from "../world/disk.js";
import { Network } from "../world/network.js";
import { RegisterMachine } from "../log/register-machine.js";
import type { World } from "../world/world.js";

export interface TopologyClusterOptions {
  /** Returns the machine of the node with this name. By default, each node has its own. */
  readonly machineOf?: (name: string) => string;
  readonly initialMembers: number;
  readonly partitionCount: number;
  readonly replicationFactor?: number;
  readonly settings?: Partial<ReplicationSettings>;
  /** See `ClusterOptions`. */
  readonly backgroundPercent?: number | undefined;
  /** Called when a node's process starts. Its disk can be read at that point. */
  readonly onStarted?: (node: TopologyNode) => void;
  readonly onWritten?: (node: TopologyNode, disk: SimulatedDisk, mutations: readonly Mutation[]) => void;
  /** Called when a topology takes effect on a node. */
  readonly onTopology?: (node: TopologyNode, topology: Topology) => void;
}

export interface RunningParts {
  readonly clock: SimulatedClock;
  readonly replication: ReplicationDriver;
  readonly topology: TopologyDriver;
  readonly systemGroup: SystemGroupFollower;
}

const CLUSTER_NAME = "simulated";

export class TopologyNode {
  readonly member: MemberDescription;
  readonly disk: SimulatedDisk;
  /** The node's configured zone, which peers can see while it is running. */
  zone: string;
  /** The build that the node runs from its next start on. */
  build: Build = THIS_BUILD;
  /** What the data directory's identity file says. It survives crashes. */
  version: StoredVersion | undefined;
  readonly #cluster: TopologyCluster;
  readonly #skew: Skew;
  readonly #random: Random;
  #clock: SimulatedClock | undefined;
  #parts: RunningParts | undefined;
  #join: Join | undefined;
  #life = 0;

  constructor(cluster: TopologyCluster, member: MemberDescription) {
    const { world, options } = cluster;
    this.#cluster = cluster;
    this.member = member;
    this.zone = member.zone;
    this.#random = world.stream(member.nodeId);
    this.#skew = new Skew(world, {
      wallOffsetMs: nextBetween(this.#random, -2_000, 2_000),
      rate: nextBetween(this.#random, 0.99, 1.01),
    });
    const { partitionCount } = options;
    const random = world.stream(`${member.nodeId} disk`);
    this.disk = new SimulatedDisk(
      { owner: member.nodeId, partitionCount, syncMs: [0.2, 2], lateness: true },
      random,
      (disk, mutations) => options.onWritten?.(this, disk, mutations),
    );
  }

  get nodeId(): NodeId {
    return this.member.nodeId;
  }

  /** Number of times the process has started. */
  get life(): number {
    return this.#life;
  }

  /** True if the process is running, even if it has not joined yet. */
  get isUp(): boolean {
    return this.#clock !== undefined;
  }

  /** Undefined while the node is down or not a member. */
  get parts(): RunningParts | undefined {
    return this.#parts;
  }

  /** Whether the node's build may open its data directory (S27). */
  get canStart(): boolean {
    return this.version === undefined || canRun(this.build.supported, this.version);
  }

  start(): void {
    if (this.#clock !== undefined || !this.canStart) return;
    const { world, network } = this.#cluster;
    const clock = new SimulatedClock(world, this.#skew);
    this.#clock = clock;
    this.#life++;
    this.#cluster.options.onStarted?.(this);
    const transport = network.attach(this.nodeId, clock, {
      onMessage: (from, message) => {
        if (message.kind !== "control") this.#parts?.replication.onMessage(from, message);
        else if (message.topic === TOPOLOGY_TOPIC) {
          if (this.#parts !== undefined) this.#parts.topology.receive(from, message.bytes);
          else this.#join?.receive(from, message.bytes);
        }
      },
      onLink: (peer, up) => this.#parts?.replication.onLink(peer, up),
      afterMessage: () => undefined,
    });
    this.#begin(clock, transport).catch((error: unknown) => {
      if (!clock.stopped) world.fail(error);
    });
  }

  crash(options: { readonly powerCut: boolean }): void {
    if (this.#clock === undefined) return;
    this.#cluster.world.trace(`${this.nodeId} crashed`);
    this.#clock.stop();
    this.#cluster.network.detach(this.nodeId);
    this.#clock = undefined;
    this.#parts = undefined;
    this.#join = undefined;
    this.disk.crash(options);
  }

  /** Changes the topology through this node, which must be serving. */
  change(decide: Decide): Promise<ChangeOutcome> {
    return this.#parts!.topology.writer.change(decide);
  }

  async #begin(clock: SimulatedClock, transport: Transport): Promise<void> {
    const budgetBytes = cacheBytesOf(this.#cluster.world.seed);
    const store = new CachedStore(this.disk.open(clock), { budgetBytes, layout: CACHED_KEYS });
    const stored = await readStoredTopology(store);
    // A removed node has nothing to serve.
    if (stored !== undefined && memberOf(stored, this.nodeId) === undefined) return;
    if (stored !== undefined) return this.#serve(clock, transport, store, stored);
    const { bootstrapped } = this.#cluster;
    if (bootstrapped.members.some(({ nodeId }) => nodeId === this.nodeId))
      return this.#serve(clock, transport, store, bootstrapped);
    const join = new Join({
      self: { ...this.member, zone: this.zone },
      build: this.build,
      clusterName: CLUSTER_NAME,
      clock,
      transport,
      members: () =>
        this.#cluster.nodes.filter((node) => node.parts !== undefined).map(({ nodeId }) => nodeId),
      obstacle: () => "",
      isOwn: () => true,
      onJoined: (topology) => {
        this.#join = undefined;
        this.#serve(clock, transport, store, topology).catch((error: unknown) =>
          this.#cluster.world.fail(error),
        );
      },
    });
    this.#join = join;
    join.start();
  }

  async #serve(
    clock: SimulatedClock,
    transport: Transport,
    store: CachedStore,
    topology: Topology,
  ): Promise<void> {
    const { world, options } = this.#cluster;
    const fail = (error: unknown): void => {
      if (!clock.stopped) world.fail(error);
    };
    const { clusterVersion } = topology;
    this.version ??= { current: clusterVersion, minimum: clusterVersion, release: this.build.release };
    // The cluster moved on between this node's admission and its first start.
    if (!this.canStart) return this.crash({ powerCut: false });
    await storeTopology(store, topology);
    const background = backgroundOf(clock, options.backgroundPercent);
    const replication: ReplicationDriver = new ReplicationDriver({
      self: this.nodeId,
      startId: startIdOf(this.#life),
      store,
      clock,
      background,
      random: new SeededRandom(nextInteger(this.#random, 2 ** 32)),
      transport,
      settings: { ...DEFAULT_REPLICATION_SETTINGS, ...options.settings },
      machine: new RegisterMachine(),
      systemMachine: new SystemMachine(),
      configurations: configurationsOf(topology),
      onFailure: fail,
      onSystemApplied: (index, effects) => systemGroup.applied(index, effects),
      onEpochMismatch: (peer, partition, epoch) => driver.onEpochMismatch(peer, partition, epoch),
    });
    const systemGroup: SystemGroupFollower = new SystemGroupFollower({
      replication,
      clock,
      peers: () => driver.topology.members.map(({ nodeId }) => nodeId).filter((id) => transport.isLinked(id)),
      fail,
    });
    const driver: TopologyDriver = new TopologyDriver({
      self: this.nodeId,
      clusterName: CLUSTER_NAME,
      clock,
      background,
      store,
      versions: this.#versionsOn(clock),
      transport,
      replication,
      systemGroup,
      topology,
      joining: {
        policy: { rebalance: "automatic", replace: "automatic" },
        isDead: ({ nodeId }) => !transport.isLinked(nodeId) && nodeId !== this.nodeId,
      },
      runningAs: (nodeId) => this.#cluster.runningAs(nodeId),
      onChange: (after) => {
        options.onTopology?.(this, after);
        world.trace(`${this.nodeId} at epoch ${after.epoch}`);
      },
      log: (what, message) => this.#cluster.log(this.nodeId, message, what),
      fail,
    });
    await replication.start();
    if (clock.stopped) return;
    await systemGroup.start();
    this.#parts = { clock, replication, systemGroup, topology: driver };
    options.onTopology?.(this, topology);
    await driver.start();
  }

  #versionsOn(clock: SimulatedClock): NodeVersions {
    const { build } = this;
    const stored = (): StoredVersion => this.version!;
    const write = async (current: number, minimum: number): Promise<void> => {
      // A crash during this time loses the write.
      await pause(clock, nextBetween(this.#random, 1, 20) * this.disk.slowness);
      this.version = {
        current: Math.max(current, stored().current),
        minimum: Math.max(minimum, stored().minimum),
        release: build.release,
      };
    };
    return {
      build,
      get version() {
        return stored();
      },
      recordVersion: (version) => write(version, version),
      raiseMinimum: (version) => write(0, version),
    };
  }
}

export class TopologyCluster {
  readonly world: World;
  readonly network: Network;
  readonly options: TopologyClusterOptions;
  readonly bootstrapped: Topology;
  readonly nodes: TopologyNode[] = [];
  log: (nodeId: NodeId, message: string, what: object) => void = () => undefined;

  constructor(world: World, options: TopologyClusterOptions) {
    this.world = world;
    this.options = options;
    this.network = new Network(world);
    const members = Array.from({ length: options.initialMembers }, (_, i) =>
      this.#describe(`n${i + 1}`, `node-${i + 1}`),
    );
    this.bootstrapped = initialTopology({
      clusterId: "cluster",
      members,
      partitionCount: options.partitionCount,
      replicationFactor: options.replicationFactor ?? 3,
    });
    for (const member of members) this.nodes.push(new TopologyNode(this, member));
  }

  /** Adds a node without starting it. Reusing a name simulates that node returning with an empty disk. */
  add(name: string): TopologyNode {
    const node = new TopologyNode(this, this.#describe(`n${this.nodes.length + 1}`, name));
    this.nodes.push(node);
    return node;
  }

  /** Returns a running node's name and zone, as gossip would report them. */
  runningAs(nodeId: NodeId): ReturnType<RunningAs> {
    const node = this.nodes.find((one) => one.nodeId === nodeId && one.isUp);
    return node && { ...node.member, zone: node.zone };
  }

  get serving(): (TopologyNode & { readonly parts: RunningParts })[] {
    return this.nodes.filter(
      (node): node is TopologyNode & { parts: RunningParts } => node.parts !== undefined,
    );
  }

  /** The newest topology on any serving node. */
  get newest(): Topology {
    const topologies = this.serving.map(({ parts }) => parts.topology.topology);
    return topologies.reduce((a, b) => (b.epoch > a.epoch ? b : a), this.bootstrapped);
  }

  #describe(nodeId: NodeId, name: string): MemberDescription {
    const machine = this.options.machineOf?.(name) ?? name;
    return { nodeId, storeId: `store-${nodeId}`, name, zone: "", machine, weight: 1 };
  }
}
