/** A simulated cluster of real replication drivers, with in-memory disks, a simulated network and virtual time. */
import { nextBetween } from "../../../core/random.js";
import type { NodeId } from "../../../core/ids.js";
import type { Corruption } from "../../../replication/context/integrity.js";
import type { PartitionMachine } from "../../../replication/machine.js";
import type { ReplicationDriver, ReplicationOptions } from "../../../replication/replication-driver.js";
import type { PartitionReplica } from "../../../replication/partition/partition-replica.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import type { Transport } from "../../../replication/transport.js";
import type { Configuration } from "../../../ring/configuration.js";
import type { RowCache } from "../../../storage/cache/row-cache.js";
import type { Mutation } from "../../../storage/store.js";
import { Skew, type SimulatedClock } from "../world/clock.js";
import type { SimulatedDisk } from "../world/disk.js";
import { FlippedBits, type FlipPlace } from "../world/flipped-bits.js";
import { IntegrityTotal } from "../integrity-total.js";
import { Network } from "../world/network.js";
import { ReplicaNode } from "./replica-node.js";
import type { World } from "../world/world.js";

/** Callbacks for observing nodes during a run. */
export interface ClusterObserver {
  /** The node's process has started, and its disk can be read. */
  started(node: ReplicaNode): void;
  /** The node has loaded its disk but has not done anything else yet. */
  ready(node: ReplicaNode): void;
  written(node: ReplicaNode, disk: SimulatedDisk, mutations: readonly Mutation[]): void;
  /** The node has handled a message. */
  messageHandled(node: ReplicaNode): void;
  /** The node exited because its store failed. */
  stopped(node: ReplicaNode): void;
  /** The node found corruption, either in its own replica or while comparing it with another node's replica. */
  corrupted(node: ReplicaNode, found: Corruption): void;
}

/** The layer that a node runs on top of replication. Each restart creates a new one. */
export interface NodeLayer extends Pick<
  ReplicationOptions,
  "machine" | "onSystemApplied" | "onOutbox" | "onCommandBug"
> {
  /** Called after replication has loaded the disk and before it receives any messages. */
  start(replication: ReplicationDriver, cache: RowCache): Promise<void>;
  /** Receives the control messages, which replication ignores. */
  readonly onControl?: (from: NodeId, bytes: Uint8Array) => void;
}

export interface ClusterOptions {
  readonly nodeCount: number;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  readonly settings?: Partial<ReplicationSettings>;
  /** Size of each node's row cache. By default, the seed selects a large cache, a tiny one or none. */
  readonly cacheBytes?: number;
  readonly machine?: () => PartitionMachine;
  /** Creates the layer above replication. If set, the layer's state machine is used instead of `machine`. */
  readonly layer?: (node: ReplicaNode, life: { clock: SimulatedClock; transport: Transport }) => NodeLayer;
  /** Whether peers consider a node to be shutting down. Defaults to false for all nodes. */
  readonly isLeaving?: (nodeId: NodeId) => boolean;
  /** Key ranges in which bits may flip. Defaults to the ranges of the register workload. */
  readonly flipPlaces?: (partition: number) => readonly FlipPlace[];
  /** Minimum and maximum latency of a durable write, in milliseconds. Defaults to 0.2 and 2. */
  readonly syncMs?: readonly [number, number];
  /** Adds small random delays in the store and at the end of each turn. Defaults to false. */
  readonly buggify?: boolean;
  /** If set, background work always yields to clients, and gets this share of the time (S25). */
  readonly backgroundPercent?: number | undefined;
  readonly observer?: ClusterObserver;
}

/** The running replicas of one partition. */
export interface PartitionReplicas {
  readonly partition: number;
  readonly replicas: readonly { readonly node: ReplicaNode; readonly replica: PartitionReplica }[];
}

export class ReplicaCluster {
  readonly world: World;
  readonly network: Network;
  readonly flips = new FlippedBits();
  /** Integrity counters accumulated from processes that have exited. */
  readonly integrity = new IntegrityTotal();
  readonly options: ClusterOptions;
  /** Indexed by partition. The last entry is for the system group. */
  configurations: readonly Configuration[];
  readonly nodes: readonly ReplicaNode[];

  constructor(world: World, options: ClusterOptions) {
    this.world = world;
    this.options = options;
    this.network = new Network(world);
    const ids = Array.from({ length: options.nodeCount }, (_, i) => `n${i + 1}`);
    this.configurations = Array.from({ length: options.partitionCount + 1 }, (_, partition) => {
      const voters = ids.map((_, i) => ids[(partition + i) % ids.length]!);
      const others = voters.splice(options.replicationFactor);
      return { epoch: 1, voters: [voters], learners: partition === options.partitionCount ? others : [] };
    });
    const random = world.stream("clocks");
    this.nodes = ids.map((nodeId) => {
      const skew = new Skew(world, {
        wallOffsetMs: nextBetween(random, -2_000, 2_000),
        rate: nextBetween(random, 0.99, 1.01),
      });
      return new ReplicaNode(this, nodeId, skew);
    });
  }

  get partitions(): PartitionReplicas[] {
    return Array.from({ length: this.options.partitionCount }, (_, partition) => ({
      partition,
      replicas: this.nodes.flatMap((node) => {
        const replica = node.isUp ? node.driver.replicaOf(partition) : undefined;
        return replica === undefined ? [] : [{ node, replica }];
      }),
    }));
  }

  /** Returns the nodes in ring order, starting with the partition's replicas. */
  ringOf(partition: number): string[] {
    return this.nodes.map((_, i) => this.nodes[(partition + i) % this.nodes.length]!.nodeId);
  }

  nodeOf(nodeId: NodeId): ReplicaNode {
    return this.nodes.find((node) => node.nodeId === nodeId)!;
  }

  get nodesUp(): ReplicaNode[] {
    return this.nodes.filter((node) => node.isUp);
  }

  async start(): Promise<void> {
    await this.world.within(5_000, Promise.all(this.nodes.map((node) => node.start())));
  }

  /** Starts a node and advances the simulation until it is up. */
  startNode(node: ReplicaNode): Promise<void> {
    return this.world.within(5_000, node.start());
  }
}
