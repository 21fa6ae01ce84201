/** A cluster of nodes that run only the replication layer. */
import type { NodeId } from "../../../core/ids.js";
import {
  LOG_END,
  LOG_START,
  OPERATIONS_END,
  OPERATIONS_START,
  PROMISE_KEY,
} from "../../../replication/log/records.js";
import type { PartitionMachine } from "../../../replication/machine.js";
import type { ReplicationDriver, ReplicationOptions } from "../../../replication/replication-driver.js";
import type { Configuration } from "../../../ring/configuration.js";
import type { ProcessOptions } from "../process.js";
import { ProcessGroup } from "../process-group.js";
import type { FlipPlace } from "../world/flipped-bits.js";
import type { World } from "../world/world.js";
import { ReplicaNode } from "./replica-node.js";

/** Prefix for keys that clients write but never read. They sort after the partition's other keys. */
export const unreadKeyPrefix = (partition: number): string => `p${partition}s`;

/** What a test runs on top of replication. Each restart creates a new one. */
export interface NodeLayer extends Pick<
  ReplicationOptions,
  "machine" | "onSystemApplied" | "onOutbox" | "onCommandBug"
> {
  /** Called after replication has loaded the disk and before it receives any messages. */
  start(replication: ReplicationDriver): Promise<void>;
}

export interface ClusterOptions extends ProcessOptions {
  readonly nodeCount: number;
  readonly replicationFactor: number;
  /** Defaults to the newest. */
  readonly clusterVersion?: number;
  readonly machine?: () => PartitionMachine;
  /** Creates the layer above replication. If set, the layer's state machine is used instead of `machine`. */
  readonly layer?: (node: ReplicaNode) => NodeLayer;
  /** Whether peers consider a node to be shutting down. Defaults to false for all nodes. */
  readonly isLeaving?: (nodeId: NodeId) => boolean;
}

export class ReplicaCluster extends ProcessGroup<ReplicaNode, ClusterOptions> {
  /** Indexed by partition. The last entry is for the system group. */
  configurations: readonly Configuration[];

  constructor(world: World, options: ClusterOptions) {
    super(world, options);
    for (let i = 1; i <= options.nodeCount; i++)
      this.nodes.push(new ReplicaNode(this, `n${i}`, this.newSkew()));
    this.configurations = Array.from({ length: options.partitionCount + 1 }, (_, partition) => {
      const voters = this.ringOf(partition);
      const others = voters.splice(options.replicationFactor);
      return { epoch: 1, voters: [voters], learners: partition === options.partitionCount ? others : [] };
    });
  }

  /** Returns the nodes in ring order, starting with the partition's replicas. */
  ringOf(partition: number): string[] {
    return this.nodes.map((_, i) => this.nodes[(partition + i) % this.nodes.length]!.nodeId);
  }

  async start(): Promise<void> {
    await this.world.within(5_000, Promise.all(this.nodes.map((node) => node.start())));
  }

  /** Starts a node and advances the simulation until it is up. */
  startNode(node: ReplicaNode): Promise<void> {
    return this.world.within(5_000, node.start());
  }

  replicaCountOf(): number {
    return this.options.replicationFactor;
  }

  /**
   * Bits flip in rows that the database's checksum covers, which makes reads of them fail; in replication records, which
   * have their own checksum; and past all checksums in rows that no client reads, so that only a scrub can find them.
   */
  flipPlaces(partition: number): FlipPlace[] {
    const unread = Buffer.concat([Uint8Array.of(1), Buffer.from(unreadKeyPrefix(partition))]);
    return [
      { gte: Uint8Array.of(1), lt: unread, kind: "noticed" },
      { gte: OPERATIONS_START, lt: OPERATIONS_END, kind: "noticed" },
      { gte: LOG_START, lt: LOG_END, kind: "silent" },
      { gte: PROMISE_KEY, lt: Uint8Array.of(...PROMISE_KEY, 0), kind: "silent" },
      // Listed twice to favor corruption that only a scrub can detect.
      { gte: unread, lt: LOG_START, kind: "silent" },
      { gte: unread, lt: LOG_START, kind: "silent" },
    ];
  }
}
