/** A simulated cluster: real replication drivers over disks in memory, a simulated network and virtual time. */
import { nextBetween } from "../../core/random.js";
import type { NodeId } from "../../core/ids.js";
import type { Corruption } from "../../replication/context/integrity.js";
import type { PartitionMachine } from "../../replication/machine.js";
import type { ReplicationDriver, ReplicationOptions } from "../../replication/replication-driver.js";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import type { ReplicationSettings } from "../../replication/settings.js";
import type { Transport } from "../../replication/transport.js";
import type { Configuration } from "../../ring/configuration.js";
import type { RowCache } from "../../storage/cache/row-cache.js";
import type { Mutation } from "../../storage/store.js";
import { Skew, type SimulatedClock } from "./world/clock.js";
import type { SimulatedDisk } from "./world/disk.js";
import { FlippedBits, type FlipPlace } from "./world/flipped-bits.js";
import { IntegrityTotal } from "./integrity-total.js";
import { Network } from "./world/network.js";
import { SimulatedNode } from "./node.js";
import type { World } from "./world/world.js";

/** Sees what nodes do while they run. */
export interface ClusterObserver {
  /** A life of a node begins; its disk can be read. */
  started(node: SimulatedNode): void;
  /** It has read its disk, and has not yet done anything. */
  ready(node: SimulatedNode): void;
  /** The node has written to its disk. */
  written(node: SimulatedNode, disk: SimulatedDisk, mutations: readonly Mutation[]): void;
  /** The node has handled a message. */
  turned(node: SimulatedNode): void;
  /** The node ended itself, because its store failed. */
  stopped(node: SimulatedNode): void;
  /** The node has found that it, or a replica that it compared with its own, holds something wrong. */
  corrupted(node: SimulatedNode, found: Corruption): void;
}

/** What one life of a node runs above replication. */
export interface NodeLayer extends Pick<
  ReplicationOptions,
  "machine" | "onSystemApplied" | "onOutbox" | "onCommandBug"
> {
  /** Replication has read the disk, and has not yet heard of anybody. */
  start(replication: ReplicationDriver, cache: RowCache): Promise<void>;
}

export interface ClusterOptions {
  readonly nodeCount: number;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  readonly settings?: Partial<ReplicationSettings>;
  /** Of each node's row cache. Default: roomy, tiny or none, by the seed. */
  readonly cacheBytes?: number;
  readonly machine?: () => PartitionMachine;
  /** What runs above replication, instead of `machine`. */
  readonly layer?: (node: SimulatedNode, life: { clock: SimulatedClock; transport: Transport }) => NodeLayer;
  /** Whether the nodes take one of them to be about to stop. Default: none. */
  readonly isLeaving?: (nodeId: NodeId) => boolean;
  /** Rows in which bits flip. Default: those of the registers. */
  readonly flipPlaces?: (partition: number) => readonly FlipPlace[];
  /** Bounds of the time that a durable write takes, in milliseconds. Default 0.2 to 2. */
  readonly syncMs?: readonly [number, number];
  /** Small random delays at the store and at the ends of turns. Default false. */
  readonly buggify?: boolean;
  readonly observer?: ClusterObserver;
}

/** The replicas of one partition that are up. */
export interface PartitionReplicas {
  readonly partition: number;
  readonly replicas: readonly { readonly node: SimulatedNode; readonly replica: PartitionReplica }[];
}

export class SimulatedCluster {
  readonly world: World;
  readonly network: Network;
  readonly flips = new FlippedBits();
  /** What lives that are over have found. */
  readonly integrity = new IntegrityTotal();
  readonly options: ClusterOptions;
  /** By partition; the last one is the system group's. */
  configurations: readonly Configuration[];
  readonly nodes: readonly SimulatedNode[];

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
      return new SimulatedNode(this, nodeId, skew);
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

  /** The nodes in ring order from a partition's point on: its replicas come first. */
  ringOf(partition: number): string[] {
    return this.nodes.map((_, i) => this.nodes[(partition + i) % this.nodes.length]!.nodeId);
  }

  nodeOf(nodeId: NodeId): SimulatedNode {
    return this.nodes.find((node) => node.nodeId === nodeId)!;
  }

  get nodesUp(): SimulatedNode[] {
    return this.nodes.filter((node) => node.isUp);
  }

  async start(): Promise<void> {
    await this.world.within(5_000, Promise.all(this.nodes.map((node) => node.start())));
  }

  /** Starts a node while the world runs. */
  startNode(node: SimulatedNode): Promise<void> {
    return this.world.within(5_000, node.start());
  }
}
