/** A simulated process that can crash and restart, with a disk and clocks that outlive it. */
import type { PeerStoreTracker } from "../../cluster/peer-store-tracker.js";
import type { NodeId, StoreId } from "../../core/ids.js";
import type { Random } from "../../core/random.js";
import type { Corruption } from "../../replication/context/integrity.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import { DEFAULT_REPLICATION_SETTINGS, type ReplicationSettings } from "../../replication/settings.js";
import { decodeGeneration, GENERATION_KEY } from "../../storage/directory/store-generation.js";
import { isDiskFailure, messageOf, StorageError } from "../../storage/errors.js";
import type { Replay } from "../../storage/journal/journal.js";
import type { Mutation } from "../../storage/store.js";
import type { MemoryStore } from "../support/memory-store.js";
import { SimulatedClock, type Skew } from "./world/clock.js";
import { SimulatedDisk } from "./world/disk.js";
import type { FlippedBits } from "./world/flipped-bits.js";
import type { JournalDamage } from "./world/journal-damage.js";
import type { Network } from "./world/network.js";
import type { World } from "./world/world.js";

const COPIES_MAX = 3;

/** Callbacks for observing nodes during a run. */
export interface Observer {
  /** The node's process has started, and its disk can be read. */
  started(node: SimulatedProcess): void;
  /** The node has loaded its disk but has not done anything else yet. */
  ready(node: SimulatedProcess): void;
  written(node: SimulatedProcess, disk: SimulatedDisk, mutations: readonly Mutation[]): void;
  /** The node has handled a message. */
  messageHandled(node: SimulatedProcess): void;
  /** The node has exited by itself, for example because its store failed. */
  stopped(node: SimulatedProcess): void;
  /** The node found corruption, either in its own replica or while comparing it with another node's replica. */
  corrupted(node: SimulatedProcess, found: Corruption): void;
}

export interface ProcessOptions {
  readonly partitionCount: number;
  readonly settings?: Partial<ReplicationSettings>;
  /** Size of each node's row cache. By default, the seed selects a large cache, a tiny one or none. */
  readonly cacheBytes?: number;
  /** Minimum and maximum latency of a durable write, in milliseconds. Defaults to 0.2 and 2. */
  readonly syncMs?: readonly [number, number];
  /** Adds small random delays in the store and at the end of each turn. Defaults to false. */
  readonly buggify?: boolean;
  /** The share of the time that background work gets while it yields to clients (S25). By default, it never yields. */
  readonly backgroundPercent?: number | undefined;
  /** See `schedulerOf`. Defaults to false. */
  readonly hasLongSteps?: boolean;
  readonly observer?: Observer;
}

/** What the processes of a cluster share. */
export interface Environment {
  readonly world: World;
  readonly network: Network;
  readonly flips: FlippedBits;
  readonly options: ProcessOptions;
  /** Called just before a process that is up exits. */
  exiting(node: SimulatedProcess): void;
}

/** A snapshot of the data directory. */
export interface DirectoryCopy {
  readonly generation: number;
  readonly disk: MemoryStore;
  /** Puts back the files other than the store. */
  readonly restoreIdentity: () => void;
}

/** True if an injected fault caused the error. Being a StorageError is not enough, because bugs get wrapped in one too. */
export function isInjected(error: unknown): boolean {
  const isRefused = error instanceof StorageError && /StoreOutdated|UnsupportedVersion/.test(error.code);
  return isRefused || isDiskFailure(error) || /checksum mismatch/.test(messageOf(error));
}

export abstract class SimulatedProcess {
  /** Also its address in the network. */
  readonly name: string;
  readonly skew: Skew;
  readonly disk: SimulatedDisk;
  readonly settings: ReplicationSettings;
  /** Snapshots of the data directory from the most recent starts, oldest first. */
  readonly copies: DirectoryCopy[] = [];
  /** Number of times the process has started. */
  life = 0;
  /** If true, the machine is gone for good, and `start` does nothing. */
  isGone = false;
  protected readonly random: Random;
  readonly #environment: Environment;
  #clock: SimulatedClock | undefined;

  constructor(environment: Environment, name: string, skew: Skew) {
    const { world, flips, options } = environment;
    this.#environment = environment;
    this.name = name;
    this.skew = skew;
    this.settings = { ...DEFAULT_REPLICATION_SETTINGS, ...options.settings };
    this.random = world.stream(name);
    const { partitionCount, syncMs = [0.2, 2], buggify = false } = options;
    this.disk = new SimulatedDisk(
      { owner: name, flips, partitionCount, syncMs, lateness: buggify },
      world.stream(`${name} disk`),
      (disk, mutations) => options.observer?.written(this, disk, mutations),
    );
  }

  abstract readonly nodeId: NodeId;
  abstract readonly storeId: StoreId;
  /** True if the node serves requests. The next two throw unless it does. */
  abstract readonly isUp: boolean;
  abstract readonly driver: ReplicationDriver;
  /** The node's record of its peers' stores. */
  abstract readonly stores: PeerStoreTracker;
  /** True if the disk may have lost data. Persists across restarts until the store has been rebuilt. */
  abstract readonly distrusted: boolean;

  /** True if the node is up or starting. */
  get isRunning(): boolean {
    return this.#clock !== undefined;
  }

  /** Names this run of the process. */
  get server(): string {
    return `${this.name}, life ${this.life}`;
  }

  /** Throws when the node is down. */
  get clock(): SimulatedClock {
    return this.running(this.#clock);
  }

  /** Starts the process, unless it is running. May never resolve if it crashes while it starts. */
  async start(): Promise<void> {
    if (this.#clock !== undefined || this.isGone) return;
    const { world, options } = this.#environment;
    const clock = new SimulatedClock(world, this.skew, options.buggify === true ? this.random : undefined);
    this.#clock = clock;
    this.life++;
    options.observer?.started(this);
    this.copies.push(this.copyDirectory());
    if (this.copies.length > COPIES_MAX) this.copies.shift();
    await this.boot(clock);
  }

  /** Kills the process. With `powerCut`, unsynced writes are lost. Does nothing if the node is down. */
  crash(options: { readonly powerCut: boolean; readonly damage?: JournalDamage | undefined }): void {
    if (this.#clock === undefined) return;
    const { world, network } = this.#environment;
    world.trace(`${this.name} crashed${options.powerCut ? ", power cut" : ""}`);
    if (this.isUp) this.#environment.exiting(this);
    this.#clock.stop();
    network.detach(this.name);
    this.#clock = undefined;
    const { damage } = options;
    this.exited(damage && this.disk.damageJournal(damage));
    if (damage !== undefined) world.trace(`${this.name}: journal damaged (${damage})`);
    this.disk.crash(options);
  }

  /** Takes a snapshot of the data directory, which must not be in use. */
  copyDirectory(): DirectoryCopy {
    const range = { gte: GENERATION_KEY, lt: Uint8Array.of(...GENERATION_KEY, 0), limit: 1 };
    const [row] = this.disk.rowsNow(this.disk.nodeFamily, range);
    const generation = row === undefined ? 0 : decodeGeneration(row.value).generation;
    return { generation, disk: this.disk.copy(), restoreIdentity: this.copyIdentity() };
  }

  /** Whether connections still wait in its listen queue. */
  get hasQueuedConnections(): boolean {
    return false;
  }

  /** Freezes the process. If it has a listen queue, it then takes `_turnMs` to accept each connection there. */
  freezeUntil(atMs: number, _turnMs: number): void {
    this.clock.pauseUntil(atMs);
  }

  /** Runs the program. */
  protected abstract boot(clock: SimulatedClock): Promise<void>;
  /** Forgets what the program had in memory. `journal` is what its next start finds, if the journal is damaged. */
  protected abstract exited(journal: Omit<Replay, "writes"> | undefined): void;
  protected abstract copyIdentity(): DirectoryCopy["restoreIdentity"];

  protected running<T>(part: T | undefined): T {
    if (part === undefined) throw new Error(`${this.name} is down`);
    return part;
  }

  /**
   * Handles a fatal error. One that a fault has caused stops the process (R15), and is simulated as a power cut because
   * the kernel may have dropped unwritten pages. Any other error is a bug and fails the run.
   */
  protected failed(clock: SimulatedClock, error: unknown): void {
    if (clock.stopped) return;
    if (!(error instanceof StorageError && isInjected(error))) return this.#environment.world.fail(error);
    this.crash({ powerCut: true });
    this.#environment.options.observer?.stopped(this);
  }
}
