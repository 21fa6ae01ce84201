/**
 * An operator who adds, decommissions and replaces nodes, changes zones and the replication factor, and cancels plans.
 * Faults are aimed at the nodes of each move. Some clusters start with a single node. In the end, replicas and voters must
 * be placed correctly. The other workloads check that no data is lost.
 */
import { nextBetween, nextInteger, shuffle, type Random } from "../../../core/random.js";
import { leavingWarnings } from "../../../cluster/changes/topology-warnings.js";
import type { TopologyRequest } from "../../../cluster/topology/topology-request.js";
import { byMachine, machineCountOf } from "../../../ring/machines.js";
import type { Topology } from "../../../ring/topology.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { ambushMoves } from "../faults/move-ambushes.js";
import type { SimulatedNode } from "../node.js";
import { isClockFault, NODES_MAX, type Plan } from "../plan.js";
import { misplacement } from "../topology/final-placement.js";
import type { Run, Workload, WorkloadKind } from "../workload.js";

const MEMBERS_MAX = 7;
const INITIAL_MEMBERS = [1, 1, 2, 3, 3, 3, 4, 4, 6, 6];
const FACTORS = [1, 2, 3, 3, 4, 5, 5];
const ZONES = ["x", "y", "z"];
const MACHINES = [1, 2, 3, 3, 4, Infinity, Infinity, Infinity, Infinity, Infinity];
/** With one partition, some members get no replica at all. */
const PARTITION_COUNTS = [1, 4, 4, 4, 4, 4];

const anyOf = <T>(random: Random, values: readonly T[]): T =>
  values[nextInteger(random, Math.max(1, values.length))]!;

export const membership: WorkloadKind = {
  name: "membership",
  role: "operator",
  excludes: { unsafeRecovery: "the recovery has an operator of its own" },
  chaosMs: 15_000,
  adjust,
  create: (run) => new Membership(run),
};

function adjust(plan: Plan, random: Random): Plan {
  // One wrong clock or one damaged disk is harmless only among three replicas.
  const faults = plan.faults.filter((fault) => !isClockFault(fault) || plan.hazards.includes("wrongClocks"));
  if (plan.hazards.includes("damagedDisk")) return { ...plan, faults };
  const nodeCount = anyOf(random, INITIAL_MEMBERS);
  const shape = {
    ...{ ...plan.shape, nodeCount, machineCount: anyOf(random, MACHINES) },
    replicationFactor: random.next() < 0.3 ? (nodeCount < 3 ? 1 : 5) : 3,
    // The other workloads need several partitions.
    ...(plan.workloads.every((name) => /registers|membership/.test(name)) && {
      partitionCount: anyOf(random, PARTITION_COUNTS),
    }),
  };
  const last = faults.at(-1);
  // The only replica of some partitions stays without its volume for long enough to be declared dead (R41).
  if (shape.replicationFactor === 1 && last !== undefined)
    faults.push({ ...last, number: last.number + 1, kind: "emptyDirectory", durationMs: 20_000 });
  return { ...plan, shape, faults };
}

class Membership implements Workload {
  readonly counts: Record<string, number> = {};
  readonly #run: Run;
  /** The ids of the nodes that were destroyed. */
  readonly #lost: string[] = [];

  constructor(run: Run) {
    this.#run = run;
  }

  async setUp(): Promise<void> {}

  async run(signal: AbortSignal): Promise<void> {
    const { cluster, nemesis, world } = this.#run;
    ambushMoves(this.#run);
    // Destroy a replacement node's disk too, right after it becomes a voter.
    cluster.onTopology.add((node, { voters }) => {
      const isSuccessor = this.#lost.at(-1) === node.name && voters.at(-1) === node.nodeId;
      if (isSuccessor && !nemesis.isHealed) world.after(0, () => this.#lose(world.random, node));
    });
    await this.#run.clients({ name: "membership operator", pauseMs: 3_000, signal }, async (random) => {
      if (!nemesis.isHealed && random.next() < 0.3) await this.#changeSettings(random);
      if (!nemesis.isHealed) await this.#changeMembers(random);
    });
    // After a cancel, a leaving member is stuck until the next rebalance, and a new node cannot reuse its name.
    const isStuckLeaving = (): boolean => leavingWarnings(cluster.newest).length > 0;
    const isJoined = (): boolean => cluster.present.every((node) => node.isUp && cluster.isMember(node));
    await cluster.until("all nodes have joined", () => isJoined() || isStuckLeaving());
    await this.#run.retry("a rebalance is committed", async () => {
      for (const node of this.#lost.filter((nodeId) => this.#isUnreplaced(nodeId)))
        await this.#commit(world.random, { change: "removeDead", node });
      const haveJoined = isJoined();
      return (await this.#commit(world.random, { change: "rebalance" })) && haveJoined && !this.#isMemberLost;
    });
  }

  async check(): Promise<void> {
    const { cluster, watch, plan } = this.#run;
    // Members become active, and votes move, after the last partition has.
    await cluster
      .until(
        "replicas and voters are in place",
        () => cluster.isSettled && !misplacement(cluster.newest),
        20_000,
      )
      .catch((error: Error) => {
        throw new InvariantViolation("I14", `${misplacement(cluster.newest)}\n${error.message}`);
      });
    const { members, replicationFactor } = cluster.newest;
    Object.assign(this.counts, {
      configurations: watch.topologies.configurations,
      "grown from one node": Number(plan.shape.nodeCount === 1 && members.length >= 3),
      "ended with another factor or zones": Number(
        replicationFactor !== plan.shape.replicationFactor || members.some(({ zone }) => zone !== "default"),
      ),
      "ended with shared machines": Number(machineCountOf(members) < members.length),
      "nodes lost": this.#lost.length,
    });
  }

  get #isMemberLost(): boolean {
    return this.#run.cluster.newest.members.some(({ nodeId }) => this.#lost.includes(nodeId));
  }

  #isUnreplaced(lost: string): boolean {
    const { members, fenced } = this.#run.cluster.newest;
    return members.some(({ nodeId, storeId }) => nodeId === lost && !fenced.includes(storeId));
  }

  /** Changes the replication factor or moves some machines to other zones. */
  async #changeSettings(random: Random): Promise<void> {
    const { cluster, nemesis, world } = this.#run;
    if (random.next() < 0.5) {
      const replicationFactor = anyOf(random, FACTORS);
      // With fewer than three replicas, a node that has lost its data could be needed for a majority.
      if (replicationFactor >= 3 || !(this.#isMemberLost || this.#run.has("damagedDisk")))
        await this.#commit(random, { change: "setReplicationFactor", replicationFactor });
      return;
    }
    const machineOf = (node: SimulatedNode): string => cluster.configOf(node).machine;
    for (const machine of new Set(cluster.present.map(machineOf))) {
      if (random.next() >= 0.6) continue;
      const zone = anyOf(random, ZONES);
      for (const node of cluster.present.filter((one) => machineOf(one) === machine)) {
        node.zone = zone;
        nemesis.crash(node, { powerCut: false, awayMs: 10 });
      }
    }
    await world.sleep(500);
    await this.#commit(random, { change: "updateMembers" });
  }

  async #changeMembers(random: Random): Promise<unknown> {
    const { cluster, plan } = this.#run;
    const { members } = cluster.newest;
    const newcomers = cluster.present.filter((node) => !cluster.isMember(node));
    const hasRoom = members.length < MEMBERS_MAX && cluster.nodes.length < NODES_MAX && newcomers.length < 2;
    const dice = random.next();
    if (dice < (members.length < 3 ? 0.8 : 0.4) && hasRoom) return void cluster.add().start();
    if (dice < 0.6) {
      // With a damaged disk, the first nodes stay, so that there are always three replicas.
      const node = anyOf(
        random,
        cluster.nodes.slice(this.#run.has("damagedDisk") ? plan.shape.nodeCount : 0),
      );
      return node && (await this.#commit(random, { change: "decommission", node: node.nodeId }));
    }
    if (dice < 0.78) return this.#destroy(random);
    if (dice < 0.83) return await this.#commit(random, { change: "rebalance" });
    return await cluster
      .anyNode(random)
      ?.call(({ services: { admin, topology } }) =>
        dice < 0.93 ? topology.writer.change((newest) => [scatter(random, newest)]) : admin.cancel(),
      );
  }

  /** Destroys a node's disk, if every group has two other members. A node with the same name replaces it, or it is removed. */
  #destroy(random: Random): void {
    const { cluster, nemesis } = this.#run;
    if (nemesis.disks === "unmounted") return;
    const victim = cluster.anyNode(random);
    const isSafe = this.#run.survivesCrash && cluster.newest.replicationFactor >= 3 && !this.#isMemberLost;
    if (isSafe && victim !== undefined && cluster.isMember(victim)) this.#lose(random, victim);
  }

  #lose(random: Random, victim: SimulatedNode): void {
    const { cluster, nemesis } = this.#run;
    cluster.log(`${victim.nodeId} is lost for good`);
    nemesis.disks = "destroyed";
    this.#lost.push(victim.nodeId);
    victim.isGone = random.next() < 0.3;
    nemesis.crash(victim, { powerCut: true, awayMs: nextBetween(random, 500, 4_000) });
    victim.wipe();
  }

  /** Resolves to true if the request was committed, or there was nothing to do. */
  async #commit(random: Random, request: TopologyRequest): Promise<boolean> {
    const { cluster } = this.#run;
    const outcome = await cluster
      .anyNode(random)
      ?.call(({ services: { admin }, topology }) => admin.commit(request, { basedOn: topology.epoch }));
    cluster.log(
      `operator: ${JSON.stringify(request)}: ${outcome?.kind === "refused" ? outcome.reason : outcome?.kind}`,
    );
    return outcome !== undefined && outcome.kind !== "refused";
  }
}

/** Moves partitions to random nodes. With enough nodes, this replaces two or three replicas in a single move. */
function scatter(random: Random, { epoch, members, partitions, replicationFactor }: Topology) {
  const staying = members.filter(({ state }) => state !== "leaving");
  const targets = [...partitions.entries()]
    .filter(() => random.next() < 0.6)
    .map(([partition, { replicas }]) => {
      const others = shuffle(random, staying).filter(({ nodeId }) => !replicas.includes(nodeId));
      const wanted = byMachine([...others, ...shuffle(random, staying)]).map(([first]) => first!.nodeId);
      return { partition, replicas: wanted.slice(0, replicationFactor) };
    });
  return { kind: "commitPlan", basedOn: epoch, targets } as const;
}
