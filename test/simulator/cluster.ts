/** A cluster of whole simulated nodes. They find each other by gossip, and bootstrap or join as real ones do. */
import { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { SYSTEM_PARTITION } from "../../core/ids.js";
import { nextInteger, type Random } from "../../core/random.js";
import { RecordKind } from "../../core/record-kind.js";
import type { StartError } from "../../core/start-error.js";
import { THIS_BUILD, type Build } from "../../core/version.js";
import { settings, withDerivedSettings, type NodeConfig } from "../../node/config/settings.js";
import type { ClusterServices } from "../../node/runtime/cluster-services.js";
import type { Tuning } from "../../node/runtime/platform.js";
import { LOG_END, LOG_START, OPERATIONS_END, PROMISE_KEY } from "../../replication/log/records.js";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import type { PartitionRequests } from "../../replication/partitions.js";
import { memberOf, type Topology } from "../../ring/topology.js";
import { InvariantViolation } from "../checkers/violation.js";
import { NO_REGIONS } from "../support/backup-dependencies.js";
import { cacheBytesOf } from "../support/cache-budgets.js";
import { seededBytes } from "../support/seeded-keys.js";
import { SimulatedNode, type ApiResponse, type Attempt, type NodeEnvironment, type Outcome } from "./node.js";
import type { ProcessOptions } from "./process.js";
import { ProcessGroup } from "./process-group.js";
import type { SimulatedClock } from "./world/clock.js";
import type { FlipPlace } from "./world/flipped-bits.js";
import { SimulatedGossipNetwork } from "./world/gossip-network.js";
import { SimulatedObjectStore } from "./world/object-store.js";
import { World } from "./world/world.js";

const DEFAULTS = settings.parse({
  dataDirectory: "simulated",
  tls: false,
  auth: "none",
  enforceProvisioned: true,
});
const FORMED_MS = 20_000;
const RETRY_MS = 50;

/** The database's checksums detect flips in all data that replication does not checksum itself. */
const FLIP_PLACES: readonly FlipPlace[] = [
  { gte: Uint8Array.of(RecordKind.item), lt: LOG_START, kind: "noticed" },
  { gte: LOG_END, lt: OPERATIONS_END, kind: "noticed" },
  { gte: LOG_START, lt: LOG_END, kind: "silent" },
  { gte: PROMISE_KEY, lt: Uint8Array.of(...PROMISE_KEY, 0), kind: "silent" },
];

export interface ClusterOptions extends ProcessOptions {
  /** The number of nodes that form the cluster. */
  readonly nodeCount: number;
  /** Only this many of the first nodes are seeds. By default, all are. */
  readonly seedCount?: number;
  /** Defaults to 3. */
  readonly replicationFactor?: number;
  /** The nodes are dealt to this many machines in turn. By default, each has its own. */
  readonly machineCount?: number;
  /** Defaults to that of a real node. */
  readonly clockStepDelayMs?: number;
  /** The nodes' names are this and a number. Defaults to "n". */
  readonly prefix?: string;
  /** Defaults to that of a real node. */
  readonly region?: string;
  /** By default, the cluster has a store of its own. */
  readonly objects?: SimulatedObjectStore;
  /** Receives the nodes' log. */
  readonly log?: ((line: string) => void) | undefined;
}

/** Wraps the way from one node's database to the partitions, to inject faults. */
export type Disturbance = (partitions: PartitionRequests, clock: SimulatedClock) => PartitionRequests;

export class SimulatedCluster extends ProcessGroup<SimulatedNode, ClusterOptions> implements NodeEnvironment {
  readonly gossipNetwork: SimulatedGossipNetwork;
  readonly objects: SimulatedObjectStore;
  /** Set if the seed is even. All clusters of a world have the same. */
  readonly secret: ClusterSecret | undefined;
  diskBytes = 2 ** 40;
  regionClient: NodeEnvironment["regionClient"] = () => NO_REGIONS.client;
  /** The build of the nodes that `add` adds. */
  build: Build = THIS_BUILD;
  /** Each is called at every start of a node, and their results are merged. */
  readonly tunings: ((node: SimulatedNode) => Tuning)[] = [];
  /** These apply to the nodes that start from now on. */
  readonly disturbances = new Set<Disturbance>();
  readonly onServices: ((node: SimulatedNode, services: ClusterServices) => void)[] = [];
  /** Called when a topology takes effect on a node. */
  readonly onTopology = new Set<(node: SimulatedNode, topology: Topology) => void>();
  #newest: Topology | undefined;
  /** For each node whose catalog is late, the time until which it is. */
  readonly #lateUntilMs = new WeakMap<ClusterServices, number>();

  constructor(world: World, options: ClusterOptions) {
    super(world, options);
    this.gossipNetwork = new SimulatedGossipNetwork(world, this.network);
    this.objects = options.objects ?? new SimulatedObjectStore(world);
    this.secret =
      world.seed % 2 === 0 ? new ClusterSecret(seededBytes(world.stream("secret"))(32)) : undefined;
    for (let i = 0; i < options.nodeCount; i++) this.add();
  }

  /** The newest topology that any node has had. The cluster must have formed. */
  get newest(): Topology {
    return this.#newest!;
  }

  override get partitionCount(): number {
    return this.#newest?.partitionCount ?? this.options.partitionCount;
  }

  /** The nodes that are not gone for good. */
  get present(): SimulatedNode[] {
    return this.nodes.filter(({ isGone }) => !isGone);
  }

  /** True if nothing moves or splits, and every node is a ready member with the newest topology. */
  get isSettled(): boolean {
    const { epoch, members, partitions, split } = this.newest;
    const { present } = this;
    return (
      split === undefined &&
      partitions.every(({ phase, target }) => phase === "stable" && target === undefined) &&
      members.every(({ state }) => state !== "leaving") &&
      present.length === members.length &&
      present.every((node) => node.isUp && node.topology.epoch === epoch && this.isMember(node)) &&
      present.every(({ identity }) => !identity!.storeState.isLossUnrecorded) &&
      present.every(({ driver }) => [...driver.replicas()].every(isSwept))
    );
  }

  isMember({ nodeId }: SimulatedNode): boolean {
    return memberOf(this.newest, nodeId) !== undefined;
  }

  /** Adds a node without starting it. */
  add(): SimulatedNode {
    const node = new SimulatedNode(
      this,
      `${this.options.prefix ?? "n"}${this.nodes.length + 1}`,
      this.newSkew(),
    );
    node.build = this.build;
    this.nodes.push(node);
    return node;
  }

  /** Starts the nodes, and runs the world until they have formed a cluster and are ready. */
  async start(): Promise<void> {
    for (const node of this.nodes) void node.start();
    const isReady = (): boolean => this.nodes.every(({ waitingFor }) => waitingFor === "");
    await this.world.within(2 * FORMED_MS, this.until("the cluster forms", isReady, FORMED_MS));
  }

  /** Polls until `isDone`. Rejects with InvariantViolation if that takes more than `limitMs`. */
  async until(what: string, isDone: () => boolean, limitMs = 180_000): Promise<void> {
    if (!(await this.world.poll(limitMs, isDone)))
      throw new InvariantViolation("I14", `no end to waiting until ${what}\n${this.describe()}`);
  }

  /** Sends a request to a random node, as `SimulatedNode.send` does. */
  async send<Response = ApiResponse>(
    random: Random,
    ...request: [string, object, Attempt?]
  ): Promise<Outcome<Response>> {
    return (await this.anyNode(random)?.send<Response>(...request)) ?? { end: "unknown" };
  }

  /** Repeats a request until it succeeds, and resolves to the response. Resolves to undefined after one of `doneCodes`. */
  async insist<Response = ApiResponse>(operation: string, input: object, ...doneCodes: string[]) {
    const deadlineMs = this.world.nowMs + 180_000;
    for (;;) {
      const { response, error } = await this.send<Response>(this.world.random, operation, input);
      if (response !== undefined || doneCodes.includes(error?.code ?? "")) return response!;
      if (this.world.nowMs > deadlineMs)
        throw new InvariantViolation(
          "I14",
          `${operation} never succeeds: ${error?.message}\n${this.describe()}`,
        );
      await this.world.sleep(RETRY_MS);
    }
  }

  /** Creates a table from a CreateTable request, and resolves when every node that is up knows it. */
  async createTable(request: object): Promise<void> {
    const { TableName } = request as { TableName: string };
    await this.insist("CreateTable", request, "ResourceInUseException");
    await this.until(`all nodes know ${TableName}`, () =>
      this.nodesUp.every(({ tables }) => tables.byName(TableName) !== undefined),
    );
  }

  /** Hides changes of the system group from a node that is up, for `lateMs`. */
  learnsLate({ services }: SimulatedNode, lateMs: number): void {
    this.#lateUntilMs.set(services, this.world.nowMs + lateMs);
  }

  /** Asks the partition's leader, if there is one, to hand over to `to`. Returns that leader. */
  handOver(partition: number, to: SimulatedNode): SimulatedNode | undefined {
    const leader = this.leaderOf(partition);
    leader?.driver.replicaOf(partition)!.handOver(to.nodeId);
    return leader;
  }

  /** Returns a random replica of the partition, if one is up. */
  anyReplica(random: Random, partition: number): SimulatedNode | undefined {
    const { replicas } = this.partitions[partition]!;
    return replicas[nextInteger(random, Math.max(1, replicas.length))]?.node;
  }

  /** Describes every node and the topology, for a failure's message. */
  describe(): string {
    const lines = this.present.map((node) => {
      if (!node.isUp) return `${node.nodeId} waits for: ${node.waitingFor}`;
      const replicas = Array.from(node.driver.replicas(), ({ partition, consensus, visibleIndex }) => {
        const flags = `${consensus.canVote ? "" : "(no vote) "}${consensus.isLeading ? "*" : ""}`;
        return `${partition}@${consensus.configuration.epoch} ${flags}${consensus.lastIndex}/${consensus.commitIndex}/${visibleIndex}`;
      });
      const { moves, splits } = node.services.topology;
      const waiting = `${JSON.stringify(moves.waiting)}, a split for "${splits.waitingFor}"`;
      return `${node.nodeId} at epoch ${node.topology.epoch}: ${replicas.join(", ")}; moves wait for ${waiting}`;
    });
    return [...lines, JSON.stringify(this.#newest)].join("\n");
  }

  replicaCountOf(partition: number): number {
    return this.newest.partitions[partition]!.replicas.length;
  }

  flipPlaces(): readonly FlipPlace[] {
    return FLIP_PLACES;
  }

  configOf(node: SimulatedNode): NodeConfig {
    const {
      nodeCount,
      partitionCount,
      replicationFactor,
      machineCount = Infinity,
      ...options
    } = this.options;
    const { name, host, zone } = node;
    const number = this.nodes.indexOf(node);
    // A node that formed a cluster alone must not do so again once others have joined.
    const mayForm = number < nodeCount && (nodeCount > 1 || this.nodes.length === 1);
    const given = {
      ...{ ...DEFAULTS, name, host, zone, replicationFactor, partitions: partitionCount },
      machine: `machine-${number % machineCount}`,
      seeds: this.present.slice(0, options.seedCount).map((seed) => `${seed.host}:${DEFAULTS.gossipPort}`),
      ...(options.region !== undefined && { region: options.region }),
      expect: mayForm ? nodeCount : 0,
      requestTimeoutMs: node.settings.requestTimeoutMs,
      cacheBytes: options.cacheBytes ?? cacheBytesOf(this.world.seed),
      // The smaller size holds only two groups of vectors.
      vectorMemoryBytes: ((this.world.seed + number) % 4 === 0 ? 150 : 4_096) * 1_024,
      clockStepDelayMs: options.clockStepDelayMs ?? DEFAULTS.clockStepDelayMs,
      backgroundPercent: options.backgroundPercent ?? 100,
    };
    return withDerivedSettings(given, name);
  }

  tuningOf(node: SimulatedNode): Tuning {
    return Object.assign({ replication: node.settings }, ...this.tunings.map((of) => of(node))) as Tuning;
  }

  servicesStarted(node: SimulatedNode, services: ClusterServices): void {
    this.#disturb(node.clock, services);
    this.#delayCatalog(node.clock, services);
    for (const listener of this.onServices) listener(node, services);
  }

  topologyChanged(node: SimulatedNode, topology: Topology): void {
    if (topology.epoch > (this.#newest?.epoch ?? 0)) this.#newest = topology;
    this.world.trace(`${node.nodeId} at epoch ${topology.epoch}`);
    for (const listener of this.onTopology) listener(node, topology);
  }

  /** Does what the node's last words tell the operator to do. */
  refused(node: SimulatedNode, { problem }: StartError): void {
    if (problem !== "directory-copied") {
      const isReplaced = this.newest.members.some(
        ({ name, nodeId }) => name === node.name && nodeId !== node.nodeId,
      );
      if (!isReplaced) node.isGone = true;
      else if (!node.isRunning) node.replaceDirectory();
    }
    this.options.observer?.stopped(node);
  }

  log(line: string): void {
    this.options.log?.(`${this.world.nowMs.toFixed(0)} ms: ${line}`);
  }

  /** Puts the disturbances between the database and the data partitions. */
  #disturb(clock: SimulatedClock, { replication }: ClusterServices): void {
    const [read, write] = [replication.read.bind(replication), replication.write.bind(replication)];
    // The depth travels in the options, so that a late copy names the same one.
    const depthIn = (options: object) => (options as { depth?: number }).depth;
    const direct: PartitionRequests = {
      read: (partition, command, options) => read(partition, command, options, depthIn(options)),
      write: (partition, command, options) => write(partition, command, options, depthIn(options)),
    };
    const disturbed = [...this.disturbances].reduce((inner, around) => around(inner, clock), direct);
    const wayTo = (partition: number) => (partition === SYSTEM_PARTITION ? direct : disturbed);
    replication.read = (partition, command, options, depth) =>
      wayTo(partition).read(partition, command, Object.assign({}, options, { depth }));
    replication.write = (partition, command, options, depth) =>
      wayTo(partition).write(partition, command, Object.assign({}, options, { depth }));
  }

  #delayCatalog(clock: SimulatedClock, services: ClusterServices): void {
    const { systemGroup } = services;
    const applied = systemGroup.applied.bind(systemGroup);
    const late: Parameters<typeof applied>[] = [];
    systemGroup.applied = (...change) => {
      const lateMs = (this.#lateUntilMs.get(services) ?? 0) - this.world.nowMs;
      if (lateMs <= 0 && late.length === 0) return applied(...change);
      // The queue keeps the changes in log order, even if the timers fire out of order.
      late.push(change);
      clock.after(lateMs, () => applied(...late.shift()!));
    };
  }
}

/** For tests that script their own steps: resolves to a cluster that has formed and is idle. */
export async function startCluster(options: ClusterOptions, seed = 1): Promise<SimulatedCluster> {
  const cluster = new SimulatedCluster(new World(seed), options);
  await cluster.start();
  await cluster.world.run(cluster.world.nowMs + 1_000);
  return cluster;
}

function isSwept({ isAtRecordedDepth, range }: PartitionReplica): boolean {
  return isAtRecordedDepth && range.sweep === "done";
}
