/**
 * A whole simulated node: the product's `NodeRuntime` behind its `OperationRunner`, on a simulated platform. It lacks
 * only the ports, the metrics and the monitor.
 */
import { Identities } from "../../access/identities/identities.js";
import type { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import type { AskStore, PeerStoreTracker } from "../../cluster/peer-store-tracker.js";
import { asBuffer } from "../../core/bytes.js";
import { CoveyError } from "../../core/errors.js";
import { nextBetween, type RandomBytes } from "../../core/random.js";
import type { StartError } from "../../core/start-error.js";
import { THIS_BUILD, type Build } from "../../core/version.js";
import { schedulerOf } from "./faults/long-steps.js";
import type { DatabaseWithJobs } from "../../database/create-database.js";
import type { RegionClient } from "../../database/global/links.js";
import type { TableCatalog } from "../../database/tables/table-catalog.js";
import { NO_METER } from "../../database/tables/table-meter.js";
import { Admission } from "../../node/admission/admission.js";
import { errorOfAttempt } from "../../node/attempt.js";
import { SdkAttempts } from "../../node/http/sdk-attempts.js";
import type { NodeConfig } from "../../node/config/settings.js";
import type { Logger } from "../../node/logging.js";
import { BoundedReads } from "../../node/memory/bounded-reads.js";
import { MemoryAccount } from "../../node/memory/memory-account.js";
import { OperationRunner } from "../../node/operation-runner.js";
import type { ClusterServices } from "../../node/runtime/cluster-services.js";
import { NodeRuntime } from "../../node/runtime/node-runtime.js";
import type { Platform, Tuning } from "../../node/runtime/platform.js";
import type { Corruption } from "../../replication/context/integrity.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import type { Topology } from "../../ring/topology.js";
import { identityIn, NodeIdentity, type SmallFile } from "../../storage/directory/node-identity.js";
import { isDistrusted } from "../../storage/directory/store-state.js";
import type { Replay } from "../../storage/journal/journal.js";
import { StoreClosedError } from "../../storage/errors.js";
import { checkCancellation } from "../checkers/cancellation.js";
import { INLINE_FORMATS } from "../support/backup-dependencies.js";
import { INLINE_COMPRESSION } from "../support/memory-objects.js";
import { MemoryScratch } from "../support/memory-scratch.js";
import { seededBytes } from "../support/seeded-keys.js";
import { ListenQueue } from "./listen-queue.js";
import { isInjected, SimulatedProcess, type Environment } from "./process.js";
import { SimulatedClock, type Skew } from "./world/clock.js";
import type { SimulatedGossipNetwork } from "./world/gossip-network.js";
import type { SimulatedObjectStore } from "./world/object-store.js";
import { nameOf, SimulatedTransport } from "./world/transport.js";
import { storeTopology } from "../../cluster/topology/topology-record.js";
import { admitStore } from "../../storage/directory/store-admission.js";

const PORTS = { grpcPort: 7000, httpPort: 8000, adminPort: 9000 };
const STORE_REPLY_MS = 2;
/** About the size of a real query and its reply. */
const STORE_QUERY_BYTES = 150;
const REOPEN_MS_MAX = 400;
const DRAIN_POLL_MS = 20;
/** A shutdown that takes this long is considered hung. The limit allows for a slow disk. */
const STOP_SECONDS_MAX = 60;
const NEVER_ABORTED = new AbortController().signal;

/** What the nodes of a cluster share. */
export interface NodeEnvironment extends Environment {
  readonly nodes: readonly SimulatedNode[];
  readonly gossipNetwork: SimulatedGossipNetwork;
  readonly objects: SimulatedObjectStore;
  /** Undefined if nothing is encrypted. */
  readonly secret: ClusterSecret | undefined;
  /** The size of each node's disk. */
  readonly diskBytes: number;
  /** Returns the way to other clusters, for the process with this clock. */
  readonly regionClient: (clock: SimulatedClock) => RegionClient;
  nodeOf(name: string): SimulatedNode;
  /** These two are called at every start. */
  configOf(node: SimulatedNode): NodeConfig;
  tuningOf(node: SimulatedNode): Tuning;
  /** Called when a node's services have started, before they get messages or requests. */
  servicesStarted(node: SimulatedNode, services: ClusterServices): void;
  topologyChanged(node: SimulatedNode, topology: Topology): void;
  /** Called when a node has stopped because it cannot continue. */
  refused(node: SimulatedNode, why: StartError): void;
  log(line: string): void;
}

export type ApiResponse = Readonly<Record<string, unknown>>;
export type Outcome<Response = ApiResponse> =
  | { readonly end: "ok"; readonly response: Response; readonly error?: undefined }
  /** `error` is undefined if the node did not respond. */
  | { readonly end: "failed" | "unknown"; readonly response?: undefined; readonly error?: CoveyError };

export interface Attempt {
  readonly operationId?: string | undefined;
  /** True if the operation was sent before. */
  readonly retry?: boolean | undefined;
  /** Replaces `retry`: the node finds out by itself whether an SDK's attempt with this number is one. */
  readonly sdkNumber?: number | undefined;
  /** The timeout that the client tells the node. */
  readonly timeoutMs?: number;
  /** How long the node has already held the request. */
  readonly heldMs?: number;
  /** The region that the request is signed for, if that is not the cluster's own (G19). */
  readonly signedRegion?: string;
}

/** The parts of one run of the process. */
interface Parts {
  readonly identity: NodeIdentity;
  readonly runtime: NodeRuntime<SimulatedTransport>;
  readonly runner: OperationRunner;
  readonly listenQueue: ListenQueue;
  readonly memory: MemoryAccount;
  /** Resolve the calls in flight when the process exits. */
  readonly calls: Set<() => void>;
}

export class SimulatedNode extends SimulatedProcess {
  /** The node's IP address. */
  readonly host: string;
  /** These two take effect at the next start. */
  zone = "default";
  build: Build = THIS_BUILD;
  /** If true, the disk has no room for a twin. */
  lacksRoom = false;
  /** What covey.json said when the node last ran. Undefined if it has never run. */
  identity: NodeIdentity | undefined;
  readonly #cluster: NodeEnvironment;
  /** The small files of the data directory, by name. */
  #files = new Map<string, string>();
  #directoryCount = 0;
  #journal: Omit<Replay, "writes"> | undefined;
  #parts: Parts | undefined;
  #isStopping = false;
  #acceptsLoss = false;
  #requestCount = 0;
  #unmounted: ReturnType<SimulatedProcess["copyDirectory"]> | undefined;

  constructor(cluster: NodeEnvironment, name: string, skew: Skew) {
    super(cluster, name, skew);
    this.#cluster = cluster;
    const number = cluster.nodes.length + 1;
    this.host = `10.0.${number >> 8}.${number & 255}`;
  }

  /** The name for the first data directory, and `name.2` and so on for later ones. */
  get nodeId(): string {
    return this.identity?.nodeId ?? this.name;
  }

  get storeId(): string {
    return this.identity?.storeId ?? "";
  }

  get distrusted(): boolean {
    return this.identity !== undefined && isDistrusted(this.identity.storeState);
  }

  get isUp(): boolean {
    return this.#parts?.runtime.services !== undefined && !this.#isStopping;
  }

  get services(): ClusterServices {
    return this.running(this.#parts?.runtime.services);
  }

  get driver(): ReplicationDriver {
    return this.services.replication;
  }

  get database(): DatabaseWithJobs {
    return this.services.database;
  }

  get tables(): TableCatalog {
    return this.services.tables;
  }

  get topology(): Topology {
    return this.services.topology.topology;
  }

  get stores(): PeerStoreTracker {
    return this.running(this.#parts?.runtime.nodeStore.memory);
  }

  /** Why the node is not ready, or "" if it is. */
  get waitingFor(): string {
    return this.#parts?.runtime.waitingFor() ?? "a start";
  }

  get openLinks(): number {
    return this.running(this.#parts).runtime.network.links().length;
  }

  /** True if requests are running or hold memory. */
  get isBusy(): boolean {
    return (
      this.#parts !== undefined && this.#parts.runner.requestsInFlight + this.#parts.memory.reads.bytes > 0
    );
  }

  /**
   * Sends a request, and waits for as long as the node takes. The outcome is unknown if it is down or exits. Every
   * second request opens a connection.
   */
  async send<Response = ApiResponse>(
    operation: string,
    input: object,
    { operationId, retry = false, sdkNumber, timeoutMs, heldMs = 0, signedRegion }: Attempt = {},
  ): Promise<Outcome<Response>> {
    const json = JSON.stringify(input);
    const outcome = await this.call(
      async (): Promise<Outcome<Response>> => {
        const { runner, runtime } = this.#parts!;
        const arrivedMs = runtime.arrivals.earliestMs() - heldMs;
        const attempts = new SdkAttempts(runtime.refusedAttempts);
        const sdk =
          sdkNumber === undefined
            ? undefined
            : await attempts.begin(operation, {
                invocationId: operationId,
                sdkRequest: `attempt=${sdkNumber}`,
              });
        // Spreads would be slow here, and would give each request a hidden class of its own.
        const attempt = {
          operation,
          operationId: sdk === undefined ? operationId : sdk.operationId,
          retry: sdk?.retry ?? retry,
          input: JSON.parse(json) as unknown,
          requestBytes: json.length,
          arrivedMs,
          isClientGone: () => false,
          timeoutMs,
          signedRegion,
          auth: undefined,
          session: undefined,
          trace: undefined,
        };
        try {
          const body = await runner.run(attempt);
          return { end: "ok", response: JSON.parse(asBuffer(body).toString() || "{}") as Response };
        } catch (thrown) {
          if (!(thrown instanceof CoveyError)) throw thrown;
          checkCancellation(thrown);
          const error = sdk ? await attempts.failed(sdk, thrown) : errorOfAttempt(attempt, thrown);
          return { end: error.outcome === "none" ? "failed" : "unknown", error };
        }
      },
      this.#requestCount++ % 2 === 1,
    );
    return outcome ?? { end: "unknown" };
  }

  /** Like `send`, but gives up shortly after the node's own timeout, as a client would. */
  execute<Response = ApiResponse>(
    operation: string,
    input: object,
    attempt?: Attempt,
  ): Promise<Outcome<Response>> {
    return new Promise((resolve) => {
      const cancel = this.#cluster.world.after(this.settings.requestTimeoutMs + 500, () =>
        resolve({ end: "unknown" }),
      );
      void this.send<Response>(operation, input, attempt).then(resolve).finally(cancel);
    });
  }

  /** Runs `work` in the process. Resolves to undefined if it fails with a CoveyError, or if the node is down or exits. */
  call<T>(work: (node: this) => Promise<T>, isNewConnection = false): Promise<T | undefined> {
    if (!this.isUp) return Promise.resolve(undefined);
    const { clock } = this;
    const { calls, listenQueue } = this.#parts!;
    return new Promise((resolve) => {
      const end = (result?: T): void => {
        calls.delete(end);
        resolve(result);
      };
      calls.add(end);
      const begin = (): void => {
        work(this).then(end, (error: unknown) => {
          // A real node has closed its ports by the time it closes its store. If the disk fails first, it still stops.
          const isStoreGone = error instanceof StoreClosedError || isInjected(error);
          const isCutOff = clock.stopped || (this.#isStopping && isStoreGone);
          if (!(error instanceof CoveyError) && !isCutOff) this.#cluster.world.fail(error);
          end();
        });
      };
      if (!isNewConnection || this.#cluster.world.nowMs >= clock.pausedUntilMs) clock.deliver(begin);
      else listenQueue.connect((isAccepted) => (isAccepted ? begin() : end()));
    });
  }

  override get hasQueuedConnections(): boolean {
    return this.#parts?.listenQueue.isEmpty === false;
  }

  override freezeUntil(atMs: number, turnMs: number): void {
    super.freezeUntil(atMs, turnMs);
    this.#parts!.listenQueue.turnMs = turnMs;
  }

  /** Stops the node as a SIGTERM does. Resolves when the process has exited. */
  async stop(): Promise<void> {
    if (this.#parts === undefined || this.#isStopping) return;
    const { clock } = this;
    const { runtime, identity } = this.#parts;
    this.#isStopping = true;
    clock.deliver(() => {
      // Count timer ticks instead of elapsed time, so that a paused process does not time out.
      let seconds = 0;
      clock.every(1_000, () => {
        if (++seconds === STOP_SECONDS_MAX)
          this.#cluster.world.fail(new Error(`${this.name} did not stop within ${seconds} s`));
      });
      runtime
        .stop()
        .then(() => identity.close())
        .then(
          () => clock.stopped || this.crash({ powerCut: false }),
          (error: unknown) => this.failed(clock, error),
        );
    });
    await clock.ended;
  }

  /** Prepares a new node's data directory, so that it starts as a member. */
  async format(topology: Topology): Promise<void> {
    const clock = new SimulatedClock(this.#cluster.world, this.skew);
    const identity = await this.#openIdentity(clock, seededBytes(this.random));
    await identity.joinCluster(topology);
    const store = this.disk.open(clock);
    await admitStore(store, identity);
    await storeTopology(store, topology);
    await store.close();
    await identity.close();
  }

  /** Deletes the data directory. The node must be down. */
  wipe(): void {
    this.disk.clear();
    this.#files = new Map();
    this.#journal = undefined;
    this.copies.length = 0;
  }

  /** Kills the node, and leaves it an empty data directory. The returned function kills it again, and undoes that. */
  unmount(): (options?: { readonly hasJoined: boolean }) => void {
    this.crash({ powerCut: false });
    const real = this.copyDirectory();
    this.wipe();
    return (options) => {
      this.crash({ powerCut: false });
      this.#unmounted = options?.hasJoined === true ? this.copyDirectory() : undefined;
      this.wipe();
      this.disk.restore(real.disk);
      real.restoreIdentity();
    };
  }

  /** Gives up a directory whose store was replaced. If its successor's directory was only unmounted, that is used again. */
  replaceDirectory(): void {
    this.wipe();
    if (this.#unmounted === undefined) return;
    this.disk.restore(this.#unmounted.disk);
    this.#unmounted.restoreIdentity();
    this.#unmounted = undefined;
  }

  /** Does what `covey accept-loss` does, just before the next start. The node must be down. */
  acceptLoss(): void {
    this.#acceptsLoss = true;
    this.#journal = undefined;
  }

  protected async boot(clock: SimulatedClock): Promise<void> {
    try {
      await this.#boot(clock);
    } catch (error) {
      this.failed(clock, error);
    }
  }

  protected exited(journal: Omit<Replay, "writes"> | undefined): void {
    for (const end of this.#parts?.calls ?? []) end();
    this.#parts = undefined;
    this.#isStopping = false;
    this.#journal = journal ?? this.#journal;
  }

  protected copyIdentity(): () => void {
    const [files, journal] = [new Map(this.#files), this.#journal];
    return () => {
      this.#files = new Map(files);
      this.#journal = journal;
    };
  }

  async #boot(clock: SimulatedClock): Promise<void> {
    const cluster = this.#cluster;
    const config = cluster.configOf(this);
    const random = cluster.world.stream(`${this.name}, life ${this.life}`);
    const randomBytes = seededBytes(cluster.world.stream(`keys of ${this.name}, life ${this.life}`));
    if (this.#acceptsLoss) await (await this.#openIdentity(clock, randomBytes)).noteStore("acceptLoss");
    this.#acceptsLoss = false;
    const identity = await this.#openIdentity(clock, randomBytes);
    const secrets = cluster.secret && new ClusterSecrets([cluster.secret], randomBytes);
    const logger = this.#logger(clock);
    const scheduler = schedulerOf(
      clock,
      cluster.options.hasLongSteps === true
        ? cluster.world.stream(`steps of ${this.name}, life ${this.life}`)
        : undefined,
    );
    let topology: Topology | undefined;
    const noticeTopology = (): void => {
      if (runtime.topology !== topology && !clock.stopped)
        cluster.topologyChanged(this, (topology = runtime.topology!));
    };
    const runtime: Parts["runtime"] = new NodeRuntime(
      {
        ...{ config, clock, scheduler, random, logger, directory: identity },
        platform: this.#platform(clock, randomBytes),
        secretLoader: secrets && { secrets, protect: () => undefined, startupNotReadyReason: () => "" },
        identities: secrets && new Identities({ secrets, hasAdministrator: true }),
      },
      {
        meter: NO_METER,
        receivers: {},
        membersWithoutStore: (storeId) => this.#membersWithoutStore(clock, storeId),
        startGossip: (gossip) => gossip.start(),
        onServices: async (services) => {
          noticeTopology();
          if (!clock.stopped) cluster.servicesStarted(this, services);
          return () => undefined;
        },
        onChange: noticeTopology,
        finishRequests: async (shouldAbandon) => {
          while (runner.requestsInFlight > 0 && !shouldAbandon()) await clock.sleep(DRAIN_POLL_MS);
        },
        onFatal: (error) => this.failed(clock, error),
      },
    );
    const memory = new MemoryAccount(config.memoryBytesMax);
    const runner = new OperationRunner("HTTP", {
      ...{ ...config, clock, scheduler, logger, memory },
      database: new BoundedReads(runtime.database, memory, clock),
      admission: new Admission({ clock, costMax: config.admissionCostMax }),
    });
    const listenQueue = new ListenQueue(cluster.world, clock, runtime.arrivals);
    this.#parts = { identity, runtime, runner, memory, listenQueue, calls: new Set() };
    void runtime.refused.then(async (why) => {
      if (clock.stopped) return;
      await this.stop();
      cluster.refused(this, why);
    });
    await runtime.start(PORTS);
  }

  async #openIdentity(clock: SimulatedClock, randomBytes: RandomBytes): Promise<NodeIdentity> {
    const { name, build } = this;
    const file = this.#file("covey.json", clock);
    const before = await identityIn(file, name, build);
    const number = before === undefined ? ++this.#directoryCount : 0;
    if (before === undefined) this.copies.length = 0;
    const nodeId = number === 1 ? name : `${name}.${number}`;
    const ids = before === undefined ? [nodeId, `store-${nodeId}`] : [];
    const newId = (): string => ids.shift() ?? hex(randomBytes(8));
    const identity = new NodeIdentity(
      { path: name, durability: "fsync", build, newId },
      { file, before, machineBoot: undefined },
    );
    await identity.save();
    return (this.identity = identity);
  }

  #platform(clock: SimulatedClock, randomBytes: RandomBytes): Platform<SimulatedTransport> {
    const { name, disk } = this;
    const cluster = this.#cluster;
    const notSimulated = (): never => {
      throw new Error("the simulated store is never corrupt as a whole, or another node's");
    };
    return {
      randomBytes,
      newId: () => hex(randomBytes(8)),
      newUuid: () => hex(randomBytes(16)).replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-"),
      contention: () => 1,
      createTransport: (options) =>
        new SimulatedTransport({
          ...{ ...options, name, clock, network: cluster.network },
          afterMessage: () => cluster.options.observer?.messageHandled(this),
          at: (peer) => cluster.nodeOf(peer).#parts?.runtime.network,
        }),
      gossipNetwork: cluster.gossipNetwork.seenBy(name, clock),
      askStore: (peer) => this.#askStore(clock, peer),
      storeFiles: {
        open: async (families, onFailure) => {
          // A store that is reopened for a split keeps its callers waiting (L14).
          await clock.sleep(this.isUp ? nextBetween(this.random, 1, REOPEN_MS_MAX) : 1);
          const store = disk.open(clock, onFailure, families);
          const { hasGap = false, hasDamagedTail = false } = this.#journal ?? {};
          // The damage shows at every start until the store has been written again.
          disk.onNextWrite = () => (this.#journal = undefined);
          return Object.assign(store, { recoveredBelowSync: hasGap, hasDamagedTail });
        },
        setCorruptAside: notSimulated,
        setForeignAside: notSimulated,
        removeCorrupt: async () => undefined,
      },
      bootstrapFile: this.#file("bootstrap.json", clock),
      diskWatch: { stalled: false, notReadyReason: "" },
      diskBytes: async () => cluster.diskBytes,
      freeDiskBytes: async () => (this.lacksRoom ? 0 : Infinity),
      obstacleToGrowth: () => undefined,
      openBackup: () => ({
        objects: cluster.objects.seenBy(clock),
        compression: INLINE_COMPRESSION,
        formats: INLINE_FORMATS,
        scratch: new MemoryScratch(),
      }),
      regionClient: cluster.regionClient(clock),
      tuning: cluster.tuningOf(this),
    };
  }

  /** A crash during a write leaves the old contents. */
  #file(path: string, clock: SimulatedClock): SmallFile {
    return {
      path,
      read: async () => (this.#files.has(path) ? Buffer.from(this.#files.get(path)!) : undefined),
      replace: async (text) => {
        await clock.sleep(nextBetween(this.random, 0.5, 5) * this.disk.slowness);
        if (this.disk.full) throw new Error("no space left on device");
        this.#files.set(path, text);
      },
    };
  }

  async #askStore(clock: SimulatedClock, { nodeId }: Parameters<AskStore>[0]): ReturnType<AskStore> {
    const { network } = this.#cluster;
    const peer = this.#cluster.nodeOf(nameOf(nodeId));
    network.tapOther?.(this.name, "store query", STORE_QUERY_BYTES);
    const parts = peer.#parts;
    const isThere = parts?.identity.nodeId === nodeId && !network.isCut(this.name, peer.name);
    const report = isThere
      ? (parts.runtime.nodeStore.memory?.report(this.storeId) ?? "later")
      : "unreachable";
    await clock.sleep(STORE_REPLY_MS);
    return report;
  }

  /** Stands in for the monitor, which asks all members that it can reach whether they see the object store (B18). */
  async #membersWithoutStore(clock: SimulatedClock, storeId: string) {
    const members = this.#cluster.nodes.filter(
      (node) => node.isUp && node.clock.pausedUntilMs <= this.#cluster.world.nowMs,
    );
    const replies = members.map(async (node) => {
      const problem = await node.call(({ database }) =>
        database.backup.stores.problemWith(storeId, NEVER_ABORTED),
      );
      return problem ? [{ name: node.name, problem }] : [];
    });
    const without = (await Promise.all(replies)).flat();
    await clock.sleep(STORE_REPLY_MS);
    return without;
  }

  /** Passes lines on to the run's log. A line about a bug fails the run, and the observer hears of corruption. */
  #logger(clock: SimulatedClock): Logger {
    const cluster = this.#cluster;
    const write = (first: string | { err?: unknown }, second?: string): void => {
      if (clock.stopped) return;
      const [fields, message] = typeof first === "string" ? [{}, first] : [first, second!];
      cluster.log(
        `${this.name}: ${message} ${JSON.stringify(fields, (_, value: unknown) => (value instanceof Error ? value.message : value))}`,
      );
      const { observer } = cluster.options;
      if (message === "waiting for the system group") observer?.ready(this);
      if (message === "row differs between replicas") observer?.corrupted(this, fields as Corruption);
      if (message === "replica quarantined")
        observer?.corrupted(this, { ...fields, kind: "quarantined" } as Corruption);
      if (/^unhandled error|^unreadable control message/.test(message) && !isInjected(fields.err))
        cluster.world.fail(fields.err);
    };
    return { info: write, warn: write, error: write } as Logger;
  }
}

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("hex");
}
