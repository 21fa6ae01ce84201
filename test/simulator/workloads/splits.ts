/**
 * An operator who doubles the number of partitions, and sometimes cancels that. Nodes crash right after the steps of a split,
 * and lack room for twins. Cutovers meet locks, slow feeds, slow disks and unsafe recoveries. When the faults end, a split can be
 * finished, and each partition then has only its own rows. The other workloads check that their data survives.
 */
import { nextBetween, type Random } from "../../../core/random.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import { isForeign, SWEPT_ROWS } from "../../../database/replica/own-rows.js";
import { familyOf } from "../../../storage/store.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { isDecision } from "../../support/decision.js";
import type { Disturbance } from "../cluster.js";
import type { Run, Workload, WorkloadKind } from "../workload.js";
import { SplitClient } from "./split-client.js";
import { SplitWatch } from "./split-watch.js";

const PARTITIONS_MAX = 8;
const AMBUSHED_SHARE = 0.04;
/** Maximum delay added to feeds and transaction decisions, so that outbox rows and locks remain at a cutover (L8, L11). */
const LATE_MS = 80;

export const splits: WorkloadKind = {
  name: "splits",
  role: "operator",
  chaosMs: 12_000,
  // A split needs every node, and this workload crashes some of them itself.
  adjust: (plan, random) => ({
    ...plan,
    faults: plan.faults.filter(({ kind }) => random.next() < (kind === "unsafeRecovery" ? 0.3 : 0.5)),
  }),
  create: (run) => new Splits(run),
};

class Splits implements Workload {
  readonly counts = { "cutovers amid faults": 0, cancels: 0 };
  readonly #run: Run;
  readonly #client: SplitClient;
  readonly #watch: SplitWatch;
  readonly #probes: Promise<void>[] = [];
  /** True if the run's unsafe recovery is still to come, at a cutover instead of at a planned time (L19). */
  #mayLoseCutover: boolean;

  constructor(run: Run) {
    this.#run = run;
    this.#client = new SplitClient(run);
    this.#watch = new SplitWatch(run);
    this.#mayLoseCutover =
      run.has("unsafeRecovery") && run.plan.faults.every(({ kind }) => kind !== "unsafeRecovery");
    run.cluster.disturbances.add(this.#disturbance(run.world.stream("split steps")));
  }

  async setUp(): Promise<void> {
    this.#watch.start();
    await this.#client.setUp();
  }

  async run(signal: AbortSignal): Promise<void> {
    const { cluster, world } = this.#run;
    const done = new AbortController();
    this.#probeCutovers(world.stream("split probes"));
    await Promise.all([
      this.#operate(signal).then(() => done.abort()),
      this.#run.clients({ name: "split client", pauseMs: 150, signal: done.signal }, async (random) => {
        if (cluster.newest.split !== undefined) await this.#client.write(random);
      }),
      this.#run.clients({ name: "split session", pauseMs: 5_000, signal }, (random) =>
        this.#client.readOwnWrite(random),
      ),
    ]);
  }

  async #operate(signal: AbortSignal): Promise<void> {
    const { cluster, world } = this.#run;
    const foundingCount = cluster.partitionCount;
    this.#ambush(world.stream("split ambushes"));
    await this.#run.clients({ name: "split operator", pauseMs: 2_000, signal }, (random) =>
      cluster.newest.split === undefined ? this.#start(random) : this.#interfere(random),
    );
    this.counts["cutovers amid faults"] = cluster.partitionCount - foundingCount;
    await this.#run.retry("a split is finished", async () => {
      const isDoubled = cluster.partitionCount >= 2 * foundingCount;
      if (!isDoubled) await this.#start(world.random);
      return isDoubled;
    });
    this.#mayLoseCutover = false;
    await this.#run.nemesis.untilIdle();
  }

  /** Checks that the sweeps have left no row of the other half (L16). */
  async check(): Promise<void> {
    const { cluster } = this.#run;
    for (const { partition, replicas } of cluster.partitions)
      for (const { node, replica } of replicas) {
        const rows = SWEPT_ROWS.flatMap((range) =>
          node.disk.rowsNow(familyOf(node.disk, partition), { ...range, limit: Infinity }),
        );
        if (rows.some(({ key }) => isForeign(key, replica.range)))
          throw new InvariantViolation("L16", `partition ${partition} has rows of another on ${node.name}`);
      }
    this.#watch.checkLogs();
    await Promise.all(this.#probes);
    await this.#client.check();
  }

  async #start(random: Random): Promise<void> {
    const { cluster } = this.#run;
    const countMax = Math.max(PARTITIONS_MAX, 2 * cluster.options.partitionCount);
    if (cluster.partitionCount >= countMax) return;
    const outcome = await cluster
      .anyNode(random)
      ?.call(async ({ services: { admin }, topology }) =>
        topology.partitionCount < countMax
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

  #probeCutovers(random: Random): void {
    const { cluster } = this.#run;
    let child = cluster.partitionCount;
    cluster.onTopology.add(() => {
      for (; child < cluster.partitionCount; child++) {
        this.#probes.push(this.#client.afterCutover(random, child));
        this.#run.start(this.#probes.at(-1)!);
      }
    });
  }

  #disturbance(random: Random): Disturbance {
    const { cluster } = this.#run;
    const seen = new Set<string>();
    return (partitions, clock) => ({
      ...partitions,
      write: async (partition, bytes, options) => {
        const command = decodeCommand(bytes);
        if (command.kind === "split") {
          const name = `${command.step} ${command.id} ${partition}`;
          if (seen.size === 0) this.#atFirstBegin();
          if (!seen.has(name) && command.step === "cutover") this.#atCutover(random, partition);
          seen.add(name);
        }
        const isAwaited = command.kind === "feed" || isDecision(command);
        if (isAwaited && cluster.newest.split !== undefined)
          await clock.sleep(nextBetween(random, 0, LATE_MS));
        const result = await partitions.write(partition, bytes, options);
        if (command.kind === "feed") this.#watch.fed(command, partition, result);
        return result;
      },
    });
  }

  /** No node has room for its twin at first (L7). */
  #atFirstBegin(): void {
    const { cluster, world } = this.#run;
    for (const node of cluster.nodes) {
      node.lacksRoom = true;
      world.after(500, () => (node.lacksRoom = false));
    }
  }

  /** Makes a replica miss the cutover (L19), or hear of the child before its twin is promoted (L10). */
  #atCutover(random: Random, partition: number): void {
    const { cluster, nemesis, world } = this.#run;
    const { partitionCount } = cluster;
    const disk = cluster.anyReplica(random, partition)?.disk;
    if (this.#mayLoseCutover && nemesis.unsafeRecovery.canHit(partition)) {
      this.#mayLoseCutover = false;
      nemesis.loseMajority(partition, () => world.poll(2_000, () => cluster.partitionCount > partitionCount));
    } else if (disk !== undefined && random.next() < 0.5) {
      disk.readMs += 20;
      world.after(300, () => (disk.readMs -= 20));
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
