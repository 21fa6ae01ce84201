/**
 * A simulated node that can be crashed and restarted. It runs a real replication driver on a disk that survives
 * restarts.
 */
import type { Background } from "../../../core/background.js";
import type { NodeId } from "../../../core/ids.js";
import { nextInteger, SeededRandom, type Random } from "../../../core/random.js";
import { CACHED_KEYS } from "../../../database/records/cached-keys.js";
import { ReplicationDriver } from "../../../replication/replication-driver.js";
import { DEFAULT_REPLICATION_SETTINGS, type ReplicationSettings } from "../../../replication/settings.js";
import { SystemMachine } from "../../../replication/system-group/system-machine.js";
import type { PeerStoreTracker } from "../../../cluster/peer-store-tracker.js";
import { CachedStore } from "../../../storage/cache/cached-store.js";
import { StorageError, StoreOutdatedError } from "../../../storage/errors.js";
import { cacheBytesOf } from "../../support/cache-budgets.js";
import type { MemoryStore } from "../../support/memory-store.js";
import { backgroundOf } from "../world/background.js";
import { SimulatedClock, type Skew } from "../world/clock.js";
import type { ReplicaCluster } from "./replica-cluster.js";
import { SimulatedDisk } from "../world/disk.js";
import { SimulatedIdentity } from "./identity.js";
import type { JournalDamage } from "../world/journal-damage.js";
import { RegisterMachine } from "./register-machine.js";
import { generationOn, openStores, storePeersOf } from "./store-check.js";

/** How often a node that may have lost data checks whether its replicas have recovered. */
const TRUST_MS = 1_000;
const COPIES_MAX = 3;

/** A snapshot of the data directory, taken when the node started. */
export interface DirectoryCopy {
  readonly generation: number;
  readonly disk: MemoryStore;
  readonly restoreIdentity: () => void;
}

export class ReplicaNode {
  readonly nodeId: NodeId;
  readonly skew: Skew;
  readonly disk: SimulatedDisk;
  readonly identity: SimulatedIdentity;
  /** Snapshots of the data directory from the most recent starts, oldest first. */
  readonly copies: DirectoryCopy[] = [];
  readonly #cluster: ReplicaCluster;
  readonly #random: Random;
  #life = 0;
  #clock: SimulatedClock | undefined;
  #background: Background | undefined;
  #driver: ReplicationDriver | undefined;
  #stores: PeerStoreTracker | undefined;

  constructor(cluster: ReplicaCluster, nodeId: NodeId, skew: Skew) {
    const { world, options } = cluster;
    this.#cluster = cluster;
    this.nodeId = nodeId;
    this.skew = skew;
    this.identity = new SimulatedIdentity(nodeId);
    this.#random = world.stream(nodeId);
    const { partitionCount, syncMs = [0.2, 2], buggify = false } = options;
    this.disk = new SimulatedDisk(
      { owner: nodeId, flips: cluster.flips, partitionCount, syncMs, lateness: buggify },
      world.stream(`${nodeId} disk`),
      (disk, mutations) => options.observer?.written(this, disk, mutations),
    );
  }

  get isUp(): boolean {
    return this.#driver !== undefined;
  }

  /** True if the node is up or starting. */
  get isRunning(): boolean {
    return this.#clock !== undefined;
  }

  /** True if the disk may have lost data. Persists across restarts until the store has been rebuilt. */
  get distrusted(): boolean {
    return this.identity.distrusted !== undefined;
  }

  set distrusted(distrusted: boolean) {
    this.identity.distrusted = distrusted ? "as the test says" : undefined;
  }

  /** The node's record of its peers' stores. Throws if the node is down. */
  get stores(): PeerStoreTracker {
    if (this.#stores === undefined) throw new Error(`${this.nodeId} is down`);
    return this.#stores;
  }

  /** Number of times the process has started. */
  get life(): number {
    return this.#life;
  }

  get #settings(): ReplicationSettings {
    return { ...DEFAULT_REPLICATION_SETTINGS, ...this.#cluster.options.settings };
  }

  get requestTimeoutMs(): number {
    return this.#settings.requestTimeoutMs;
  }

  /** How long after the first attempt a client may retry an operation. */
  get operationWindowMs(): number {
    return this.#settings.operationWindowMs;
  }

  /** Throws when the node is down. */
  get driver(): ReplicationDriver {
    if (this.#driver === undefined) throw new Error(`${this.nodeId} is down`);
    return this.#driver;
  }

  /** Throws when the node is down. */
  get clock(): SimulatedClock {
    if (this.#clock === undefined) throw new Error(`${this.nodeId} is down`);
    return this.#clock;
  }

  /** Schedules the background work of the latest start. */
  get background(): Background {
    return this.#background!;
  }

  /**
   * Starts the node and resolves when it is up. Never resolves if it crashes first. Does nothing if the node is already
   * up or starting.
   */
  async start(): Promise<void> {
    if (this.#clock !== undefined) return;
    const { world, network, options, configurations } = this.#cluster;
    const clock = new SimulatedClock(world, this.skew, options.buggify === true ? this.#random : undefined);
    this.#clock = clock;
    this.#background = backgroundOf(clock, options.backgroundPercent);
    this.#life++;
    options.observer?.started(this);
    this.#copy();
    this.identity.begin();
    const budgetBytes = options.cacheBytes ?? cacheBytesOf(world.seed);
    const store = new CachedStore(this.disk.open(clock), { budgetBytes, layout: CACHED_KEYS });
    let stores: PeerStoreTracker;
    try {
      stores = await openStores(this.#cluster, this, store, (error) => this.#failed(clock, error));
    } catch (error) {
      return this.#failed(clock, error);
    }
    if (clock.stopped) return;
    this.#stores = stores;
    const transport = network.attach(this.nodeId, clock, {
      onMessage: (from, message) => {
        // Ignore peers with an outdated store. A real node would close the stream.
        if (stores.isOutdated(this.#cluster.nodeOf(from).identity)) return;
        if (message.kind === "control") layer?.onControl?.(from, message.bytes);
        else this.#driver?.onMessage(from, message);
      },
      onLink: (peer, up) => {
        stores.markChanged(peer);
        this.#driver?.onLink(peer, up);
      },
      afterMessage: () => options.observer?.messageHandled(this),
    });
    const layer = options.layer?.(this, { clock, transport });
    const driver = new ReplicationDriver({
      self: this.nodeId,
      startId: this.identity.startId,
      store,
      clock,
      background: this.background,
      random: new SeededRandom(nextInteger(this.#random, 2 ** 32)),
      transport,
      settings: this.#settings,
      machine: options.machine?.() ?? new RegisterMachine(),
      ...layer,
      systemMachine: new SystemMachine(),
      configurations,
      neighbourhood: {
        ringOf: (partition) => this.#cluster.ringOf(partition).map((nodeId) => ({ nodeId, machine: nodeId })),
        isDead: (nodeId) => !transport.isLinked(nodeId),
      },
      distrusted: () => this.distrusted,
      hasDamagedTail: () => this.identity.hasDamagedTail,
      isLossAccepted: this.identity.isLossAccepted,
      isLeaving: (nodeId) => options.isLeaving?.(nodeId) === true,
      onFailure: (error) => this.#failed(clock, error),
      onCorruption: (found) => options.observer?.corrupted(this, found),
    });
    await driver.start();
    if (clock.stopped) return;
    if (layer !== undefined) await layer.start(driver, store.cache);
    if (clock.stopped) return;
    this.#driver = driver;
    stores.start(
      () => storePeersOf(this.#cluster, this),
      () => this.#failed(clock, new StoreOutdatedError(this.nodeId)),
    );
    clock.every(TRUST_MS, () => {
      if (this.distrusted && [...driver.replicas()].every(({ consensus }) => consensus.canVote))
        this.distrusted = false;
      if (
        this.identity.hasDamagedTail &&
        ![...driver.replicas()].some(({ consensus }) => consensus.isRecoveringTail)
      )
        store.write([], { sync: "always" }).then(
          () => (this.identity.hasDamagedTail = false),
          (error: unknown) => this.#failed(clock, error),
        );
    });
    options.observer?.ready(this);
    world.trace(`${this.nodeId} started, life ${this.#life}`);
  }

  /** Kills the process. With `powerCut`, unsynced writes are lost. Does nothing if the node is down. */
  crash(options: { readonly powerCut: boolean; readonly damage?: JournalDamage | undefined }): void {
    if (this.#clock === undefined) return;
    this.#cluster.world.trace(`${this.nodeId} crashed${options.powerCut ? ", power cut" : ""}`);
    this.#clock.stop();
    this.#cluster.network.detach(this.nodeId);
    if (this.#driver !== undefined) this.#cluster.integrity.add(this.#driver.counters);
    this.#driver = undefined;
    this.#stores = undefined;
    this.#clock = undefined;
    if (options.damage !== undefined) this.#damageJournal(options.damage);
    this.disk.crash(options);
  }

  #damageJournal(damage: JournalDamage): void {
    const { hasGap, hasDamagedTail } = this.disk.damageJournal(damage);
    this.#cluster.world.trace(`${this.nodeId}: journal damaged (${damage})`);
    if (hasGap) this.identity.distrusted ??= "the journal has a gap";
    if (hasDamagedTail) this.identity.hasDamagedTail = true;
  }

  #copy(): void {
    const generation = generationOn(this.disk);
    this.copies.push({ generation, disk: this.disk.copy(), restoreIdentity: this.identity.copy() });
    if (this.copies.length > COPIES_MAX) this.copies.shift();
  }

  /**
   * Handles a fatal error. A storage failure stops the process (R15), and is simulated as a power cut because the
   * kernel may have dropped unwritten pages. Any other error is a bug and fails the run.
   */
  #failed(clock: SimulatedClock, error: unknown): void {
    if (clock.stopped) return;
    if (!(error instanceof StorageError)) return this.#cluster.world.fail(error);
    this.crash({ powerCut: true });
    this.#cluster.options.observer?.stopped(this);
  }
}
