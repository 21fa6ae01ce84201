/** Opens and closes a node's replicas as configurations change, and manages the data left by closed replicas. */
import { Semaphore } from "../core/async/semaphore.js";
import { type NodeId, type PartitionId, SYSTEM_PARTITION, type Epoch } from "../core/ids.js";
import { firstDepthOf, parentOf } from "../core/partition-map.js";
import { reached } from "../core/reached.js";
import { votersOf, type Configuration } from "../ring/configuration.js";
import { isDistrusted, type StoreState } from "../storage/directory/store-state.js";
import { type Family, familyOf } from "../storage/store.js";
import { isReplica, isVoter, replicasOf } from "./consensus/quorum.js";
import { firstStanding } from "./consensus/standing.js";
import type { NodeContext } from "./context/node-context.js";
import { rangeOf } from "./log/range-record.js";
import { withLostState, isBlank, restorePartition, type Restored } from "./log/restore.js";
import type { PartitionMachine } from "./machine.js";
import type { OnApplied } from "./partition/applied-state.js";
import { isCorrupt } from "./log/records.js";
import { PartitionReplica } from "./partition/partition-replica.js";
import { emptying, readTwin, restoreTwin, type TwinHost } from "./partition/twin.js";

/** Covers every key in a column family, since the first byte is the record kind. */
const WHOLE_FAMILY = { gte: Uint8Array.of(0), lt: Uint8Array.of(0xff) };

/**
 * Number of ballot rounds to skip after data loss. It exceeds the number of elections that a partition could have held
 * during the lost period.
 */
const ROUNDS_SKIPPED = 10_000;

export interface OpenReplicasOptions {
  /** The state machines for the data partitions and for the system group. */
  readonly machine: PartitionMachine;
  readonly systemMachine: PartitionMachine;
  /** Configurations by partition number, followed by the system group's. */
  readonly configurations: readonly Configuration[];
  /** Whether the disk has room for twins of replicas of this total size. If omitted, it always has. */
  readonly hasRoomForTwin?: (bytes: number) => Promise<boolean>;
  /** Called when the system group's state changes on this node. */
  readonly onSystemApplied?: OnApplied;
  /** If omitted, the store is trusted. */
  readonly storeState?: () => StoreState;
}

export class OpenReplicas implements TwinHost {
  readonly #context: NodeContext;
  readonly #options: OpenReplicasOptions;
  readonly #onOpened: () => void;
  readonly #replicas = new Map<PartitionId, PartitionReplica>();
  /** Partitions without a replica that are known to have no data here, so that `leftovers` need not look again. */
  readonly #empty = new Set<PartitionId>();
  /** Children that this node should hold, and that wait for their parent's twin (L10). */
  readonly #waiting = new Set<PartitionId>();
  /** Replicas are opened and closed by one caller at a time. */
  readonly #changes = new Semaphore(1);
  /** Whether this start began with an accepted loss that the cluster did not know of (R42). */
  readonly #isAfterLoss: boolean;
  #configurations: readonly Configuration[];
  #peers: ReadonlySet<NodeId>;
  #isStopped = false;

  /** `onOpened` is called when children that had to wait may have been opened. */
  constructor(context: NodeContext, options: OpenReplicasOptions, onOpened: () => void) {
    this.#context = context;
    this.#options = options;
    this.#onOpened = onOpened;
    this.#isAfterLoss = options.storeState?.().isLossUnrecorded === true;
    this.#configurations = [...options.configurations];
    this.#peers = this.#findPeers();
  }

  /** The configurations of all partitions, including those not held here, by partition number. */
  get configurations(): readonly Configuration[] {
    return this.#configurations.slice(0, -1);
  }

  /** Returns undefined for a partition that this node has not heard of yet. */
  configurationOf(partition: PartitionId): Configuration | undefined {
    if (partition === SYSTEM_PARTITION) return this.#configurations.at(-1);
    return this.exists(partition) ? this.#configurations[partition] : undefined;
  }

  /** Returns the epoch of the messages that can be delivered now, or 0 if none can. */
  epochOf(partition: PartitionId): Epoch {
    return this.#waiting.has(partition) ? 0 : (this.configurationOf(partition)?.epoch ?? 0);
  }

  exists(partition: PartitionId): boolean {
    return partition < this.#configurations.length - 1;
  }

  /** All other nodes that appear in any configuration. */
  get peers(): ReadonlySet<NodeId> {
    return this.#peers;
  }

  /** The open replicas. The map is live, so it changes as replicas open and close. */
  get byPartition(): ReadonlyMap<PartitionId, PartitionReplica> {
    return this.#replicas;
  }

  get(partition: PartitionId): PartitionReplica | undefined {
    return this.#replicas.get(partition);
  }

  values(): IterableIterator<PartitionReplica> {
    return this.#replicas.values();
  }

  /** Opens every replica that this node should hold and that is not open yet. */
  open(): Promise<void> {
    return this.#changes.take(() => this.#openAll());
  }

  /**
   * Applies newer configurations, which must already be on disk. Opens the replicas that this node has gained and
   * closes those it has lost, leaving their data in place. `onConfigured` is called as soon as they are in force.
   */
  reconfigure(configurations: readonly Configuration[], onConfigured: () => void): Promise<void> {
    return this.#changes.take(async () => {
      const known = this.#configurations.length - 1;
      this.#configurations = [...configurations];
      this.#peers = this.#findPeers();
      for (let child = known; this.exists(child); child++) if (this.#isHeld(child)) this.#waiting.add(child);
      onConfigured();
      const closed: Promise<void>[] = [];
      for (const [partition, replica] of this.#replicas) {
        const configuration = this.configurationOf(partition)!;
        if (this.#isHeld(partition) && !this.#mustStartEmpty(replica, configuration)) {
          replica.configure(configuration);
        } else {
          this.#replicas.delete(partition);
          closed.push(replica.close());
        }
      }
      await Promise.all(closed);
      if (closed.length > 0) await this.#writesDone();
      await this.#openAll();
    });
  }

  /** Waits for replicas that are still opening, then cancels all scrubs and split copies and waits for them to end. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#changes.take(async () => {
      await Promise.all(Array.from(this.values(), (replica) => replica.stop()));
    });
  }

  openWaitingChildren(): void {
    if (this.#waiting.size > 0) this.open().then(this.#onOpened).catch(this.#context.fail);
  }

  async hasRoomFor(partition: PartitionId): Promise<boolean> {
    const growing = [...this.values()].filter(
      ({ range, twin }) => range.begin !== 0 && range.partition <= partition && !twin.isReadyFor(range.begin),
    );
    const sizes = await Promise.all(growing.map((one) => this.bytesOf(one.partition)));
    return (await this.#options.hasRoomForTwin?.(sizes.reduce((sum, bytes) => sum + bytes, 0))) ?? true;
  }

  /**
   * Returns the partitions that this node no longer holds but still has data for. Must not be called during
   * `reconfigure`.
   */
  async leftovers(): Promise<PartitionId[]> {
    const { store } = this.#context;
    const others = [...this.configurations.keys()].filter(
      (partition) => !this.#isHeld(partition) && !this.#empty.has(partition),
    );
    const hasData = await Promise.all(
      others.map((partition) =>
        store.scan(familyOf(store, partition), { ...WHOLE_FAMILY, limit: 1 }).then(
          (rows) => rows.length > 0,
          // Treat a corrupt block as leftover data, so that it gets deleted instead of stopping the node.
          (error: unknown) => isCorrupt(error) || Promise.reject(error as Error),
        ),
      ),
    );
    for (const [i, partition] of others.entries()) if (!hasData[i]) this.#empty.add(partition);
    return others.filter((_, i) => hasData[i]);
  }

  /** Deletes the data of a partition that this node does not hold. Must not be called during `reconfigure`. */
  async dropData(partition: PartitionId): Promise<void> {
    if (this.#replicas.has(partition)) throw new Error(`partition ${partition} has a replica on this node`);
    const { gte, lt } = WHOLE_FAMILY;
    const { store } = this.#context;
    await store.write([{ family: familyOf(store, partition), key: gte, end: lt }], { sync: "none" });
  }

  /** Returns the approximate size on disk of this node's replica of a partition. */
  bytesOf(partition: PartitionId): Promise<number> {
    const { store } = this.#context;
    return store.approximateBytes(familyOf(store, partition), WHOLE_FAMILY);
  }

  #findPeers(): ReadonlySet<NodeId> {
    const peers = new Set(this.#configurations.flatMap(replicasOf));
    peers.delete(this.#context.self);
    return peers;
  }

  /** Resolves when all earlier writes are readable. A replica that is reopened must see them. */
  #writesDone(): Promise<void> {
    const { store } = this.#context;
    return store.write([{ family: store.nodeFamily, key: Uint8Array.of(0) }], { sync: "none" });
  }

  /**
   * Raises the promise by many rounds, so that every ballot this voter helps to elect is newer than any it has
   * forgotten. Otherwise a node that comes back with the lost entries could overwrite everything written since (R40).
   * The wall clock serves as a lower bound, in case an earlier skip was lost along with the promise.
   */
  #skipLostRounds({ consensus }: PartitionReplica): void {
    const { self, boot, clock } = this.#context;
    if (!isVoter(consensus.configuration, self)) return;
    const round = Math.max(consensus.promised.round + ROUNDS_SKIPPED, Math.floor(clock.wallMs() / 1_000));
    consensus.promiseAtLeast({ round, nodeId: self, boot });
  }

  get #foundingCount(): number {
    return this.#context.store.nodeFamily;
  }

  #isChild(partition: PartitionId): boolean {
    return partition >= this.#foundingCount && partition !== SYSTEM_PARTITION;
  }

  /** An unsafe recovery can take a child away again. */
  #isHeld(partition: PartitionId): boolean {
    const configuration = this.configurationOf(partition);
    return configuration !== undefined && isReplica(configuration, this.#context.self);
  }

  /**
   * Whether this node is the child's only voter, and an unsafe recovery or an accepted loss has come after the cutover. Only then has an
   * operator agreed to lose the child (L19).
   */
  #mayStartEmpty(child: PartitionId, configuration: Configuration): boolean {
    const { recoveryEpoch } = configuration;
    if (recoveryEpoch === undefined || votersOf(configuration).some((voter) => voter !== this.#context.self))
      return false;
    const range = this.get(parentOf(this.#foundingCount, child))?.loggedRange();
    const cutover =
      range?.isForced === false ? range.cutovers[firstDepthOf(this.#foundingCount, child) - 1] : undefined;
    return cutover === undefined || cutover.recoveryEpoch < recoveryEpoch;
  }

  #mustStartEmpty({ partition, consensus }: PartitionReplica, configuration: Configuration): boolean {
    const isRecovered = configuration.recoveryEpoch !== consensus.configuration.recoveryEpoch;
    return (
      this.#isChild(partition) &&
      isRecovered &&
      !consensus.isComplete &&
      this.#mayStartEmpty(partition, configuration)
    );
  }

  /** Opens parents before their children, which may need their twins. */
  async #openAll(): Promise<void> {
    const partitions = [...this.configurations.keys()];
    const open = (some: PartitionId[]) => Promise.all(some.map((partition) => this.#open(partition)));
    await open([...partitions.slice(0, this.#foundingCount), SYSTEM_PARTITION]);
    for (let first = this.#foundingCount; this.exists(first); first *= 2)
      await open(partitions.slice(first, 2 * first));
  }

  /**
   * Reads a child's replica. It never starts empty (L10), unless an operator has given it up (L19). Resolves to undefined if it
   * must wait for its parent.
   */
  async #restoreChild(child: PartitionId, configuration: Configuration): Promise<Restored | undefined> {
    const { store, settings } = this.#context;
    const parentId = parentOf(this.#foundingCount, child);
    if (this.#waiting.has(parentId) || this.get(parentId)?.twin.mayBecome(child) === true) return undefined;
    await this.#writesDone();
    await readTwin(store, child, () => false);
    const family = familyOf(store, child);
    const read = await restorePartition(store, family, settings);
    if (read.tail.lastIndex > 0 || read.corruption !== undefined) return read;
    if (!this.#mayStartEmpty(child, configuration))
      return { ...read, complete: read.complete && this.#isAfterLoss };
    reached("a lost child starts empty");
    // Its first transfer may have been under way.
    await store.write(emptying(family), { sync: "always" });
    return restorePartition(store, family, settings);
  }

  async #open(partition: PartitionId): Promise<void> {
    if (this.#isStopped || this.#replicas.has(partition)) return;
    if (!this.#isHeld(partition)) {
      this.#waiting.delete(partition);
      if (this.#isChild(partition)) this.get(parentOf(this.#foundingCount, partition))?.twin.drop(partition);
      return;
    }
    const configuration = this.configurationOf(partition)!;
    const system = partition === SYSTEM_PARTITION;
    const { store, settings } = this.#context;
    const { machine, systemMachine, onSystemApplied } = this.#options;
    const family: Family = system ? store.systemFamily : familyOf(store, partition);
    const read = await (this.#isChild(partition)
      ? this.#restoreChild(partition, configuration)
      : restorePartition(store, family, settings));
    if (read === undefined) return void this.#waiting.add(partition);
    const state = this.#options.storeState?.();
    const found = state !== undefined && isDistrusted(state) ? withLostState(read) : read;
    // A new learner starts with a snapshot, because the log may have been trimmed (R18).
    const waits = configuration.learners.includes(this.#context.self) && isBlank(found);
    const mustFollow =
      this.#isAfterLoss &&
      found.tail.lastIndex === 0 &&
      votersOf(configuration).some((voter) => voter !== this.#context.self);
    const restored = { ...found, complete: found.complete && !waits };
    const range = rangeOf(
      { partition: system ? 0 : partition, foundingCount: this.#foundingCount },
      restored.range,
    );
    const twin = system ? undefined : await restoreTwin(store, range, restored.complete);
    const replica = new PartitionReplica({
      context: this.#context,
      partition,
      family,
      configuration,
      machine: system ? systemMachine : machine,
      restored,
      standing: firstStanding(restored, { hasDamagedTail: state?.kind === "damaged", mustFollow }),
      range,
      host: this,
      twin,
      ...(system && onSystemApplied !== undefined ? { onApplied: onSystemApplied } : {}),
    });
    if (this.#isAfterLoss) this.#skipLostRounds(replica);
    this.#replicas.set(partition, replica);
    this.#empty.delete(partition);
    this.#waiting.delete(partition);
    if (waits) replica.catchUp.startAsLearner(this.#context.clock.monotonicMs());
    // Notify the outbox listener, because changes may be left over from when the replica was last open.
    if (!system) this.#context.onOutbox(partition);
  }
}
