/** Opens and closes a node's replicas as configurations change, and manages the data left by closed replicas. */
import type { NodeId, PartitionId } from "../core/ids.js";
import { votersOf, type Configuration } from "../ring/configuration.js";
import type { Family } from "../storage/store.js";
import { isReplica, isVoter, replicasOf } from "./consensus/quorum.js";
import type { NodeContext } from "./context/node-context.js";
import { withLostState, isBlank, restorePartition } from "./log/restore.js";
import type { PartitionMachine } from "./machine.js";
import type { OnApplied } from "./partition/applied-state.js";
import { isCorrupt } from "./log/records.js";
import { PartitionReplica } from "./partition/partition-replica.js";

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
  /** Configurations by partition number; the last one is the system group's. */
  readonly configurations: readonly Configuration[];
  /** Called when the system group's state changes on this node. */
  readonly onSystemApplied?: OnApplied;
  /** Whether the store may have lost synced writes. If so, its replicas cannot vote until they are rebuilt (R16). */
  readonly distrusted?: () => boolean;
  /**
   * Whether the journal's last record was damaged. If so, replicas compare logs with their peers before they vote
   * (R39).
   */
  readonly hasDamagedTail?: () => boolean;
  /** Whether an operator has allowed this start even though the store may have lost promises and entries. */
  readonly isLossAccepted?: boolean;
  /** Whether the cluster does not know of an accepted loss yet, also from an earlier start. */
  readonly hasUnrecordedLoss?: boolean;
}

export class OpenReplicas {
  readonly #context: NodeContext;
  readonly #options: OpenReplicasOptions;
  readonly #systemPartition: PartitionId;
  readonly #replicas = new Map<PartitionId, PartitionReplica>();
  /** Partitions without a replica that are known to have no data here, so that `leftovers` need not look again. */
  readonly #empty = new Set<PartitionId>();
  #configurations: readonly Configuration[];
  #peers: ReadonlySet<NodeId>;

  constructor(context: NodeContext, options: OpenReplicasOptions) {
    this.#context = context;
    this.#options = options;
    this.#systemPartition = options.configurations.length - 1;
    this.#configurations = [...options.configurations];
    this.#peers = this.#findPeers();
  }

  /** The configurations of all partitions, including those not held here, by partition number. */
  get configurations(): readonly Configuration[] {
    return this.#configurations;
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
  open(): Promise<unknown> {
    return Promise.all(this.#configurations.map((_, partition) => this.#open(partition)));
  }

  /**
   * Applies newer configurations, which must already be on disk. Opens the replicas that this node has gained and
   * closes those it has lost, leaving their data in place. Calls must not overlap.
   */
  async reconfigure(configurations: readonly Configuration[]): Promise<void> {
    this.#configurations = [...configurations];
    this.#peers = this.#findPeers();
    const closed: Promise<void>[] = [];
    for (const [partition, configuration] of configurations.entries()) {
      const replica = this.#replicas.get(partition);
      if (replica === undefined) continue;
      if (isReplica(configuration, this.#context.self)) {
        replica.configure(configuration);
      } else {
        this.#replicas.delete(partition);
        closed.push(replica.close());
      }
    }
    await Promise.all(closed);
    if (closed.length > 0) await this.#writesDone();
    await this.open();
  }

  /**
   * Returns the partitions that this node no longer holds but still has data for. Must not be called during
   * `reconfigure`.
   */
  async leftovers(): Promise<PartitionId[]> {
    const { store } = this.#context;
    const others = [...this.#configurations.keys()].filter(
      (partition) =>
        partition !== this.#systemPartition && !this.#replicas.has(partition) && !this.#empty.has(partition),
    );
    const hasData = await Promise.all(
      others.map((partition) =>
        store.scan(partition, { ...WHOLE_FAMILY, limit: 1 }).then(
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
    await this.#context.store.write([{ family: partition, key: gte, end: lt }], { sync: "none" });
  }

  /** Returns the approximate size on disk of this node's replica of a partition. */
  bytesOf(partition: PartitionId): Promise<number> {
    return this.#context.store.approximateBytes(partition, WHOLE_FAMILY);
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

  async #open(partition: PartitionId): Promise<void> {
    const configuration = this.#configurations[partition]!;
    if (!isReplica(configuration, this.#context.self) || this.#replicas.has(partition)) return;
    const system = partition === this.#systemPartition;
    const { store, settings } = this.#context;
    const { machine, systemMachine, onSystemApplied } = this.#options;
    const family: Family = system ? store.systemFamily : partition;
    const read = await restorePartition(store, family, settings);
    const found = this.#options.distrusted?.() === true ? withLostState(read) : read;
    // A new learner starts with a snapshot, because the log may have been trimmed (R18).
    const waits = configuration.learners.includes(this.#context.self) && isBlank(found);
    const hasDamagedTail = !found.forgotten && this.#options.hasDamagedTail?.() === true;
    const hasLostLog =
      this.#options.hasUnrecordedLoss === true &&
      found.tail.lastIndex === 0 &&
      votersOf(configuration).some((voter) => voter !== this.#context.self);
    const restored = { ...found, complete: found.complete && !waits, hasDamagedTail, hasLostLog };
    const replica = new PartitionReplica({
      context: this.#context,
      partition,
      family,
      configuration,
      machine: system ? systemMachine : machine,
      restored,
      ...(system && onSystemApplied !== undefined ? { onApplied: onSystemApplied } : {}),
    });
    if (this.#options.isLossAccepted === true) this.#skipLostRounds(replica);
    this.#replicas.set(partition, replica);
    this.#empty.delete(partition);
    if (waits) replica.catchUp.startAsLearner(this.#context.clock.monotonicMs());
    // Notify the outbox listener, because changes may be left over from when the replica was last open.
    if (!system) this.#context.onOutbox(partition);
  }
}
