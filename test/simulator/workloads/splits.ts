/**
 * An operator who doubles the number of partitions, and sometimes cancels that. Nodes crash right after the steps of a split,
 * and lack room for twins. When the faults end, a split can be finished, and each partition then has only its own rows. The other
 * workloads check that their data survives.
 */
import { nextBetween, type Random } from "../../../core/random.js";
import { isForeign, SWEPT_ROWS } from "../../../database/replica/own-rows.js";
import { familyOf } from "../../../storage/store.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { Run, Workload, WorkloadKind } from "../workload.js";

const PARTITIONS_MAX = 8;
const AMBUSHED_SHARE = 0.04;

export const splits: WorkloadKind = {
  name: "splits",
  role: "operator",
  chaosMs: 12_000,
  // A split needs every node, and this workload crashes some of them itself.
  adjust: (plan, random) => ({
    ...plan,
    faults: plan.faults.filter(({ kind }) => kind === "unsafeRecovery" || random.next() < 0.5),
  }),
  create: (run) => new Splits(run),
};

class Splits implements Workload {
  readonly counts = { "seals amid faults": 0, cancels: 0 };
  readonly #run: Run;

  constructor(run: Run) {
    this.#run = run;
  }

  async setUp(): Promise<void> {}

  async run(signal: AbortSignal): Promise<void> {
    const { cluster, world } = this.#run;
    const foundingCount = cluster.partitionCount;
    this.#ambush(world.stream("split ambushes"));
    await this.#run.clients({ name: "split operator", pauseMs: 2_000, signal }, (random) =>
      cluster.newest.split === undefined ? this.#start(random) : this.#interfere(random),
    );
    this.counts["seals amid faults"] = cluster.partitionCount - foundingCount;
    await this.#run.retry("a split is finished", async () => {
      const isDoubled = cluster.partitionCount >= 2 * foundingCount;
      if (!isDoubled) await this.#start(world.random);
      return isDoubled;
    });
  }

  /** Checks that the sweeps have left no row of the other half (L16). */
  async check(): Promise<void> {
    const { cluster } = this.#run;
    for (const { partition, replicas } of cluster.partitions)
      for (const { node, replica } of replicas) {
        const rows = node.disk.rowsNow(familyOf(node.disk, partition), { ...SWEPT_ROWS, limit: Infinity });
        if (rows.some(({ key }) => isForeign(key, replica.range)))
          throw new InvariantViolation("L16", `partition ${partition} has rows of another on ${node.name}`);
      }
  }

  async #start(random: Random): Promise<void> {
    const { cluster } = this.#run;
    if (cluster.partitionCount >= PARTITIONS_MAX) return;
    const outcome = await cluster
      .anyNode(random)
      ?.call(async ({ services: { admin }, topology }) =>
        topology.partitionCount < PARTITIONS_MAX
          ? await admin.startSplit(topology.epoch, () => undefined)
          : undefined,
      );
    cluster.log(`operator: split: ${outcome?.kind === "refused" ? outcome.reason : outcome?.kind}`);
  }

  async #interfere(random: Random): Promise<void> {
    const { cluster, world, nemesis } = this.#run;
    const [dice, node] = [random.next(), cluster.anyNode(random)];
    if (node === undefined || nemesis.isHealed) return;
    if (dice < 0.2) {
      if (await node.call(({ services }) => services.admin.cancelSplit())) this.counts.cancels++;
    } else if (dice < 0.3) {
      node.lacksRoom = true;
      world.after(nextBetween(random, 0, 2_000), () => (node.lacksRoom = false));
    }
  }

  #ambush(random: Random): void {
    const { cluster, nemesis, world } = this.#run;
    cluster.onTopology.add((_, { split }) => {
      if (split === undefined || random.next() > AMBUSHED_SHARE) return;
      world.after(nextBetween(random, 0, 300), () => {
        const victim = cluster.anyNode(random);
        if (victim === undefined || nemesis.isHealed) return;
        nemesis.count("crashInSplit");
        nemesis.crash(victim, { powerCut: random.next() < 0.5, awayMs: nextBetween(random, 50, 1_500) });
      });
    });
  }
}
