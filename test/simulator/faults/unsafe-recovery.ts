/**
 * Destroys two of a partition's three replicas, after the third has fallen behind. An operator then runs an unsafe
 * recovery (R33), and adds two new nodes. The system group keeps its majority, so that tables and backups stay as they were.
 */
import { nextInteger, type Random } from "../../../core/random.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";
import type { SystemWatch } from "../system-watch.js";

const RETRY_MS = 250;
const RECOVERED_MS = 120_000;

export class UnsafeRecovery {
  /** Called with each partition that loses its majority: at the loss, and again after the recovery. */
  readonly onLoss = new Set<(partition: number) => void>();
  readonly #cluster: SimulatedCluster;
  readonly #watch: SystemWatch;
  readonly #random: Random;

  constructor(cluster: SimulatedCluster, watch: SystemWatch) {
    this.#cluster = cluster;
    this.#watch = watch;
    this.#random = cluster.world.stream("unsafe recovery");
  }

  /**
   * The survivor misses what is written during `meanwhile`. It is a follower of `target`, if that partition is given. Resolves when
   * the cluster has settled again.
   */
  async run(meanwhile: () => Promise<unknown>, target?: number): Promise<void> {
    const cluster = this.#cluster;
    const choices = this.#choices(target);
    const choice = choices[nextInteger(this.#random, Math.max(1, choices.length))];
    if (choice === undefined) return;
    const { survivor, victims } = choice;
    const cut = (): void => {
      for (const victim of victims) cluster.network.cut(victim.name, survivor.name, true);
    };
    cut();
    await meanwhile();
    for (const victim of victims) {
      victim.crash({ powerCut: true });
      victim.isGone = true;
      this.#watch.topologies.forget(victim);
    }
    const lost = victims.map(({ nodeId }) => nodeId);
    const partitions = cluster.newest.partitions.flatMap(({ replicas }, partition) =>
      lost.every((nodeId) => replicas.includes(nodeId)) ? partition : [],
    );
    cluster.log(`${lost.join(" and ")} are lost, with the majority of partitions ${partitions.join(", ")}`);
    const tell = (): void =>
      partitions.forEach((partition) => this.onLoss.forEach((listener) => listener(partition)));
    this.#watch.logs.beginEra(partitions);
    tell();
    await this.#recover(lost);
    tell();
    for (const node of victims.map(() => cluster.add())) void node.start();
    await cluster.until("the cluster settles after the recovery", () => cluster.isSettled);
  }

  /** Whether the partition can lose its majority while the system group keeps its own. */
  canHit(partition: number): boolean {
    return this.#choices(partition).length > 0;
  }

  #choices(target: number | undefined): { survivor: SimulatedNode; victims: SimulatedNode[] }[] {
    const { newest, nodes } = this.#cluster;
    return newest.partitions.flatMap(({ replicas }, partition) => {
      if (partition !== (target ?? partition)) return [];
      const holders = nodes.filter(({ nodeId }) => replicas.includes(nodeId));
      return holders
        .filter((survivor) => target === undefined || survivor !== this.#cluster.leaderOf(target))
        .map((survivor) => ({ survivor, victims: holders.filter((node) => node !== survivor) }))
        .filter(({ victims }) => victims.some(({ nodeId }) => !newest.voters.includes(nodeId)));
    });
  }

  async #recover(lost: readonly string[]): Promise<void> {
    const cluster = this.#cluster;
    const deadlineMs = cluster.world.nowMs + RECOVERED_MS;
    while (cluster.newest.members.some(({ nodeId }) => lost.includes(nodeId))) {
      await cluster.world.sleep(RETRY_MS);
      const outcome = await cluster.anyNode(this.#random)?.call(async ({ services: { admin } }) => {
        const plan = await admin.planRecovery(lost);
        if (!("planId" in plan)) return plan;
        for (const partition of plan.emptied) this.#watch.logs.named.add(partition);
        return await admin.commitRecovery(lost, plan);
      });
      if (cluster.world.nowMs > deadlineMs)
        throw new InvariantViolation(
          "I14",
          `the recovery ends as ${JSON.stringify(outcome)}\n${cluster.describe()}`,
        );
    }
  }
}
