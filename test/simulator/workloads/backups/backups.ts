/**
 * Clients that transfer money between two tables, while these are archived, backed up, restored and deleted. Every point that
 * can be read must be exactly the result of the operations before its second (B1 to B17).
 */
import { bytesToMapKey } from "../../../../core/bytes.js";
import { nextBetween, nextInteger, shuffle, type Random } from "../../../../core/random.js";
import { itemKey } from "../../../../database/records/record-key.js";
import { addressOfKey } from "../../../../database/tables/table-key.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import { tableRequest } from "../../../support/tables.js";
import { slowTransactionSteps } from "../../faults/slow-steps.js";
import type { Plan } from "../../plan.js";
import type { Run, Workload, WorkloadKind } from "../../workload.js";
import { BackupOperator } from "./backup-operator.js";
import { Bank, TABLES } from "./bank.js";
import { historiesOf } from "./item-histories.js";
import { checkLedger, checkPoints, checkRealTime, checkSeconds } from "./point-checks.js";
import { PointReaders } from "./point-readers.js";
import { NEVER_ABORTED, onAnyNode, type RunContext } from "./run-context.js";
import { slowArchiving } from "./slow-archiving.js";
import { voterCountFor } from "../../../../ring/topology.js";

const POLL_MS = 250;
/** How far the clocks of the system group's other voters are from the middle one. */
const SKEW_MS = 65_000;
const JUMP_MS = 6_000;

export const backups: WorkloadKind = {
  name: "backups",
  role: "store",
  racesMs: 10_000,
  partitionCount: 4,
  chaosMs: 18_000,
  adjust: withFewerFaults,
  create: (run) => new Backups(run),
};

/** A round needs every partition for more than a second. */
function withFewerFaults(plan: Plan, random: Random): Plan {
  const share = nextBetween(random, 0.15, 0.6);
  const faults = plan.faults.filter(
    ({ kind }) => random.next() < share || /Recovery|Object|^storeAway/.test(kind),
  );
  return { ...plan, faults };
}

class Backups implements Workload {
  counts = {};
  readonly #run: Run;
  readonly #random: Random;
  readonly #context: RunContext;
  readonly #readers: PointReaders;
  readonly #operator: BackupOperator;
  /** `table/pk` for the key of every item that clients may write. */
  readonly #itemNames = new Map<string, string>();
  /** The ids of the archives that have left a gap. */
  readonly #gaps = new Set<string>();
  readonly #actions: Promise<unknown>[] = [];
  /** The other workloads need better clocks than `skewed` and `jumping` ones. */
  readonly #clocks: "ordinary" | "skewed" | "jumping";
  #calmUntilMs = 0;
  #isChecked = false;

  constructor(run: Run) {
    const random = (this.#random = run.world.stream("backups"));
    this.#run = run;
    this.#context = { run, bank: new Bank(run), tableNames: new Map(), points: [] };
    this.#readers = new PointReaders(this.#context);
    this.#operator = new BackupOperator(this.#context, this.#readers);
    const pageBytes = random.next() < 0.6 ? 300 : 1_000_000;
    const archive = {
      secondsPerDay: 2 + nextInteger(random, 8),
      garbagePollMs: 1_500,
      baseLogBytes: random.next() < 0.5 ? 1 : 2 ** 30,
      roundBytesMax: random.next() < 0.3 ? 1_000 : 1_000_000,
    };
    run.cluster.tunings.push(() => ({ pageBytes, archive }));
    run.cluster.disturbances.add(slowArchiving(run));
    slowTransactionSteps(run);
    this.#clocks = run.plan.workloads.length > 1 ? "ordinary" : random.next() < 0.5 ? "skewed" : "jumping";
    if (this.#clocks === "skewed") this.#skewClocks();
  }

  /** All clocks run at the true rate, and only the middle one of the system group's voters is right. */
  #skewClocks(): void {
    const { nodes } = this.#run.cluster;
    const machines = nodes.map((_, i) => ({ machine: `${i}` }));
    const count = voterCountFor(machines, this.#run.plan.shape.replicationFactor);
    const voters = shuffle(this.#random, nodes.slice(0, count));
    const middle = (count - 1) / 2;
    for (const node of nodes) {
      node.skew.rate = 1;
      node.skew.wallOffsetMs =
        Math.sign(voters.indexOf(node) - middle) * nextBetween(this.#random, 0, SKEW_MS);
    }
  }

  async setUp(): Promise<void> {
    const { cluster } = this.#run;
    for (const name of TABLES) {
      await cluster.createTable(tableRequest(name, "pk:S"));
      const table = cluster.nodesUp[0]!.tables.usable(name);
      this.#context.tableNames.set(table.uuid, name);
      for (const pk of Bank.keys)
        this.#itemNames.set(bytesToMapKey(itemKey(addressOfKey(table, { pk: { S: pk } }))), `${name}/${pk}`);
    }
    await this.#context.bank.writeNotes(this.#random);
  }

  async run(signal: AbortSignal): Promise<void> {
    this.#calmUntilMs = this.#run.world.nowMs + this.#run.plan.racesMs;
    this.#run.start(this.#watchStore());
    this.#startOperators();
    await this.#context.bank.run(signal);
    await Promise.all(this.#actions);
  }

  /** Checks that archiving resumes by itself, restores all that can be restored, and compares every point with the ledger. */
  async check(): Promise<void> {
    const run = this.#run;
    const operator = this.#operator;
    const random = this.#random;
    operator.isCalm = true;
    const deleted = await run.retry("the catalog is read", () =>
      onAnyNode(this.#context, random, async ({ tables }) => {
        await tables.refresh();
        return TABLES.filter(
          (name) => tables.byName(name)?.table.deletedAtMs !== undefined || !tables.byName(name),
        );
      }),
    );
    const live = TABLES.filter((name) => !deleted.includes(name));
    const switchAll = (isEnabled: boolean) =>
      Promise.all(
        live.map((name) =>
          run.retry("recovery is switched", () => operator.setRecovery(random, name, isEnabled)),
        ),
      );
    await switchAll(true);
    const second = await run.retry("the clocks are read", () =>
      onAnyNode(this.#context, random, async ({ database }) => {
        const { rounds } = database.backup.archiver;
        const next = await rounds.nextSecond();
        // After a clock jump, `next` may be in the future (B4). Advance the partitions' clocks so that the next round covers it.
        if (run.has("wrongClocks")) await rounds.mark(next);
        return next;
      }),
    );
    await Promise.all(live.map((name) => this.#checkWindow(name, second)));
    if (run.has("wrongClocks")) await operator.restoreRecent(random, live[0]!);
    await this.#checkRestoreTest();
    await switchAll(false);
    await run.cluster.until("all backups are finished", () =>
      run.cluster.nodesUp.every(
        ({ tables, database }) => tables.deleted().length + database.backup.backups.unfinished().length === 0,
      ),
    );
    const restores = operator.backups
      .filter(({ state }) => state === "available")
      .map(async (backup) => {
        await run.retry(`${backup.name} is read`, () => operator.readBackup(random, backup));
        if (!operator.damagedBackups.has(backup.name))
          await run.retry(
            `${backup.name} is restored`,
            async () => operator.isDeleted(backup) || (await operator.restore(random, { backup })),
          );
      });
    await Promise.all(restores);
    await operator.checkRestoredTables(random);
    this.#isChecked = true;
    this.#checkPoints();
  }

  /** Waits until the table's window has reached `second`, reads its end, and restores a random point of each of its spans. */
  async #checkWindow(table: string, second: number): Promise<void> {
    const run = this.#run;
    const spans = () => {
      const [node] = run.cluster.nodesUp;
      return node?.database.backup.archives.windowOf(node.tables.usable(table)) ?? [];
    };
    await run.retry(`the window of ${table} reaches the present`, async () => {
      const to = spans().at(-1)?.to ?? 0;
      return to >= second && (await this.#readers.readPinned(this.#random, table, to));
    });
    for (let span = spans().length; span >= 1; span--)
      await run.retry(
        `a point of ${table} is restored`,
        async () => spans().length < span || (await this.#operator.restore(this.#random, { table, span })),
      );
  }

  /** Unless the store has lost objects, a new cluster must find every table (B21). */
  async #checkRestoreTest(): Promise<void> {
    const run = this.#run;
    await run.retry("the restore test ends", () =>
      onAnyNode(this.#context, this.#random, async ({ database: { jobs, backup } }) => {
        await jobs.runnerOf(jobs.restoreTest).runToEnd();
        const { problem } = backup.verifications.lastRestoreTest ?? {};
        if (problem !== undefined && run.cluster.objects.lostCount === 0)
          throw new InvariantViolation("B21", problem);
        return true;
      }),
    );
  }

  #startOperators(): void {
    const run = this.#run;
    const { cluster, nemesis, world, plan } = run;
    const operator = this.#operator;
    const anyTable = (random: Random): string => TABLES[nextInteger(random, TABLES.length)]!;
    const repeat = (name: string, meanMs: number, action: (random: Random) => Promise<unknown>): void =>
      run.repeat(name, meanMs, (random) => this.#begin(action(random)));
    // Tables have point-in-time recovery all the time, some of the time, or only at the end.
    const dice = this.#random.next();
    for (const name of dice < 0.85 ? TABLES : [])
      this.#begin(
        run.retry(
          "recovery is on",
          async () => nemesis.isHealed || (await operator.setRecovery(this.#random, name, true)),
        ),
      );
    if (dice > 0.6 && dice < 0.85)
      repeat("switches", 3_000, (random) =>
        operator.setRecovery(random, anyTable(random), random.next() < 0.6),
      );
    if (this.#random.next() < 0.3) {
      const atMs = plan.racesMs + nextBetween(this.#random, 0, plan.chaosMs);
      this.#begin(world.sleep(atMs).then(() => operator.deleteTable(this.#random)));
    }
    repeat("new backups", 2_500, (random) => operator.createBackup(random, anyTable(random)));
    repeat("backup reads", 2_000, (random) => operator.readBackup(random));
    repeat("backup deletions", 5_000, (random) => operator.deleteBackup(random));
    repeat("pinned reads", 1_500, (random) => this.#readers.readPinned(random, anyTable(random)));
    repeat("restores", 6_000, (random) => {
      const backup = random.next() < 0.5 ? operator.anyBackup(random) : undefined;
      return operator.restore(
        random,
        backup === undefined ? { table: anyTable(random), span: 1 } : { backup },
      );
    });
    repeat("early restores", 1_000, (random) =>
      operator.restoreEarly(random, anyTable(random), () => this.#mayHaveGaps),
    );
    // Rounds and bases overlap on several nodes, as they do when a node takes over from a slow one.
    repeat("rounds", 1_000, (random) =>
      onAnyNode(this.#context, random, ({ database }) => database.backup.archiver.advance()),
    );
    repeat("takeovers", 1_500, (random) =>
      onAnyNode(this.#context, random, async ({ database: { backup } }) => {
        for (const tableId of backup.archiver.tablesWithWork())
          await backup.archiver.work(tableId, NEVER_ABORTED);
      }),
    );
    run.repeat("late catalogs", 5_000, (random) => {
      const node = cluster.anyNode(random);
      if (node !== undefined) cluster.learnsLate(node, nextBetween(random, 0, 2_500));
    });
    if (this.#clocks !== "jumping") return;
    run.repeat("jumps", 3_000, (random) => {
      const offsetMs = nextBetween(random, -JUMP_MS, JUMP_MS);
      for (const { skew } of cluster.nodes) skew.wallOffsetMs = offsetMs + nextBetween(random, -2_000, 2_000);
    });
  }

  #begin(action: Promise<unknown>): void {
    this.#actions.push(action);
    this.#run.start(action);
  }

  /** Watches for gaps, and reads the store as if all nodes were lost. */
  async #watchStore(): Promise<void> {
    const { cluster, world } = this.#run;
    for (let changesRead = 0; !this.#isChecked; await world.sleep(POLL_MS)) {
      for (const { id, ended } of cluster.nodesUp.flatMap(({ database }) =>
        database.backup.archives.ended(),
      )) {
        if (ended!.reason === "unneeded" || this.#gaps.has(id)) continue;
        this.#gaps.add(id);
        cluster.log(`archive ${id} ends at ${ended!.second}: ${ended!.reason}`);
        if (!this.#mayHaveGaps) throw new InvariantViolation("B7", `archive ${id} has a gap without a cause`);
      }
      if (cluster.objects.changeCount === changesRead) continue;
      changesRead = cluster.objects.changeCount;
      await this.#readers.readStore();
    }
  }

  #checkPoints(): void {
    const { bank, points } = this.#context;
    const { deletedTable, backups } = this.#operator;
    const eras = historiesOf(this.#run.watch.logs, bank.ledger, this.#itemNames);
    for (const histories of eras) checkSeconds(histories);
    if (this.#clocks === "skewed") checkRealTime(eras[0]!, this.#calmUntilMs);
    if (eras.length === 1) checkLedger(eras[0]!, bank.ledger.values(), deletedTable);
    const sums = checkPoints(points, eras);
    // A CreateBackup that races with DeleteTable may fail, as long as it has not reported success. So may a skipped backup.
    const failed = backups.find(
      (backup) =>
        backup.state === "failed" &&
        !(
          backup.tableName === deletedTable &&
          (this.#operator.isUnconfirmed(backup) || this.#operator.isLastBackupSkipped)
        ),
    );
    if (failed !== undefined && !this.#mayHaveGaps && this.#run.cluster.objects.lostCount === 0)
      throw new InvariantViolation("B11", `${failed.name} failed: ${failed.failure!.reason}`);
    this.counts = {
      operations: [...bank.ledger.values()].filter(({ end }) => end === "ok").length,
      points: points.length,
      "sums of both tables": sums,
      backups: this.#operator.readBackups.size,
      restores: points.filter(({ what }) => what.startsWith("a restore")).length,
      "early restores": points.filter(({ what }) => what === "an early restore").length,
      "backups of deleted tables": backups.filter(({ origin }) => origin === "deletedTable").length,
      gaps: this.#gaps.size,
      "damaged points": this.#readers.damagedCount,
    };
  }

  get #mayHaveGaps(): boolean {
    return this.#run.has("smallBacklog") || this.#run.watch.logs.era > 0 || this.#run.nemesis.hasAcceptedLoss;
  }
}
