/** What faults and checks need to know about a cluster, whichever program its processes run. */
import { nextBetween, nextInteger, type Random } from "../../core/random.js";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import type { Environment, ProcessOptions, SimulatedProcess } from "./process.js";
import { Skew } from "./world/clock.js";
import { FlippedBits, type FlipPlace } from "./world/flipped-bits.js";
import { Network } from "./world/network.js";
import type { World } from "./world/world.js";

/** The running replicas of one partition. */
export interface PartitionReplicas<Node> {
  readonly partition: number;
  readonly replicas: readonly { readonly node: Node; readonly replica: PartitionReplica }[];
}

export abstract class ProcessGroup<
  Node extends SimulatedProcess = SimulatedProcess,
  Options extends ProcessOptions = ProcessOptions,
> implements Environment {
  readonly world: World;
  readonly network: Network;
  readonly flips = new FlippedBits();
  readonly options: Options;
  /** Includes the nodes that are down or gone. */
  readonly nodes: Node[] = [];
  /** Counters of the processes that have exited. */
  readonly integrity = { scrubs: 0, scrubsGivenUp: 0, rowsHealed: 0, quarantines: 0 };
  readonly #byName = new Map<string, Node>();
  readonly #clocks: Random;

  constructor(world: World, options: Options) {
    this.world = world;
    this.options = options;
    this.network = new Network(world);
    this.#clocks = world.stream("clocks");
  }

  /** The number of replicas that a partition has when nothing is moving. */
  abstract replicaCountOf(partition: number): number;
  /** The key ranges in which bits may flip. */
  abstract flipPlaces(partition: number): readonly FlipPlace[];

  /** Only a split changes it. */
  get partitionCount(): number {
    return this.options.partitionCount;
  }

  get nodesUp(): Node[] {
    return this.nodes.filter((node) => node.isUp);
  }

  get partitions(): PartitionReplicas<Node>[] {
    const { nodesUp } = this;
    return Array.from({ length: this.partitionCount }, (_, partition) => this.replicasOf(partition, nodesUp));
  }

  /** Returns a partition's replicas on the running nodes. Also accepts the system group. */
  replicasOf(partition: number, nodesUp = this.nodesUp): PartitionReplicas<Node> {
    const replicas = nodesUp.flatMap((node) => {
      const replica = node.driver.replicaOf(partition);
      return replica === undefined ? [] : [{ node, replica }];
    });
    return { partition, replicas };
  }

  nodeOf(name: string): Node {
    if (!this.#byName.has(name)) for (const node of this.nodes) this.#byName.set(node.name, node);
    return this.#byName.get(name)!;
  }

  /** Returns a random node that is up, if there is one. */
  anyNode(random: Random): Node | undefined {
    const up = this.nodesUp;
    return up[nextInteger(random, Math.max(1, up.length))];
  }

  leaderOf(partition: number): Node | undefined {
    return this.nodesUp.find(({ driver }) => driver.replicaOf(partition)?.consensus.isOpen);
  }

  exiting({ driver }: SimulatedProcess): void {
    for (const name of ["scrubs", "scrubsGivenUp", "rowsHealed", "quarantines"] as const)
      this.integrity[name] += driver.counters[name];
  }

  /** Returns clocks that are slightly wrong. */
  protected newSkew(): Skew {
    return new Skew(this.world, {
      wallOffsetMs: nextBetween(this.#clocks, -2_000, 2_000),
      rate: nextBetween(this.#clocks, 0.99, 1.01),
    });
  }
}
