/**
 * Triggers with random settings on one table, and the product's workers, which are killed, paused, cut off and stopped. An operator
 * creates, changes, pauses and replays the triggers under writes. Some seeds end with a restore into a new cluster.
 */
import { nextBetween, nextInteger, type Random } from "../../../../core/random.js";
import type { SubscriptionStatus } from "../../../../core/subscriptions/subscription.js";
import { handledIn } from "../../../checkers/deliveries.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../../workload.js";
import { checkLoss, type Loss } from "./lost-cluster.js";
import { Orders, TableName } from "./orders.js";
import { restoreInto, startEmptyCluster } from "./restore.js";
import { checkTrigger, type Truth } from "./trigger-checks.js";
import { drawBatching, pick, Trigger } from "./trigger.js";
import { Workers } from "./workers.js";

/** Time for two leases to expire, one after the other. */
const CHAOS_MS = 35_000;
/** Less than the time after which a worker reads a shard that no node has reported on. */
const DRAIN_MS = 90_000;
/** A window, a poll and a heartbeat take less. */
const PROMPT_MS = 10_000;
const STATUS_MS = 500;

export const triggers: WorkloadKind = {
  name: "triggers",
  excludes: { wrongClocks: "leases and records expire by the clocks of a majority" },
  chaosMs: CHAOS_MS,
  // Leases change hands and partitions split only while the cluster is mostly up.
  adjust: (plan, random) => {
    const share = pick(random, [0.1, 0.3, 0.8]);
    const faults = plan.faults.filter(({ kind }) => kind === "unsafeRecovery" || random.next() < share);
    return { ...plan, faults };
  },
  create: (run) => new Triggers(run, { losesCluster: false }),
};

/** The table has point-in-time recovery, and is restored as if the cluster had been lost amid the faults. */
export const lostTriggers: WorkloadKind = {
  ...triggers,
  name: "lost triggers",
  excludes: { ...triggers.excludes, ...NEEDS_EVERY_WRITE, acceptedLoss: "it ends the archives" },
  create: (run) => new Triggers(run, { losesCluster: true }),
};

class Triggers implements Workload {
  readonly counts = {
    ...{ changes: 0, calls: 0, copies: 0, "given up": 0 },
    ...{ pauses: 0, replays: 0, restores: 0, "late heartbeats": 0, "writes after a recovery": 0 },
    "failures from restores": 0,
  };
  readonly #run: Run;
  readonly #random: Random;
  readonly #triggers: readonly Trigger[];
  readonly #workers: Workers;
  /** The triggers with an update whose outcome is unknown, and which may therefore take effect at any time. */
  readonly #doubtful = new Set<Trigger>();
  readonly #losses: Loss[] | undefined;
  #orders: Orders;
  #recoveredMs: number | undefined;

  constructor(run: Run, { losesCluster }: { readonly losesCluster: boolean }) {
    this.#losses = losesCluster ? [] : undefined;
    this.#run = run;
    this.#random = run.world.stream("triggers");
    this.#triggers = ["a", "b", "c"].map((name, i) => new Trigger(name, this.#random, i === 0));
    this.#workers = new Workers(run, this.#triggers);
    this.#orders = new Orders(run.cluster, "v");
    run.nemesis.unsafeRecovery.onLoss.add(() => (this.#recoveredMs = run.world.nowMs));
  }

  async setUp(): Promise<void> {
    await this.#orders.create(this.#random, { hasRecovery: this.#losses !== undefined });
  }

  async run(signal: AbortSignal): Promise<void> {
    const run = this.#run;
    const streamArn = await this.#orders.streamArn();
    for (let count = 1 + nextInteger(this.#random, 3); count > 0; count--) this.#workers.start();
    run.repeat("worker faults", nextBetween(this.#random, 3_000, 10_000), () => this.#workers.disturbAny());
    if (this.#losses !== undefined)
      run.repeat("losses", CHAOS_MS / 5, () =>
        this.#losses!.push({ atMs: run.world.nowMs, objects: run.cluster.objects.copy() }),
      );
    await Promise.all([
      run.clients({ name: "order writer", count: 3, pauseMs: 900, signal }, (random) =>
        this.#orders.write(random),
      ),
      this.#losses &&
        run.clients({ name: "order transactions", pauseMs: 500, signal }, (random) =>
          this.#orders.transact(random),
        ),
      ...this.#triggers.map(async (trigger) => {
        await this.#create(trigger, streamArn);
        await run.clients({ name: `operator of ${trigger.qualifier}`, pauseMs: 12_000, signal }, (random) =>
          this.#operate(trigger, random),
        );
      }),
    ]);
    this.#workers.script.isCalm = true;
  }

  async check(): Promise<void> {
    const { cluster } = this.#run;
    for (const { id: UUID, functionName: FunctionName } of this.#triggers)
      await cluster.insist("UpdateEventSourceMapping", { UUID, FunctionName, Enabled: true });
    // Even after a late recovery, every partition gets some writes that must be delivered.
    await this.#writeSome();
    const truth = await this.#checkAll();
    if (this.#losses !== undefined) return await this.#checkLosses(this.#losses, truth);
    await this.#checkPromptness();
    await this.#checkLagWithoutWorkers();
    await this.#checkReplay();
    this.#count();
    if (this.#recoveredMs === undefined && [0, 2].includes(this.#run.world.seed % 5))
      await this.#checkRestore();
    await this.#workers.stopAll();
    if (this.#orders.cluster !== cluster) this.#orders.cluster.nodes[0]!.crash({ powerCut: false });
  }

  async #create(trigger: Trigger, streamArn: string): Promise<void> {
    const { cluster, world } = this.#run;
    await world.sleep(nextBetween(this.#random, 0, pick(this.#random, [500, CHAOS_MS / 2])));
    const [request, fromMs] = [trigger.request(streamArn, this.#random), world.nowMs];
    cluster.log(`operator: create ${JSON.stringify(request)}`);
    await cluster.insist("CreateEventSourceMapping", request, "ResourceInUseException");
    trigger.created = { fromMs, untilMs: world.nowMs };
    trigger.id = await this.#run.retry("the trigger is listed", async () => {
      type Listed = { EventSourceMappings: { UUID: string }[] };
      const input = { FunctionName: trigger.functionName };
      return (await cluster.insist<Listed>("ListEventSourceMappings", input)).EventSourceMappings[0]?.UUID;
    });
  }

  async #operate(trigger: Trigger, random: Random): Promise<void> {
    const { cluster, world } = this.#run;
    const update = async (members: object): Promise<boolean> => {
      const input = { UUID: trigger.id, ...members };
      const { end } = await cluster.send(random, "UpdateEventSourceMapping", input);
      cluster.log(`operator: update ${trigger.functionName} ${JSON.stringify(members)}: ${end}`);
      if (end === "unknown") this.#doubtful.add(trigger);
      return end === "ok";
    };
    const action = pick(random, ["change", "pause", "pause", "replay", "replay", "rename"]);
    if (action === "change") await update(drawBatching(random));
    else if (action === "replay") {
      if ((await cluster.send(random, "ReplayFailures", { id: trigger.id })).end === "ok")
        this.counts.replays++;
    } else if (action === "rename") {
      await update({ FunctionName: `other:${trigger.qualifier}` });
      await world.sleep(nextBetween(random, 0, 2_000));
      await update({ FunctionName: trigger.functionName });
    } else if (await update({ Enabled: false })) {
      for (let polls = nextInteger(random, 16); polls > 0; polls--) {
        await world.sleep(STATUS_MS);
        const status = await this.#statusOf(trigger);
        const isSure = !this.#doubtful.has(trigger) && this.#recoveredMs === undefined;
        trigger.isPaused = isSure && (trigger.isPaused || status?.state === "paused");
      }
      if (trigger.isPaused) this.counts.pauses++;
      trigger.isPaused = false;
      await update({ Enabled: true });
    }
  }

  /** Resolves to undefined unless the status could be read in full. */
  async #statusOf({ id }: Trigger): Promise<SubscriptionStatus | undefined> {
    type Described = { subscriptions: SubscriptionStatus[] };
    const { cluster } = this.#orders;
    const { response } = await cluster.send<Described>(this.#random, "DescribeSubscriptions", { name: id });
    return response?.subscriptions.find(({ problem }) => problem === undefined);
  }

  async #untilAll(what: string, fits: (status: SubscriptionStatus) => boolean, limitMs = DRAIN_MS) {
    const { world } = this.#run;
    const endMs = world.nowMs + limitMs;
    for (const trigger of this.#triggers) {
      for (let status; (status = await this.#statusOf(trigger)) === undefined || !fits(status);) {
        if (world.nowMs > endMs)
          throw new InvariantViolation(
            "I14",
            `no end to waiting until ${trigger.functionName} ${what}: ${JSON.stringify(status)}`,
          );
        await world.sleep(STATUS_MS);
      }
    }
  }

  async #writeSome(): Promise<void> {
    await Promise.all(Array.from({ length: 24 }, () => this.#orders.write(this.#random)));
  }

  /** Once the status shows no lag, everything must be handled or among the failures. */
  async #checkAll(): Promise<Truth> {
    const orders = this.#orders;
    // The status and the stream are read from any replica.
    await this.#run.world.sleep(2_000);
    await this.#untilAll(
      "has caught up",
      ({ state, lagMs, shardsBehind, isReplaying }) =>
        state === "active" && lagMs === 0 && shardsBehind === 0 && !isReplaying,
    );
    const truth = {
      ...{ records: await orders.records(), items: await orders.items() },
      ...{ writes: orders.writes, recoveredMs: this.#recoveredMs },
    };
    for (const trigger of this.#triggers)
      checkTrigger(trigger, await trigger.failuresIn(this.#orders.cluster), truth);
    return truth;
  }

  async #checkLosses(losses: readonly Loss[], truth: Truth): Promise<void> {
    await this.#workers.stopAll();
    this.#count();
    for (const loss of losses) {
      this.#run.cluster.log(`restoring the store of ${loss.atMs.toFixed()} ms`);
      const added = await checkLoss(this.#run, loss, this.#triggers, truth);
      if (added !== undefined) this.counts.restores++;
      this.counts["failures from restores"] += added ?? 0;
    }
  }

  /** Workers that all hold their leases must hear of a new change at once (N7). */
  async #checkPromptness(): Promise<void> {
    const { cluster, world } = this.#run;
    const id = await this.#orders.insertRed(this.#random);
    const isHandled = (): boolean => this.#triggers.every(({ calls }) => handledIn(calls).has(id));
    if (!(await world.poll(DRAIN_MS, isHandled)))
      throw new InvariantViolation("N7", `${id} is not delivered in time\n${cluster.describe()}`);
  }

  async #checkLagWithoutWorkers(): Promise<void> {
    await this.#workers.stopAll();
    await this.#orders.insertRed(this.#random);
    await this.#untilAll(
      "shows a lag",
      ({ lagMs, shardsBehind }) => lagMs > 0 && shardsBehind > 0,
      PROMPT_MS,
    );
    await this.#untilAll("has no worker", ({ workers, lagMs }) => workers === 0 && lagMs > 0);
    this.#workers.start();
  }

  /** Once the function is cured, a replay leaves no failure. */
  async #checkReplay(): Promise<void> {
    const { cluster } = this.#run;
    this.#workers.script.isCured = true;
    for (const { id } of this.#triggers) await cluster.insist("ReplayFailures", { id });
    await this.#checkAll();
    for (const trigger of this.#triggers) {
      const [left] = await trigger.failuresIn(this.#orders.cluster);
      if (left !== undefined && this.#recoveredMs === undefined)
        throw new InvariantViolation("N6", `a replay of ${trigger.functionName} leaves ${left.event}`);
    }
  }

  /** The worker goes on with the new cluster. It reaches that either from its start, or only after the restore. */
  async #checkRestore(): Promise<void> {
    const workers = this.#workers;
    const restored = await startEmptyCluster(this.#run, this.#run.cluster.objects);
    workers.cutAll(Infinity);
    await this.#run.world.sleep(STATUS_MS);
    workers.cluster = restored;
    for (const trigger of this.#triggers) trigger.restored();
    if (this.#run.world.seed % 2 === 1) workers.cutAll(0);
    await this.#run.cluster.insist("CreateBackup", { TableName, BackupName: "last" });
    await this.#run.retry("the table is restored", () => restoreInto(restored, this.#run));
    this.#orders = new Orders(restored, "r");
    await this.#writeSome();
    workers.cutAll(0);
    await this.#writeSome();
    await this.#checkAll();
    this.counts.restores++;
  }

  #count(): void {
    const { counts } = this;
    const writes = [...this.#orders.writes.values()].filter(({ endMs }) => endMs < Infinity);
    counts.changes = writes.length;
    counts["writes after a recovery"] = writes.filter(
      ({ startMs }) => startMs > (this.#recoveredMs ?? Infinity),
    ).length;
    counts["late heartbeats"] = this.#workers.lateHeartbeats;
    for (const { calls, givenUpMs } of this.#triggers) {
      counts.calls += calls.length;
      counts.copies += calls.flatMap(({ events }) => events).filter(({ covey }) => covey).length;
      counts["given up"] += givenUpMs.size;
    }
  }
}
