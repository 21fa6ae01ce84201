/**
 * Predicts the nodes' CPU load after a move (S33). Nodes measure the work of each replica, but that is only a part of what its
 * requests cost. So the model takes from the work only the proportions, and their scale from the CPU load.
 */
import type { NodeId, PartitionId } from "../../core/ids.js";
import { sum } from "../../core/lists.js";
import { preferredLeaderOf, type LoadMove, type Topology } from "../../ring/topology.js";

/** What one node has measured over a few seconds. */
export interface NodeLoad {
  /** The share of its CPU time that it has used, from 0 to 1. */
  readonly cpu: number;
  /** How much of a core its main thread may use, up to 1. */
  readonly cores: number;
  /** The share of its disk that is in use. */
  readonly diskUsed: number;
  /** The share of the time that all its replicas have taken. */
  readonly work: number;
  /** The busiest replicas. */
  readonly replicas: readonly (readonly [partition: PartitionId, work: number, isLeader: boolean])[];
}

/** The load of every member at about the same time. */
export type LoadSample = ReadonlyMap<NodeId, NodeLoad>;

export type Shift = Pick<LoadMove, "kind" | "partition" | "from" | "to">;

export interface ModelNode {
  readonly nodeId: NodeId;
  readonly cores: number;
  cpu: number;
  work: number;
  readonly replicas: Map<PartitionId, number>;
}

/** The work that a move takes along, the CPU load that leaves one node, and the load that reaches the other. */
interface Effect {
  readonly work: number;
  readonly relief: number;
  readonly burden: number;
}

export class LoadModel {
  readonly nodes = new Map<NodeId, ModelNode>();

  /** Returns what the sample would have been if the moves that were under way, or have begun since, had been done. */
  static of(topology: Topology, sample: LoadSample): LoadModel {
    const model = new LoadModel();
    for (const [nodeId, { cpu, cores, work, replicas }] of sample)
      model.nodes.set(nodeId, {
        nodeId,
        cpu,
        cores,
        work,
        replicas: new Map(replicas.map(([id, own]) => [id, own])),
      });
    for (const [from, { replicas }] of sample)
      for (const [partition, , isLeader] of replicas) {
        const configuration = topology.partitions[partition];
        if (!isLeader || configuration === undefined) continue;
        const to = preferredLeaderOf(configuration);
        if (to !== from) model.apply({ kind: "leader", partition, from, to });
      }
    for (const partition of topology.balancing?.copying ?? []) {
      const { replicas, target = replicas } = topology.partitions[partition]!;
      for (const [i, from] of replicas.entries())
        if (target[i] !== from) model.apply({ kind: "replica", partition, from, to: target[i]! });
    }
    return model;
  }

  static averageOf(models: readonly LoadModel[]): LoadModel {
    const average = new LoadModel();
    for (const [nodeId, { cores }] of models.at(-1)!.nodes) {
      const node = { nodeId, cores, cpu: 0, work: 0, replicas: new Map<PartitionId, number>() };
      for (const { cpu, work, replicas } of models.map(({ nodes }) => nodes.get(nodeId)!)) {
        node.cpu += cpu / models.length;
        node.work += work / models.length;
        for (const [id, own] of replicas)
          node.replicas.set(id, (node.replicas.get(id) ?? 0) + own / models.length);
      }
      average.nodes.set(nodeId, node);
    }
    return average;
  }

  meanOf(stat: "cpu" | "work"): number {
    return sum(Array.from(this.nodes.values(), (node) => node[stat])) / this.nodes.size;
  }

  effectOf({ kind, partition, from, to }: Shift): Effect {
    const [source, target] = [this.nodes.get(from)!, this.nodes.get(to)!];
    // A leader and its follower swap roles, so only the difference moves. Any replica can serve reads.
    const work = (source.replicas.get(partition) ?? 0) - (target.replicas.get(partition) ?? 0);
    if (work <= 0 || source.work <= 0) return { work: 0, relief: 0, burden: 0 };
    // At most, the replicas cause all of the node's load. But the other node already pays for following, so the work that it
    // does less explains only the load that it has less. Then a partition that is the whole difference never seems worth moving.
    const scaleMax = source.cpu / source.work;
    const isExplained = kind === "leader" && source.work > target.work && source.cpu > target.cpu;
    const scale = isExplained ? (source.cpu - target.cpu) / (source.work - target.work) : scaleMax;
    const relief = work * Math.min(scaleMax, Math.max(1, scale));
    return { work, relief, burden: (relief * source.cores) / target.cores };
  }

  apply(shift: Shift): void {
    const { work, relief, burden } = this.effectOf(shift);
    this.#add(shift.from, shift.partition, -work, -relief);
    this.#add(shift.to, shift.partition, work, burden);
  }

  #add(nodeId: NodeId, partition: PartitionId, work: number, cpu: number): void {
    const node = this.nodes.get(nodeId)!;
    node.cpu += cpu;
    node.work += work;
    node.replicas.set(partition, (node.replicas.get(partition) ?? 0) + work);
  }
}
