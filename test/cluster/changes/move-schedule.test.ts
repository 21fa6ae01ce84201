import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { SeededRandom, nextInteger, shuffle } from "../../../core/random.js";
import { configurationOf, isQuorum, votersOf, type Configuration } from "../../../ring/configuration.js";
import { commitChangesOf, planMoves } from "../../../cluster/changes/move-plan.js";
import {
  mayDropData,
  scheduleMoves,
  type MoveLimits,
  type MoveObservation,
  type MoveSchedule,
} from "../../../cluster/changes/move-schedule.js";
import { applyChanges, type TopologyChange } from "../../../cluster/changes/topology-change.js";
import { partitionsOf, type Topology } from "../../../ring/topology.js";
import { changed, describeMember, topologyOf } from "../../ring/topologies.js";

const LIMITS: MoveLimits = { total: 4, perSource: 2, perTarget: 2 };

/** The scheduler's view of a cluster: the topology document and each store's persisted state. */
class Cluster {
  topology: Topology;
  readonly persisted = new Map<string, number[]>();
  readonly matched = new Map<number, Set<string>>();
  readonly opened = new Map<number, number>();
  readonly reachable = new Set<string>();
  readonly full = new Set<string>();
  votersSettled = true;
  /** Each partition's configuration history. */
  readonly history: Configuration[][];

  constructor(topology: Topology) {
    this.topology = topology;
    this.history = topology.partitions.map((partition) => [configurationOf(partition)]);
    for (const { nodeId } of topology.members) this.reachable.add(nodeId);
    for (const { nodeId } of topology.members) this.persist(nodeId);
  }

  get observation(): MoveObservation {
    return this;
  }

  change(...changes: TopologyChange[]): void {
    this.topology = changed(this.topology, ...changes);
    this.#remember();
  }

  plan(...changes: Parameters<typeof planMoves>[1][number][]): void {
    const plan = planMoves(this.topology, changes, () => 1);
    if (plan.kind === "refused") throw new Error(plan.reason);
    this.change(...commitChangesOf(plan));
  }

  /** Simulates a store fetching and persisting the current document. */
  persist(nodeId: string, partitions = this.topology.partitions.map((_, id) => id)): void {
    const epochs = this.persisted.get(nodeId) ?? this.topology.partitions.map(() => 0);
    for (const id of partitions) epochs[id] = this.topology.partitions[id]!.epoch;
    this.persisted.set(nodeId, epochs);
  }

  schedule(limits = LIMITS): MoveSchedule {
    return scheduleMoves(this.topology, this.observation, limits);
  }

  /** Completes all pending work: copies, persisted epochs and OPEN entries. */
  settle(): void {
    for (const { nodeId } of this.topology.members) if (this.reachable.has(nodeId)) this.persist(nodeId);
    for (const { partition, target } of this.schedule().transfers) this.copied(partition, target);
    this.topology.partitions.forEach(({ epoch }, id) => this.opened.set(id, epoch));
  }

  copied(partition: number, target: string): void {
    this.matched.set(partition, (this.matched.get(partition) ?? new Set()).add(target));
  }

  /** Runs the scheduler to completion and returns the number of topology updates that this took. */
  run(): number {
    for (let steps = 0; steps < 500; steps++) {
      this.settle();
      const { changes } = this.schedule();
      if (changes.length === 0) return steps;
      this.change(...changes);
    }
    throw new Error(`no end: ${JSON.stringify(this.schedule().waiting)}`);
  }

  #remember(): void {
    this.topology.partitions.forEach((partition, id) => {
      const known = this.history[id]!;
      if (known.at(-1)!.epoch !== partition.epoch) known.push(configurationOf(partition));
    });
  }

  /**
   * Looks for a split brain: two configurations of one partition that can each still reach a quorum, using disjoint
   * sets of stores. Returns a description of the first such pair, or undefined.
   */
  splitPartition(): string | undefined {
    for (const [id, configurations] of this.history.entries()) {
      for (const [i, older] of configurations.entries()) {
        for (const newer of configurations.slice(i + 1)) {
          // A store rejects epochs below the one it has persisted.
          const obeys = (nodeId: string): boolean => (this.persisted.get(nodeId)?.[id] ?? 0) <= older.epoch;
          for (const quorum of quorumsOf(older)) {
            if (!quorum.every(obeys)) continue;
            if (isQuorum(newer, (nodeId) => !quorum.includes(nodeId))) {
              return `partition ${id}: ${quorum.join()} at ${older.epoch}, others at ${newer.epoch}`;
            }
          }
        }
      }
    }
    return undefined;
  }
}

/** Returns every subset of voters that forms a quorum. */
function quorumsOf(configuration: Configuration): string[][] {
  const voters = votersOf(configuration);
  return Array.from({ length: 2 ** voters.length }, (_, bits) =>
    voters.filter((_node, i) => (bits >> i) & 1),
  ).filter((nodes) => isQuorum(configuration, (nodeId) => nodes.includes(nodeId)));
}

describe("a committed rebalancing plan", () => {
  test("runs to completion for a join, a decommission, a replacement and the loss of a node", () => {
    const cluster = new Cluster(topologyOf(["a", "b", "c"], { partitionCount: 16 }));
    for (const nodeId of ["d", "e"]) {
      cluster.reachable.add(nodeId);
      cluster.plan({ kind: "join", member: describeMember(nodeId) });
      cluster.run();
    }
    expect(cluster.topology.members.map(({ state }) => state)).toEqual(Array(5).fill("active"));
    expect(partitionsOf(cluster.topology, "e").length).toBeGreaterThanOrEqual(9);

    cluster.plan({ kind: "decommission", nodeId: "d" });
    cluster.run();
    expect(cluster.topology.members.map(({ nodeId }) => nodeId)).toEqual(["a", "b", "c", "e"]);
    expect(cluster.topology.fenced).toEqual(["store-d"]);

    const held = partitionsOf(cluster.topology, "e");
    cluster.reachable.delete("e");
    cluster.reachable.add("f");
    cluster.plan({
      kind: "replace",
      nodeId: "e",
      member: describeMember("f", { name: "name-e" }),
      fence: true,
    });
    cluster.run();
    expect(partitionsOf(cluster.topology, "f")).toEqual(held);

    cluster.reachable.delete("f");
    cluster.plan({ kind: "removeDead", nodeId: "f" });
    cluster.run();
    expect(cluster.topology.members.map(({ nodeId }) => nodeId)).toEqual(["a", "b", "c"]);
    expect(cluster.topology.fenced).toEqual(["store-d", "store-e", "store-f"]);
    for (const { phase, replicas, target } of cluster.topology.partitions) {
      expect([phase, replicas.toSorted(), target]).toEqual(["stable", ["a", "b", "c"], undefined]);
    }
  });

  test("can be resumed from any topology by a scheduler with no other state", () => {
    const cluster = new Cluster(topologyOf(["a", "b", "c"]));
    cluster.reachable.add("d");
    cluster.plan({ kind: "join", member: describeMember("d") });
    cluster.settle();
    cluster.change(...cluster.schedule().changes);
    const heir = new Cluster(cluster.topology);
    heir.run();
    cluster.run();
    expect(heir.topology).toEqual(cluster.topology);
  });

  test("keeps to the limits on concurrent moves: in total, per source and per target", () => {
    const cluster = new Cluster(topologyOf(["a", "b", "c"], { partitionCount: 64 }));
    cluster.reachable.add("d");
    cluster.plan({ kind: "join", member: describeMember("d") });
    cluster.settle();
    cluster.change(...cluster.schedule().changes);
    const { transfers, waiting } = cluster.schedule();
    expect(transfers).toHaveLength(LIMITS.perTarget);
    expect(waiting.some(({ reason }) => reason === "d is already the target of 2 copies")).toBe(true);
    const wide = cluster.schedule({ total: 5, perSource: 2, perTarget: 100 });
    expect(wide.changes.filter(({ kind }) => kind === "addLearners").length).toBe(3);
  });

  test("reports what it waits for: an unreachable node, a configuration to be stored, a data copy or a leader", () => {
    const cluster = new Cluster(topologyOf(["a", "b", "c"], { partitionCount: 1 }));
    const reason = (): string => cluster.schedule().waiting[0]?.reason ?? "";
    cluster.plan({ kind: "join", member: describeMember("d") }, { kind: "decommission", nodeId: "a" });
    expect(reason()).toBe("d is unreachable");
    cluster.reachable.add("d");
    cluster.change(...cluster.schedule().changes);
    expect(reason()).toBe("waiting for a majority to store epoch 2 (learners)");
    for (const nodeId of ["b", "c"]) cluster.persist(nodeId);
    expect(reason()).toBe("waiting for the copy to d");
    expect(cluster.schedule().transfers).toEqual([{ partition: 0, source: "a", target: "d" }]);
    cluster.copied(0, "d");
    cluster.change(...cluster.schedule().changes);
    for (const nodeId of ["b", "c"]) cluster.persist(nodeId);
    expect(reason()).toBe("waiting for a leader in epoch 3");
    cluster.opened.set(0, 3);
    cluster.change(...cluster.schedule().changes);
    expect(mayDropData(0, "a", cluster.topology, cluster)).toBe(false);
    for (const nodeId of ["c", "d"]) cluster.persist(nodeId);
    expect(mayDropData(0, "a", cluster.topology, cluster)).toBe(true);
    expect(mayDropData(0, "b", cluster.topology, cluster)).toBe(false);
  });

  test("waits after the copy if the new replicas have lost their majority meanwhile", () => {
    const cluster = new Cluster(topologyOf([..."abc"], { partitionCount: 1 }));
    cluster.reachable.add("d");
    cluster.plan({ kind: "join", member: describeMember("d") }, { kind: "decommission", nodeId: "a" });
    cluster.change(...cluster.schedule().changes);
    cluster.settle();
    for (const nodeId of "bd") cluster.reachable.delete(nodeId);
    expect(cluster.schedule().changes).toEqual([]);
    expect(cluster.schedule().waiting[0]?.reason).toMatch(/^waiting for [bd], [bd] to come back$/);
    cluster.reachable.add("d");
    expect(cluster.schedule().changes).toMatchObject([{ kind: "enterJoint" }]);
  });

  test("keeps an empty leaving member until the last voter change is on disk", () => {
    const cluster = new Cluster(topologyOf([..."abcd"]));
    cluster.votersSettled = false;
    cluster.plan({ kind: "decommission", nodeId: "d" });
    cluster.run();
    cluster.votersSettled = true;
    expect(cluster.schedule().changes).toEqual([{ kind: "drop", nodeId: "d" }]);
  });

  test("starts no copy to a node whose disk is almost full, and says so", () => {
    const cluster = new Cluster(topologyOf([..."abcd"]));
    for (const nodeId of "abc") cluster.full.add(nodeId);
    cluster.plan({ kind: "decommission", nodeId: "d" });
    cluster.settle();
    expect(cluster.schedule().changes.map(({ kind }) => kind)).not.toContain("addLearners");
    expect(cluster.schedule().waiting[0]?.reason).toMatch(/^the disk of [abc] is almost full$/);
    cluster.full.clear();
    expect(cluster.schedule().changes.map(({ kind }) => kind)).toContain("addLearners");
  });

  test("can be canceled at every step", () => {
    for (const steps of [0, 1, 2]) {
      const cluster = new Cluster(topologyOf(["a", "b", "c"]));
      const before = cluster.topology.partitions.map(({ replicas }) => replicas);
      cluster.reachable.add("d");
      cluster.plan({ kind: "join", member: describeMember("d") });
      for (let i = 0; i < steps; i++) {
        cluster.settle();
        cluster.change(...cluster.schedule().changes);
      }
      cluster.change({ kind: "cancelPlan" });
      cluster.run();
      expect(cluster.topology.partitions.every(({ phase, target }) => phase === "stable" && !target)).toBe(
        true,
      );
      expect(cluster.topology.partitions.map(({ replicas }) => replicas)).toEqual(before);
    }
  });
});

describe("two disjoint majorities of one partition (split brain) during replica moves", () => {
  /** Commits and cancels plans at random, while stores learn of new epochs late and in any order. */
  function wander(seed: number, ignoresDisks: boolean): string | undefined {
    const random = new SeededRandom(seed);
    const cluster = new Cluster(topologyOf(["a", "b", "c", "d", "e", "f"], { partitionCount: 2 }));
    for (let i = 0; i < 120; i++) {
      const choice = nextInteger(random, 10);
      const partition = nextInteger(random, 2);
      if (choice === 0) {
        const targets = cluster.topology.partitions.map((_, id) => ({
          partition: id,
          replicas: shuffle(random, ["a", "b", "c", "d", "e", "f"]).slice(0, 3),
        }));
        cluster.change({ kind: "commitPlan", basedOn: cluster.topology.epoch, targets });
      } else if (choice === 1 && random.next() < 0.3) {
        cluster.change({ kind: "cancelPlan" });
      } else if (choice < 6) {
        cluster.persist(shuffle(random, [..."abcdef"])[0]!, [partition]);
      } else {
        const { epoch, next } = cluster.topology.partitions[partition]!;
        for (const nodeId of next ?? []) cluster.copied(partition, nodeId);
        cluster.opened.set(partition, epoch);
        const blind = cluster.topology.partitions.map(() => 1_000_000);
        const persisted = new Map([..."abcdef"].map((nodeId) => [nodeId, blind]));
        const observation = ignoresDisks ? { ...cluster, persisted } : cluster;
        for (const change of scheduleMoves(
          cluster.topology,
          { ...observation, opened: cluster.opened },
          LIMITS,
        ).changes) {
          if (applyChanges(cluster.topology, [change]).kind === "changed") cluster.change(change);
        }
      }
      const split = cluster.splitPartition();
      if (split !== undefined) return split;
    }
    return undefined;
  }

  test("never exist if each step waits until the previous one is on disk", () => {
    fc.assert(
      fc.property(fc.nat(), (seed) => {
        expect(wander(seed, false)).toBeUndefined();
      }),
      { numRuns: 25 },
    );
  });

  test("soon appear if steps do not wait for the disks", () => {
    expect(
      Array.from({ length: 20 }, (_, seed) => wander(seed, true)).some((split) => split !== undefined),
    ).toBe(true);
  });
});
