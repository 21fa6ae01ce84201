/**
 * The planner in a closed loop with a model of a cluster. The planner does not know the model's costs: followers use CPU time that
 * no replica reports, and only a third of a leader's is measured. The real driver discards its samples at every change of the
 * topology, and this loop only when a copy ends.
 */
import type { LoadSample, NodeLoad } from "../../../cluster/changes/load-model.js";
import { planForLoad, REST_SAMPLES, SAMPLES, type HotPartition } from "../../../cluster/changes/load-plan.js";
import { applyChanges, type TopologyChange } from "../../../cluster/changes/topology-change.js";
import { sum } from "../../../core/lists.js";
import { SeededRandom } from "../../../core/random.js";
import {
  initialTopology,
  preferredLeaderOf,
  type LoadMove,
  type MemberDescription,
  type Topology,
} from "../../../ring/topology.js";
import { describeMember } from "../../ring/topologies.js";

export const MINUTE = 12;
const FOLLOWER_COST = 0.17;
const MEASURED = 0.35;
const IDLE_CPU = 0.02;

export interface LoopOptions {
  readonly nodeCount: number;
  readonly partitionCount: number;
  readonly member?: (i: number) => Partial<MemberDescription>;
  /** The standard deviation of each measurement, as a share of it. */
  readonly noise?: number;
  /** In samples: how old a sample is when the planner gets it, and how long a handover and a copy take. */
  readonly staleness?: number;
  readonly handover?: number;
  readonly copy?: number;
  readonly seed?: number;
}

export class LoadLoop {
  topology: Topology;
  /** By partition, the CPU load that writes put on its leader, and that reads put on each of its replicas. */
  readonly writes: number[];
  readonly reads: number[];
  /** By node, the CPU load that has nothing to do with its replicas. */
  readonly other = new Map<string, number>();
  diskUsed = 0.1;
  readonly moves: (LoadMove & { readonly at: number })[] = [];
  hot: readonly HotPartition[] = [];
  now = 0;
  readonly #options: LoopOptions;
  readonly #random: SeededRandom;
  readonly #leaders: string[];
  readonly #movedAt = new Map<number, number>();
  #samples: LoadSample[] = [];

  constructor(options: LoopOptions) {
    const { nodeCount, partitionCount, member, seed = 1 } = options;
    this.#options = options;
    this.#random = new SeededRandom(seed);
    const members = Array.from({ length: nodeCount }, (_, i) => describeMember(`n${i}`, member?.(i)));
    this.topology = initialTopology({ clusterId: "cluster", members, partitionCount, replicationFactor: 3 });
    this.#leaders = this.topology.partitions.map(preferredLeaderOf);
    this.writes = this.#leaders.map(() => 0);
    this.reads = this.#leaders.map(() => 0);
  }

  ledBy(nodeId: string): number[] {
    return [...this.#leaders.keys()].filter((id) => this.#leaders[id] === nodeId);
  }

  /** The true load of each node, which may be more than it can carry. */
  get cpus(): number[] {
    return Array.from(this.#loads().values(), ({ cpu }) => cpu);
  }

  /** How far the busiest node is above the mean. */
  get excess(): number {
    const { cpus } = this;
    return (Math.max(...cpus) * cpus.length) / sum(cpus) - 1;
  }

  /** Takes so many samples, and returns the moves that began meanwhile. */
  run(count: number): LoadLoop["moves"] {
    const { length } = this.moves;
    for (const end = this.now + count; this.now < end; this.now++) this.#step();
    return this.moves.slice(length);
  }

  #step(): void {
    const { staleness = 0 } = this.#options;
    this.#finishMoves();
    this.#samples = [...this.#samples, this.#measure()].slice(-SAMPLES.replica - staleness);
    const { moves, hot } = planForLoad({
      topology: this.topology,
      samples: this.#samples.slice(0, Math.max(0, this.#samples.length - staleness)),
      isResting: (id) => this.now - (this.#movedAt.get(id) ?? -Infinity) < REST_SAMPLES,
    });
    this.hot = hot;
    if (moves.length > 0) this.#change({ kind: "followLoad", basedOn: this.topology.epoch, atMs: 0, moves });
    for (const move of moves) {
      this.moves.push({ ...move, at: this.now });
      this.#movedAt.set(move.partition, this.now);
    }
  }

  #finishMoves(): void {
    const { handover = 1, copy = 6 } = this.#options;
    for (const [partition, at] of this.#movedAt) {
      const { target, epoch } = this.topology.partitions[partition]!;
      if (this.now - at < (target === undefined ? handover : copy)) continue;
      if (target !== undefined) {
        const steps = ["addLearners", "enterJoint", "finishMove"] as const;
        this.#change(...steps.map((kind, i) => ({ kind, partition, epoch: epoch + i })));
        this.#samples = [];
      }
      this.#leaders[partition] = preferredLeaderOf(this.topology.partitions[partition]!);
    }
  }

  #change(...changes: TopologyChange[]): void {
    const outcome = applyChanges(this.topology, changes);
    if (outcome.kind === "refused") throw new Error(outcome.reason);
    this.topology = outcome.topology;
  }

  #loads() {
    const loads = new Map(
      this.topology.members.map(({ nodeId }) => [
        nodeId,
        { cpu: IDLE_CPU + (this.other.get(nodeId) ?? 0), replicas: [] as [number, number, boolean][] },
      ]),
    );
    for (const [id, { replicas }] of this.topology.partitions.entries())
      for (const nodeId of replicas) {
        const [load, isLeader] = [loads.get(nodeId)!, this.#leaders[id] === nodeId];
        const served = this.reads[id]! + (isLeader ? this.writes[id]! : 0);
        load.cpu += served + (isLeader ? 0 : FOLLOWER_COST * this.writes[id]!);
        if (served > 0) load.replicas.push([id, MEASURED * served, isLeader]);
      }
    return loads;
  }

  #measure(): LoadSample {
    const { noise = 0 } = this.#options;
    const normal = (): number =>
      Math.sqrt(-2 * Math.log(1 - this.#random.next())) * Math.cos(2 * Math.PI * this.#random.next());
    const blurred = (value: number): number =>
      noise === 0 ? value : Math.max(0, value * (1 + noise * normal()));
    return new Map(
      Array.from(this.#loads(), ([nodeId, load]): [string, NodeLoad] => {
        // A node that has too much serves less of everything.
        const served = Math.min(1, 1 / load.cpu);
        const replicas = load.replicas.map(
          ([id, work, isLeader]) => [id, blurred(work * served), isLeader] as const,
        );
        const cpu = Math.min(1, blurred(load.cpu * served));
        return [
          nodeId,
          { cpu, cores: 1, diskUsed: this.diskUsed, work: sum(replicas.map(([, work]) => work)), replicas },
        ];
      }),
    );
  }
}
