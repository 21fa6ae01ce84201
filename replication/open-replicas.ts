/** The replicas that one node has open. It follows the configurations, and knows the data that closed replicas left. */
import type { NodeId, PartitionId } from "../core/ids.js";
import type { Configuration } from "../ring/configuration.js";
import type { Family } from "../storage/store.js";
import { isReplica, isVoter, replicasOf } from "./consensus/quorum.js";
import type { NodeContext } from "./context/node-context.js";
import { amnesiac, isBlank, restorePartition } from "./log/restore.js";
import type { PartitionMachine } from "./machine.js";
import type { OnApplied } from "./partition/applied-state.js";
import { PartitionReplica } from "./partition/partition-replica.js";

/** Every key of a column family: the first byte is the kind of record. */
const WHOLE_FAMILY = { gte: Uint8Array.of(0), lt: Uint8Array.of(0xff) };

/** More elections than one partition can have had in what a store has lost. */
const ROUNDS_SKIPPED = 10_000;

export interface OpenReplicasOptions {
  /** The meaning of the partitions' commands, and of the system group's. */
  readonly machine: PartitionMachine;
  readonly systemMachine: PartitionMachine;
  /** Configurations by partition number; the last one is the system group's. */
  readonly configurations: readonly Configuration[];
  /** The system group's state changed on this node. */
  readonly onSystemApplied?: OnApplied;
  /** Whether the store may have forgotten what it had synced: then its replicas have no vote until they are rebuilt (R16). */
  readonly distrusted?: () => boolean;
  /** Whether the journal's last record was damaged: then replicas compare logs with their peers before they vote (R39). */
  readonly hasDamagedTail?: () => boolean;
  /** Whether an operator has accepted, for this start, that the store may have lost promises and entries. */
  readonly isLossAccepted?: boolean;
}

export class OpenReplicas {
  readonly #context: NodeContext;
  readonly #options: OpenReplicasOptions;
  readonly #systemPartition: PartitionId;
  readonly #replicas = new Map<PartitionId, PartitionReplica>();
  #configurations: readonly Configuration[];
  #peers: ReadonlySet<NodeId>;

  constructor(context: NodeContext, options: OpenReplicasOptions) {
    this.#context = context;
    this.#options = options;
    this.#systemPartition = options.configurations.length - 1;
    this.#configurations = [...options.configurations];
    this.#peers = this.#findPeers();
  }

  /** Of all partitions, held here or not, by partition number. */
  get configurations(): readonly Configuration[] {
    return this.#configurations;
  }

  /** All other nodes that take part in the configurations. */
  get peers(): ReadonlySet<NodeId> {
    return this.#peers;
  }

  /** Always the same map: it changes as replicas open and close. */
  get byPartition(): ReadonlyMap<PartitionId, PartitionReplica> {
    return this.#replicas;
  }

  get(partition: PartitionId): PartitionReplica | undefined {
    return this.#replicas.get(partition);
  }

  values(): IterableIterator<PartitionReplica> {
    return this.#replicas.values();
  }

  /** Reads from disk every replica that this node holds and has not opened yet. */
  open(): Promise<unknown> {
    return Promise.all(this.#configurations.map((_, partition) => this.#open(partition)));
  }

  /**
   * Takes over newer configurations, which must be on disk: opens the replicas that this node holds from now on, and
   * closes those that it does not hold any more, whose data stay. Not to be called again before it has resolved.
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

  /** Partitions that this node does not hold and has data of. Not to be called while `reconfigure` is under way. */
  async leftovers(): Promise<PartitionId[]> {
    const { store } = this.#context;
    const others = [...this.#configurations.keys()].filter(
      (partition) => partition !== this.#systemPartition && !this.#replicas.has(partition),
    );
    const rows = await Promise.all(
      others.map((partition) => store.scan(partition, { ...WHOLE_FAMILY, limit: 1 })),
    );
    return others.filter((_, i) => rows[i]!.length > 0);
  }

  /** Deletes the data of a partition that this node does not hold. Not to be called while `reconfigure` is under way. */
  async dropData(partition: PartitionId): Promise<void> {
    if (this.#replicas.has(partition)) throw new Error(`partition ${partition} has a replica on this node`);
    const { gte, lt } = WHOLE_FAMILY;
    await this.#context.store.write([{ family: partition, key: gte, end: lt }], { sync: "none" });
  }

  /** Bytes on disk of this node's replica of a partition, roughly. */
  bytesOf(partition: PartitionId): Promise<number> {
    return this.#context.store.approximateBytes(partition, WHOLE_FAMILY);
  }

  #findPeers(): ReadonlySet<NodeId> {
    const peers = new Set(this.#configurations.flatMap(replicasOf));
    peers.delete(this.#context.self);
    return peers;
  }

  /** Resolves when every write called before can be read: whoever opens a replica again must see them. */
  #writesDone(): Promise<void> {
    const { store } = this.#context;
    return store.write([{ family: store.nodeFamily, key: Uint8Array.of(0) }], { sync: "none" });
  }

  /**
   * Makes every ballot that this voter helps to elect newer than those it has forgotten. Otherwise a node that returns
   * with the lost entries could overrule all that was written since (R40). The clock helps if the whole promise is lost
   * and rounds were skipped before.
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
    const found = this.#options.distrusted?.() === true ? amnesiac(read) : read;
    // A learner begins with a copy: the log may not reach back to its first entry (R18).
    const waits = configuration.learners.includes(this.#context.self) && isBlank(found);
    const hasDamagedTail = !found.forgotten && this.#options.hasDamagedTail?.() === true;
    const restored = { ...found, complete: found.complete && !waits, hasDamagedTail };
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
    // The data may be from an earlier time, with changes that wait since then.
    if (!system) this.#context.onOutbox(partition);
  }
}
