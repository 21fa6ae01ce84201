/**
 * A seeded run in which clients transfer money between two tables while these are archived, backed up, restored and
 * deleted. It has the faults of `chaos.ts`, and those that `scenario.ts` draws. Every point that can be read must be
 * exactly the result of the operations before its second (B1 to B17).
 */
import { bytesToMapKey } from "../../../core/bytes.js";
import { nextBetween, nextInteger, shuffle, type Random } from "../../../core/random.js";
import { RecordKind } from "../../../core/record-kind.js";
import type { BackupServices } from "../../../database/backup/backup-services.js";
import { itemKey, rangeOfPrefix, type KeyRange } from "../../../database/records/record-key.js";
import { addressOfKey } from "../../../database/tables/table-key.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import { DatabaseCluster } from "../derived-data/database-cluster.js";
import type { DerivedDataOptions } from "../derived-data/derived-data-chaos.js";
import { UnsafeRecoveries } from "../derived-data/unsafe-recoveries.js";
import { describeFault } from "../faults/faults.js";
import { Nemesis } from "../faults/nemesis.js";
import type { ReplicaNode } from "../log/replica-node.js";
import type { SeedReport } from "../seeds/tally.js";
import { drawShape } from "../shape.js";
import { lockCount } from "../transactions/post-fault-checks.js";
import { SlowSteps } from "../transactions/slow-steps.js";
import { Watch } from "../watch.js";
import { World } from "../world/world.js";
import { BackupOperator } from "./backup-operator.js";
import { Bank, TABLES } from "./bank.js";
import { EraLogs, historiesOf } from "./item-histories.js";
import { checkLedger, checkPoints, checkRealTime, checkSeconds } from "./point-checks.js";
import { PointReaders } from "./point-readers.js";
import { NEVER_ABORTED, onAnyNode, type RunContext } from "./run-context.js";
import { CHAOS_MS, drawScenario, faultsOf, RACES_MS } from "./scenario.js";
import { SimulatedStore } from "./simulated-store.js";
import { SlowArchiving } from "./slow-archiving.js";

const PARTITIONS = 3;
const CLIENTS = 4;
const POLL_MS = 250;
/** Long enough for another node to finish the work of a crashed one. */
const FINISHED_MS = 180_000;
/** How far the clocks of the system group's other voters are from the middle one. */
const SKEW_MS = 65_000;
const JUMP_MS = 6_000;

/** Runs one seed. Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
export async function runBackupsChaos(options: DerivedDataOptions): Promise<SeedReport> {
  return await new BackupsChaos(options).run();
}

class BackupsChaos {
  readonly #options: DerivedDataOptions;
  readonly #world: World;
  readonly #context: RunContext;
  readonly #nemesis: Nemesis;
  readonly #slow: readonly [SlowSteps, SlowArchiving];
  readonly #readers: PointReaders;
  readonly #operator: BackupOperator;
  /** `table/pk` for the key of every item that clients may write. */
  readonly #itemNames = new Map<string, string>();
  /** The ids of the archives that have left a gap. */
  readonly #gaps = new Set<string>();
  #storeChangesRead = 0;
  #isHealed = false;

  constructor(options: DerivedDataOptions) {
    this.#options = options;
    const world = (this.#world = new World(options.seed));
    const log = (line: string): void => options.log?.(`${world.nowMs.toFixed(0)} ms: ${line}`);
    const shape = { ...drawShape(world.stream("shape")), partitionCount: PARTITIONS };
    const scenario = drawScenario(world);
    log(JSON.stringify({ shape, scenario }));
    const logs = new EraLogs(PARTITIONS);
    const store = new SimulatedStore(world);
    const [steps, archiving] = (this.#slow = [new SlowSteps(world), new SlowArchiving(world)]);
    const cluster = new DatabaseCluster(world, {
      ...shape,
      // Scrubs are rare unless bits flip, because they take most of the time of a run that is this long.
      settings: { ...shape.settings, ...(shape.corruptible.length === 0 && { scrubIntervalMs: 20_000 }) },
      observer: new Watch({
        world,
        agreement: logs,
        partitionCount: PARTITIONS,
        onStopped: (node) => this.#nemesis.nodeStopped(node),
        corruptible: shape.corruptible.map((number) => `n${number + 1}`),
      }),
      disturb: (partitions, clock) => steps.around(archiving.around(partitions, clock), clock),
      backupOf: (node) => ({
        objects: store.seenBy(node.clock),
        pageBytes: scenario.pageBytes,
        tuning: scenario.tuning,
        disk: {
          approximateBytes: async (partition, range) => bytesIn(node, partition, range),
          backlogBytesMax: async () => (this.#isHealed ? undefined : scenario.backlogBytesMax) ?? Infinity,
        },
      }),
    });
    const bank = new Bank(cluster);
    this.#context = { cluster, scenario, store, logs, bank, tableNames: new Map(), points: [], log };
    this.#nemesis = new Nemesis(cluster, shape.corruptible, options.log ?? (() => undefined));
    this.#readers = new PointReaders(this.#context);
    this.#operator = new BackupOperator(this.#context, this.#readers);
  }

  async run(): Promise<SeedReport> {
    const world = this.#world;
    const { cluster, bank, store, log } = this.#context;
    if (!this.#context.scenario.clocksJump) this.#setCalmClocks();
    await cluster.start();
    // Wait for the nodes to connect.
    await world.run(world.nowMs + 1_000);
    await world.within(FINISHED_MS, this.#createTables());
    for (let i = 0; i < CLIENTS; i++) this.#start(bank.runClient(world.stream(`client ${i}`)));
    this.#startOperators();
    await this.#runFor(RACES_MS);
    const calmUntilMs = world.nowMs;
    this.#startFaults();
    await this.#runFor(CHAOS_MS);
    this.#isHealed = true;
    for (const faulty of [this.#nemesis, store, ...this.#slow]) faulty.heal();
    log("healed");
    await this.#finish();
    return this.#check(calmUntilMs);
  }

  #setCalmClocks(): void {
    const { nodes, configurations } = this.#context.cluster;
    const random = this.#world.stream("calm clocks");
    const voters = shuffle(random, [...configurations.at(-1)!.voters[0]!]);
    for (const { nodeId, skew } of nodes) {
      skew.rate = 1;
      skew.wallOffsetMs =
        Math.sign(voters.indexOf(nodeId) - (voters.length - 1) / 2) * nextBetween(random, 0, SKEW_MS);
    }
  }

  async #createTables(): Promise<void> {
    const { cluster, tableNames, bank } = this.#context;
    const { database, tables } = cluster.databaseOf(cluster.nodes[0]!);
    for (const name of TABLES) {
      await database.execute("CreateTable", tableRequest(name, "pk:S"), {});
      const table = tables.usable(name);
      tableNames.set(table.uuid, name);
      for (const pk of Bank.keys)
        this.#itemNames.set(bytesToMapKey(itemKey(addressOfKey(table, { pk: { S: pk } }))), `${name}/${pk}`);
    }
    await bank.writeNotes(this.#world.stream("notes"));
  }

  #startOperators(): void {
    const context = this.#context;
    const { cluster, scenario } = context;
    const operator = this.#operator;
    const anyTable = (random: Random): string => TABLES[nextInteger(random, TABLES.length)]!;
    if (scenario.recovery !== "off")
      for (const name of TABLES)
        this.#start(
          this.#retry(
            name,
            async (random) => this.#isHealed || (await operator.setRecovery(random, name, true)),
          ),
        );
    if (scenario.recovery === "switched")
      this.#repeat("switches", 3_000, (random) =>
        operator.setRecovery(random, anyTable(random), random.next() < 0.6),
      );
    this.#repeat("backups", 2_500, (random) => operator.createBackup(random, anyTable(random)));
    this.#repeat("backup reads", 2_000, (random) => operator.readBackup(random));
    this.#repeat("backup deletions", 5_000, (random) => operator.deleteBackup(random));
    this.#repeat("pinned reads", 1_500, (random) => this.#readers.readPinned(random, anyTable(random)));
    this.#repeat("restores", 6_000, (random) => operator.restore(random, anyTable(random)));
    // Rounds and bases overlap on several nodes, as they do when a node takes over from a slow one.
    this.#repeat("rounds", 1_000, (random) =>
      onAnyNode(context, random, (node) => node.database.backup.archiver.advance()),
    );
    this.#repeat("takeovers", 1_500, (random) => this.#takeOver(random));
    this.#repeat("late catalogs", 5_000, async (random) => {
      const node = cluster.anyNode(random);
      if (node !== undefined) cluster.learnsLate(node, nextBetween(random, 0, 2_500));
    });
    if (!scenario.clocksJump) return;
    this.#repeat("jumps", 3_000, async (random) => {
      const offsetMs = nextBetween(random, -JUMP_MS, JUMP_MS);
      for (const { skew } of cluster.nodes) skew.wallOffsetMs = offsetMs + nextBetween(random, -2_000, 2_000);
    });
  }

  #startFaults(): void {
    const { cluster, scenario, store, logs, log } = this.#context;
    const random = this.#world.stream("more faults");
    const sometime = (fault: () => void): void =>
      void this.#world.after(nextBetween(random, 0, CHAOS_MS), fault);
    this.#nemesis.start(faultsOf(this.#options), describeFault);
    if (scenario.hasOutages) this.#repeat("outages", 7_000, async () => store.goAway());
    if (scenario.losesObjects) this.#repeat("losses", 1_500, async () => store.loseObject());
    if (scenario.deletesTable) sometime(() => this.#start(this.#operator.deleteTable(random)));
    if (!scenario.hasUnsafeRecoveries) return;
    const onRecovered = (partition: number): void => log(`unsafe recovery of partition ${partition}`);
    const recoveries = new UnsafeRecoveries({ cluster, agreement: logs, onRecovered });
    for (let i = 0; i < 2; i++) recoveries.start(nextBetween(random, 0, CHAOS_MS), CHAOS_MS);
  }

  #takeOver(random: Random): Promise<unknown> {
    return onAnyNode(this.#context, random, async ({ database: { backup } }) => {
      for (const tableId of backup.archiver.tablesWithWork())
        await backup.archiver.work(tableId, NEVER_ABORTED);
    });
  }

  /** Checks that archiving resumes by itself, that all work is finished, and that nothing stays behind. */
  async #finish(): Promise<void> {
    const context = this.#context;
    const { cluster, bank } = context;
    const operator = this.#operator;
    const random = this.#world.stream("finish");
    const live = TABLES.filter((name) => name !== operator.deletedTable);
    const switchAll = (isEnabled: boolean): Promise<unknown> =>
      Promise.all(live.map((name) => this.#retry(name, () => operator.setRecovery(random, name, isEnabled))));
    await this.#until("all nodes start", () => cluster.nodesUp.length === cluster.nodes.length);
    await this.#until("earlier requests end", () => operator.switching === 0);
    await this.#wait("switching recovery on", switchAll(true));
    const nextSecond = () =>
      onAnyNode(context, random, (node) => node.database.backup.archiver.rounds.nextSecond());
    const second = await this.#wait("reading the clocks", this.#retry("clocks", nextSecond));
    // Clients write until now, because a replica that has lost data needs new entries to get its vote back (R16).
    bank.stop();
    await this.#until("clients finish", () => bank.active === 0 && lockCount(cluster) === 0);
    const latestOf = (name: string): number | undefined => {
      const { tables } = cluster.databaseOf(cluster.nodes[0]!);
      const to = this.#backup.archives.windowOf(tables.usable(name)).at(-1)?.to ?? 0;
      return to >= second ? to : undefined;
    };
    const readLatest = async (name: string): Promise<boolean> =>
      latestOf(name) !== undefined && (await this.#readers.readPinned(random, name, latestOf(name)));
    await this.#wait(
      "reaching the present",
      Promise.all(live.map((name) => this.#retry(name, () => readLatest(name)))),
    );
    await this.#wait("switching recovery off", switchAll(false));
    await this.#until("backups and restores finish", () => {
      const isDeleting = cluster.databaseOf(cluster.nodes[0]!).tables.deleted().length > 0;
      return operator.restoring === 0 && !isDeleting && this.#backup.backups.unfinished().length === 0;
    });
    const changeRows = rangeOfPrefix(Uint8Array.of(RecordKind.change));
    await this.#until("the last change rows are deleted", () =>
      cluster.partitions.every(({ partition, replicas }) =>
        replicas.every(({ node }) => bytesIn(node, partition, changeRows) === 0),
      ),
    );
    const available = operator.backups.filter(({ state }) => state === "available");
    const reads = available.map((backup) =>
      this.#retry(backup.name, () => operator.readBackup(random, backup)),
    );
    await this.#wait("the last reads", Promise.all([...reads, operator.checkRestoredTables(random)]));
  }

  #check(calmUntilMs: number): SeedReport {
    const { scenario, logs, bank, points, store } = this.#context;
    const { deletedTable, backups } = this.#operator;
    const eras = historiesOf(logs, bank.ledger, this.#itemNames);
    for (const histories of eras) checkSeconds(histories);
    if (!scenario.clocksJump) checkRealTime(eras[0]!, calmUntilMs);
    if (eras.length === 1) checkLedger(eras[0]!, bank.ledger.values(), deletedTable);
    const sums = checkPoints(points, eras);
    const failed = backups.filter(({ state }) => state === "failed");
    if (failed.length > 0 && !this.#mayHaveGaps)
      throw new InvariantViolation("B11", `${failed[0]!.name} failed: ${failed[0]!.failure!.reason}`);
    return {
      seed: this.#world.seed,
      traceHash: this.#world.traceHash(),
      counts: {
        operations: [...bank.ledger.values()].filter(({ end }) => end === "ok").length,
        points: points.length,
        "sums of both tables": sums,
        backups: this.#operator.readBackups.size,
        restores: points.filter(({ what }) => what.startsWith("a restore")).length,
        "backups of deleted tables": backups.filter(({ origin }) => origin === "deletedTable").length,
        gaps: this.#gaps.size,
        "unsafe recoveries": logs.era,
        "objects lost": store.lostCount,
        "damaged points": this.#readers.damagedCount,
        seconds: Math.round(this.#world.nowMs / 1_000),
      },
      faults: { ...this.#nemesis.faultCounts },
    };
  }

  get #mayHaveGaps(): boolean {
    return this.#context.scenario.backlogBytesMax !== undefined || this.#context.logs.era > 0;
  }

  /** The first node's backup services. That node must be up. */
  get #backup(): BackupServices {
    const { cluster } = this.#context;
    return cluster.databaseOf(cluster.nodes[0]!).database.backup;
  }

  /** Runs the world. Meanwhile it watches for gaps, and reads the store as if all nodes were lost. */
  async #runFor(durationMs: number): Promise<void> {
    const { cluster, store, log } = this.#context;
    for (let ms = 0; ms < durationMs; ms += POLL_MS) {
      await this.#world.run(this.#world.nowMs + POLL_MS);
      for (const node of cluster.nodesUp)
        for (const { id, ended } of cluster.databaseOf(node).database.backup.archives.ended()) {
          if (ended!.reason === "unneeded" || this.#gaps.has(id)) continue;
          this.#gaps.add(id);
          log(`archive ${id} ends at ${ended!.second}: ${ended!.reason}`);
          if (!this.#mayHaveGaps)
            throw new InvariantViolation("B7", `archive ${id} has a gap without a cause`);
        }
      if (store.changeCount === this.#storeChangesRead) continue;
      this.#storeChangesRead = store.changeCount;
      await this.#readers.readStore();
    }
  }

  async #until(what: string, isDone: () => boolean): Promise<void> {
    const deadlineMs = this.#world.nowMs + FINISHED_MS;
    // A node may still exit after healing, if it finds that its store is outdated or corrupt.
    while (!this.#context.cluster.nodes[0]!.isUp || !isDone()) {
      if (this.#world.nowMs > deadlineMs)
        throw new InvariantViolation("I14", `no end to waiting for: ${what}`);
      await this.#runFor(POLL_MS);
    }
    this.#context.log(`done: ${what}`);
  }

  async #wait<T>(what: string, work: Promise<T>): Promise<T> {
    let isDone = false;
    this.#start(work.then(() => (isDone = true)));
    await this.#until(what, () => isDone);
    return await work;
  }

  /** Repeats `attempt` until it resolves to neither false nor undefined. */
  async #retry<T>(name: string, attempt: (random: Random) => Promise<T | false | undefined>): Promise<T> {
    const random = this.#world.stream(`retries of ${name}`);
    for (;;) {
      const result = await attempt(random);
      if (result !== undefined && result !== false) return result;
      await this.#world.sleep(POLL_MS);
    }
  }

  /** Starts `action` at random times, on average every `meanMs`, until the faults are healed. Its runs may overlap. */
  #repeat(name: string, meanMs: number, action: (random: Random) => Promise<unknown>): void {
    const random = this.#world.stream(name);
    const later = (): void =>
      void this.#world.after(nextBetween(random, 0, 2 * meanMs), () => {
        if (this.#isHealed) return;
        this.#start(action(random));
        later();
      });
    later();
  }

  #start(work: Promise<unknown>): void {
    work.catch((error: unknown) => this.#world.fail(error));
  }
}

function bytesIn({ disk }: ReplicaNode, partition: number, range: KeyRange): number {
  const rows = disk.rowsNow(partition, { ...range, limit: Infinity });
  return rows.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
}
