/**
 * Holds a node's current topology. It persists each new one before anything acts on it, and
 * then reconfigures replication. Topologies are applied one at a
 * time, and superseded ones are skipped. Skipping is safe because a node with the later topology rejects all older
 * epochs anyway (R29, R30).
 */
import type { NodeId } from "../../core/ids.js";
import { depthOf } from "../../core/partition-map.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import { configurationOf, systemConfigurationOf, type Configuration } from "../../ring/configuration.js";
import { memberOf, type Topology } from "../../ring/topology.js";
import type { Store } from "../../storage/store.js";
import { storeTopology } from "./topology-record.js";
import type { NodeVersions } from "./upgrade.js";

export interface TopologyApplierOptions {
  readonly self: NodeId;
  readonly store: Store;
  readonly versions: Pick<NodeVersions, "recordVersion">;
  readonly replication: ReplicationDriver;
  /** The topology that replication was started with. */
  readonly topology: Topology;
  /** Resolves when the store has families for so many partitions (L14). */
  readonly growStore: (partitionCount: number) => Promise<void>;
  /** Called once a newer topology is persisted and active. */
  readonly onChange: (topology: Topology, before: Topology) => void;
  readonly fail: (error: unknown) => void;
}

/** Returns the replication configurations, indexed by partition, with the system group's last. */
export function configurationsOf(topology: Topology): Configuration[] {
  const partitions = topology.partitions.map((one, partition) => {
    const depth = depthOf(topology.foundingCount, topology.partitionCount, partition);
    return { ...configurationOf(one), ...(depth > 0 && { depth }) };
  });
  return [...partitions, systemConfigurationOf(topology)];
}

export class TopologyApplier {
  readonly #options: TopologyApplierOptions;
  #topology: Topology;
  /** The newest topology that is waiting to be applied, or else the active one. */
  #newest: Topology;
  #isQueued = false;
  #work: Promise<void> = Promise.resolve();
  #isStopped = false;

  constructor(options: TopologyApplierOptions) {
    this.#options = options;
    this.#topology = options.topology;
    this.#newest = options.topology;
  }

  /** The newest topology that is persisted and active. */
  get topology(): Topology {
    return this.#topology;
  }

  /** The newest topology adopted so far, which may not be active yet. */
  get newest(): Topology {
    return this.#newest;
  }

  /** Persists the topology that replication was started with. */
  start(): Promise<void> {
    return storeTopology(this.#options.store, this.#topology);
  }

  /** Queues a topology that `judgeTopology` has accepted. */
  adopt(topology: Topology): void {
    this.#newest = topology;
    if (!this.#isQueued) void this.run(() => this.#applyNewest());
    this.#isQueued = true;
  }

  /** Ignores later topologies and tasks. Resolves when the queued ones have ended, so that the store can be closed. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#work;
  }

  /** Runs `task` serially with other tasks and with topology updates. */
  run(task: () => Promise<void>): Promise<void> {
    if (!this.#isStopped) this.#work = this.#work.then(task).catch(this.#options.fail);
    return this.#work;
  }

  async #applyNewest(): Promise<void> {
    const topology = this.#newest;
    const before = this.#topology;
    const { self, store, versions, replication, onChange } = this.#options;
    this.#isQueued = false;
    if (topology.clusterVersion > before.clusterVersion)
      await versions.recordVersion(topology.clusterVersion);
    // A node that has joined since the split began, or whose directory is older, has not had its turn.
    if (topology.partitionCount > store.partitionCount)
      await this.#options.growStore(topology.split?.count ?? topology.partitionCount);
    await storeTopology(store, topology);
    if (memberOf(topology, self) !== undefined) await replication.reconfigure(configurationsOf(topology));
    this.#topology = topology;
    onChange(topology, before);
  }
}
