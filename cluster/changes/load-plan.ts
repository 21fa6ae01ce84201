/**
 * Chooses the leaders, and failing that the replicas, that should leave the busiest nodes (S33, S34). ADR 0059 says which
 * kind of thrashing each limit prevents.
 */
import type { NodeId, PartitionId } from "../../core/ids.js";
import { fairShares } from "../../ring/fair-share.js";
import {
  preferredLeaderOf,
  replicaCountOf,
  TOPOLOGY_LIMITS,
  type LoadMove,
  type Topology,
} from "../../ring/topology.js";
import { obstacleToBalancing, spreadTestOf } from "./load-change.js";
import { LoadModel, type LoadSample, type ModelNode, type Shift } from "./load-model.js";

/** So many samples in a row must show a node as busy before a leader moves, and before a replica does. */
export const SAMPLES = { leader: 3, replica: 12 } as const;
/** A partition that has moved rests for so many samples. */
export const REST_SAMPLES = 60;
const BUSY_CPU = 0.5;
/** Below this, a load is mostly rounding. */
const IDLE_CPU = 0.05;
/** A node gives away load once it is so far above the mean, and until it is this near. */
const EXCESS = { begin: 0.15, end: 0.07 };
/** Its excess must also pass the lower limit by so many standard errors, or a large cluster would always have an outlier. */
const SIGNIFICANCE = 5;
/** The node that takes the load must stay below the load that the other had, by this share of it. */
const MARGIN = 0.07;
/** A node above the mean may take load only if it has at most this share of the other's. */
const TAKER_SHARE_MAX = 0.75;
/** A move must take away this share of a node's load. A copy costs far more than a handover. */
const RELIEF_MIN = { leader: 0.005, replica: 0.05 };
/** A leader must do this share of its work because it leads. */
const LEADING_SHARE_MIN = 0.25;
/** How far the number of a node's replicas may stray from its fair share. */
const DRIFT_MAX = 0.25;
const DISK_USED_MAX = 0.8;
const NODES_PER_COPY = 10;
/** A partition is hot if it has this share of the work of a node that nothing can relieve. */
const HOT_SHARE = 2 / 3;

export interface LoadInput {
  readonly topology: Topology;
  /** Consecutive samples, oldest first. Each has every member. */
  readonly samples: readonly LoadSample[];
  readonly isResting: (partition: PartitionId) => boolean;
  /** The CPU load from which a node counts as busy. */
  readonly busyCpu?: number | undefined;
}

/** A partition that keeps its node busy, and would do the same to any other. */
export interface HotPartition {
  readonly partition: PartitionId;
  readonly nodeId: NodeId;
  readonly cpu: number;
  readonly meanCpu: number;
}

export interface LoadPlan {
  readonly moves: readonly LoadMove[];
  readonly hot: readonly HotPartition[];
}

const NO_PLAN: LoadPlan = { moves: [], hot: [] };

export function planForLoad(input: LoadInput): LoadPlan {
  const { topology, samples, busyCpu = BUSY_CPU } = input;
  if (samples.length < SAMPLES.leader || obstacleToBalancing(topology) !== undefined) return NO_PLAN;
  if (![...samples.at(-1)!.values()].some(({ cpu }) => cpu >= busyCpu)) return NO_PLAN;
  const models = samples.slice(-SAMPLES.replica).map((sample) => LoadModel.of(topology, sample));
  const noise = noiseOf(models);
  const recent = new Planner(input, models.slice(-SAMPLES.leader), noise).plan();
  if (recent.moves.length > 0 || models.length < SAMPLES.replica) return recent;
  const lasting = new Planner(input, models, noise).plan();
  return { moves: lasting.moves, hot: recent.hot };
}

/** Estimates the standard deviation of a node's load between samples, as a share of it. A median ignores real changes. */
function noiseOf(models: readonly LoadModel[]): number {
  const steps = models.slice(1).flatMap(({ nodes }, i) =>
    Array.from(nodes.values(), ({ nodeId, cpu }) => {
      const before = models[i]!.nodes.get(nodeId)!.cpu;
      return Math.abs(cpu - before) / Math.max((cpu + before) / 2, IDLE_CPU);
    }),
  );
  // For normal noise, the median of these steps is 0.95 standard deviations.
  return steps.sort((a, b) => a - b)[steps.length >> 1]! / 0.95;
}

/** Plans on the average of some samples, and counts each move that it chooses before it chooses the next. */
class Planner {
  readonly #input: LoadInput;
  readonly #model: LoadModel;
  readonly #meanCpu: number;
  /** Before the moves of this plan. Their reasons cite it. */
  readonly #measuredCpu: ReadonlyMap<NodeId, number>;
  readonly #overloaded: readonly ModelNode[];
  readonly #mayCopy: boolean;
  readonly #moves: LoadMove[] = [];

  constructor(input: LoadInput, models: readonly LoadModel[], noise: number) {
    this.#input = input;
    this.#model = LoadModel.averageOf(models);
    this.#meanCpu = this.#model.meanOf("cpu");
    this.#measuredCpu = new Map(Array.from(this.#model.nodes, ([nodeId, { cpu }]) => [nodeId, cpu]));
    this.#mayCopy = models.length >= SAMPLES.replica;
    const excess = Math.max(EXCESS.begin, EXCESS.end + (SIGNIFICANCE * noise) / Math.sqrt(models.length));
    const floors = models.map((model) => Math.max(input.busyCpu ?? BUSY_CPU, model.meanOf("cpu")));
    this.#overloaded = [...this.#model.nodes.values()].filter(
      ({ nodeId, cpu }) =>
        cpu >= (1 + excess) * this.#meanCpu &&
        models.every(({ nodes }, i) => nodes.get(nodeId)!.cpu >= floors[i]!),
    );
  }

  plan(): LoadPlan {
    this.#moveLeaders();
    const stuck = this.#overloaded
      .filter(({ nodeId }) => !this.#moves.some(({ from }) => from === nodeId))
      .sort((a, b) => b.cpu - a.cpu);
    if (this.#mayCopy && stuck.length > 0) this.#moveReplicas(stuck);
    return { moves: this.#moves, hot: stuck.flatMap((node) => this.#hotOn(node)) };
  }

  #moveLeaders(): void {
    const { partitions } = this.#input.topology;
    const sources = [...this.#overloaded];
    while (sources.length > 0 && this.#moves.length < TOPOLOGY_LIMITS.loadMoves) {
      const { nodeId: from, cpu, replicas } = sources.sort((a, b) => b.cpu - a.cpu)[0]!;
      const shifts = [...replicas.keys()]
        .filter((id) => this.#isFree(id) && preferredLeaderOf(partitions[id]!) === from)
        .flatMap((partition) =>
          partitions[partition]!.replicas.map((to): Shift => ({ kind: "leader", partition, from, to })),
        );
      const best = cpu > (1 + EXCESS.end) * this.#meanCpu ? this.#bestOf(shifts) : undefined;
      if (best === undefined) sources.shift();
      else this.#take(best);
    }
  }

  /** Moves at most one replica off each node. */
  #moveReplicas(sources: readonly ModelNode[]): void {
    const { topology, samples } = this.#input;
    const { members, partitions, partitionCount, balancing } = topology;
    const isSpread = spreadTestOf(topology);
    const fair = fairShares(members, { partitionCount, replicas: replicaCountOf(topology) });
    const held = new Map(members.map(({ nodeId }, i) => [nodeId, { count: 0, share: fair[i]! }]));
    for (const { replicas, target = replicas } of partitions) for (const id of target) held.get(id)!.count++;
    const hasRoom = (nodeId: NodeId): boolean => {
      const { count, share } = held.get(nodeId)!;
      const diskUsed = samples.at(-1)!.get(nodeId)!.diskUsed * (1 + 1 / Math.max(1, count));
      return count < share * (1 + DRIFT_MAX) && diskUsed <= DISK_USED_MAX;
    };
    let copiesLeft = Math.ceil(members.length / NODES_PER_COPY) - (balancing?.copying.length ?? 0);
    for (const { nodeId: from, replicas } of sources) {
      if (copiesLeft <= 0 || this.#moves.length >= TOPOLOGY_LIMITS.loadMoves) return;
      const own = held.get(from)!;
      if (own.count <= Math.max(1, own.share * (1 - DRIFT_MAX))) continue;
      const takers = [...held.keys()].filter(hasRoom);
      const shifts = [...replicas.keys()]
        .filter((id) => this.#isFree(id) && partitions[id]!.replicas.includes(from))
        .flatMap((partition) => takers.map((to): Shift => ({ kind: "replica", partition, from, to })));
      const best = this.#bestOf(shifts, ({ partition, to }) =>
        isSpread(partitions[partition]!.replicas.map((nodeId) => (nodeId === from ? to : nodeId))),
      );
      if (best === undefined) continue;
      this.#take(best);
      own.count--;
      held.get(best.to)!.count++;
      copiesLeft--;
    }
  }

  #isFree(partition: PartitionId): boolean {
    const { topology, isResting } = this.#input;
    const configuration = topology.partitions[partition];
    if (configuration === undefined || configuration.target !== undefined) return false;
    return !isResting(partition) && !this.#moves.some((move) => move.partition === partition);
  }

  /** Returns the move that leaves the busier of its two nodes least busy, if any move helps. */
  #bestOf(shifts: readonly Shift[], isAllowed: (shift: Shift) => boolean = () => true): Shift | undefined {
    return shifts
      .flatMap((shift) => {
        const { kind, partition, from, to } = shift;
        const [source, target] = [this.#model.nodes.get(from)!, this.#model.nodes.get(to)!];
        const { work, relief, burden } = this.#model.effectOf(shift);
        const mayTake = target.cpu <= Math.max(this.#meanCpu, TAKER_SHARE_MAX * source.cpu);
        const lowersMax =
          relief >= RELIEF_MIN[kind] * source.cpu && target.cpu + burden <= (1 - MARGIN) * source.cpu;
        // A node that is busy for another reason, such as its clients' connections, is not worth a copy.
        const isCause =
          kind === "leader"
            ? work >= LEADING_SHARE_MIN * source.replicas.get(partition)!
            : target.work + work < source.work;
        if (!mayTake || !lowersMax || !isCause) return [];
        return { shift, maxCpu: Math.max(source.cpu - relief, target.cpu + burden), targetCpu: target.cpu };
      })
      .sort((a, b) => a.maxCpu - b.maxCpu || a.targetCpu - b.targetCpu)
      .find(({ shift }) => isAllowed(shift))?.shift;
  }

  #take(shift: Shift): void {
    const cpuOf = (nodeId: NodeId): number => shareOf(this.#measuredCpu.get(nodeId)!);
    this.#moves.push({
      ...shift,
      fromCpu: cpuOf(shift.from),
      toCpu: cpuOf(shift.to),
      meanCpu: shareOf(this.#meanCpu),
    });
    this.#model.apply(shift);
  }

  #hotOn({ nodeId, cpu, work, replicas }: ModelNode): HotPartition[] {
    if (work <= (1 + EXCESS.begin) * this.#model.meanOf("work")) return [];
    return [...replicas]
      .filter(([, own]) => own >= HOT_SHARE * work)
      .map(([partition]) => ({ partition, nodeId, cpu: shareOf(cpu), meanCpu: shareOf(this.#meanCpu) }));
  }
}

/** Rounds to whole percent. A prediction can be out of range. */
function shareOf(cpu: number): number {
  return Math.min(1, Math.max(0, Math.round(cpu * 100) / 100));
}
