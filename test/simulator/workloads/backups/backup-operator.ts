/** An operator who switches point-in-time recovery, makes, reads and deletes backups, restores, and deletes a table. */
import type { Item } from "../../../../core/items/attribute-value.js";
import { nextInteger, type Random } from "../../../../core/random.js";
import { backupArn, type BackupRecord } from "../../../../database/backup/records/backup-record.js";
import { skipLastBackup } from "../../../../database/backup/deleted-table.js";
import { DEFAULT_CONFIG } from "../../../../database/database-config.js";
import { statusOf } from "../../../../database/tables/table-definition.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import type { Run } from "../../workload.js";
import { TABLES } from "./bank.js";
import type { BackupRequest, ReadPoint } from "./point-checks.js";
import { anySecond, type PointReaders } from "./point-readers.js";
import { NEVER_ABORTED, onAnyNode, type RunContext } from "./run-context.js";

const DELETED_TABLE = TABLES[1];
/** A restore may be this far from the time that was asked for. */
const CERTAIN_MS = 15_000;
const OVERWRITTEN = { S: "a client" };
/** More would take the slots of the other restores (B23). */
const EARLY_RESTORES_MAX = 4;

interface Restoring {
  readonly TableDescription: { readonly RestoreSummary: { readonly RestoreDateTime: number } };
}

interface Overwritten {
  readonly TableName: string;
  readonly era: number;
  readonly keys: readonly string[];
}

/** A backup, or a random second of a table. `span` counts the spans of its window from the newest, which is 1. */
type RestoreSource = { readonly backup: BackupRecord } | { readonly table: string; readonly span: number };

export class BackupOperator {
  /** Set once DeleteTable has been sent. */
  deletedTable: string | undefined;
  /** Set once an operator has tried to delete it without its last backup. */
  isLastBackupSkipped = false;
  /** Set when all faults have ended and the cluster has settled. */
  isCalm = false;
  /** The names of the backups that have been read, and of those that lacked an object. */
  readonly readBackups = new Set<string>();
  readonly damagedBackups = new Set<string>();
  readonly #context: RunContext;
  readonly #run: Run;
  readonly #readers: PointReaders;
  /** By backup name. */
  readonly #requests = new Map<string, BackupRequest>();
  readonly #deletedBackups = new Set<string>();
  readonly #overwritten: Overwritten[] = [];
  #restoreCount = 0;
  #earlyCount = 0;

  constructor(context: RunContext, readers: PointReaders) {
    this.#context = context;
    this.#run = context.run;
    this.#readers = readers;
  }

  /** Resolves to true if the request succeeded. */
  async setRecovery(random: Random, TableName: string, isEnabled: boolean): Promise<boolean> {
    const PointInTimeRecoverySpecification = {
      PointInTimeRecoveryEnabled: isEnabled,
      ...(isEnabled && { RecoveryPeriodInDays: 1 + nextInteger(random, 2) }),
    };
    const input = { TableName, PointInTimeRecoverySpecification };
    const isDone = await this.#succeeds(random, "UpdateContinuousBackups", input);
    this.#run.cluster.log(`recovery of ${TableName} is ${isEnabled}: ${isDone ? "ok" : "failed"}`);
    return isDone;
  }

  async createBackup(random: Random, TableName: string): Promise<void> {
    const BackupName = `backup${this.#requests.size}`;
    const request = this.#requested(BackupName);
    if (!(await this.#succeeds(random, "CreateBackup", { TableName, BackupName }))) return;
    request.respondedMs = this.#run.world.nowMs;
    this.#run.cluster.log(`${BackupName} of ${TableName} is created`);
  }

  async deleteBackup(random: Random): Promise<void> {
    const backup = this.anyBackup(random);
    if (backup === undefined || !this.readBackups.has(backup.name)) return;
    this.#deletedBackups.add(backup.name);
    await this.#succeeds(random, "DeleteBackup", { BackupArn: backupArn(DEFAULT_CONFIG, backup) });
  }

  isUnconfirmed({ name, origin }: BackupRecord): boolean {
    return origin === "user" && this.#requests.get(name)?.respondedMs === Infinity;
  }

  /** True if DeleteBackup has been sent. */
  isDeleted({ name }: BackupRecord): boolean {
    return this.#deletedBackups.has(name);
  }

  /** Reads `backup`, or a random available one. Resolves to true unless a fault interrupted it. */
  async readBackup(random: Random, backup = this.anyBackup(random)): Promise<boolean> {
    if (backup === undefined) return false;
    const isReleased = (): boolean => this.isDeleted(backup);
    const isRead = await onAnyNode(this.#context, random, async ({ database, clock }) => {
      const { store, point } = await database.backup.backups.find(
        backupArn(DEFAULT_CONFIG, backup),
        NEVER_ABORTED,
      );
      if (!(await this.#readers.read(this.#sourceOf(backup), store, point, clock, isReleased))) {
        if (
          !isReleased() &&
          (this.#requests.get(backup.name)?.calledMs ?? -Infinity) > this.#run.cluster.objects.lastLostMs
        )
          throw new InvariantViolation(
            "B20",
            `${backup.name} needs an object that was lost before it was made`,
          );
        this.damagedBackups.add(backup.name);
      }
      this.readBackups.add(backup.name);
      return true;
    });
    return isRead === true || isReleased();
  }

  async deleteTable(random: Random): Promise<void> {
    const { cluster } = this.#run;
    this.deletedTable = DELETED_TABLE;
    this.#requested(`${DELETED_TABLE}$DeletedTableBackup`);
    await this.#succeeds(random, "DeleteTable", { TableName: DELETED_TABLE });
    cluster.log(`${DELETED_TABLE} is deleted`);
    // Clients go on for a while, because a node with a stale catalog still accepts their writes.
    await cluster.world.sleep(2_000);
    this.#context.bank.tables = TABLES.filter((name) => name !== DELETED_TABLE);
    if (random.next() < 0.7) return;
    await onAnyNode(this.#context, random, async ({ database, tables }) => {
      for (const { name, tableId } of database.backupStatus.deleting()) {
        this.isLastBackupSkipped = true;
        await skipLastBackup(database.backup, tables, { name, uuid: tableId });
      }
    });
  }

  /**
   * Restores a backup or a second to a new table, reads that table, and at once overwrites its items (B17). Resolves to false
   * if the restore could not be started.
   */
  async restore(random: Random, from: RestoreSource): Promise<boolean> {
    const {
      cluster,
      watch: { logs },
    } = this.#run;
    const { era } = logs;
    const { isCalm } = this;
    const TableName = `Restored${++this.#restoreCount}`;
    const source = await this.#startRestore(random, from, TableName);
    const items = source && (await this.#itemsOnceActive(random, TableName));
    // Objects may have been lost since the backup or the point was last read.
    const mayLackObject = cluster.objects.lostCount > 0 && !(isCalm && "backup" in from);
    if (
      source !== undefined &&
      items === undefined &&
      !mayLackObject &&
      (isCalm || (logs.era === 0 && !this.#run.nemesis.hasAcceptedLoss))
    )
      throw new InvariantViolation("B13", `the restore to ${TableName} failed`);
    // An unsafe recovery may lose items of the new table.
    if (source !== undefined && items !== undefined && logs.era === era) {
      this.#context.points.push({ ...source, what: `a restore of ${source.what}`, items });
      const puts = items.map(async ({ pk }) =>
        (await this.#succeeds(random, "PutItem", { TableName, Item: { pk, by: OVERWRITTEN } }))
          ? [pk!.S!]
          : [],
      );
      this.#overwritten.push({ TableName, era, keys: (await Promise.all(puts)).flat() });
    }
    return source !== undefined;
  }

  /** Restores a table to a time that has just passed. That must be refused, or have all writes before it (B19). */
  async restoreRecent(random: Random, table: string): Promise<void> {
    const { cluster, world, watch } = this.#run;
    const node = cluster.anyNode(random)!;
    const second = node.database.backup.now().second - 1;
    const request = { era: watch.logs.era, calledMs: world.nowMs - CERTAIN_MS, respondedMs: Infinity };
    const TargetTableName = `Restored${++this.#restoreCount}`;
    const input = { SourceTableName: table, TargetTableName, RestoreDateTime: second };
    if ((await node.send("RestoreTableToPointInTime", input)).end !== "ok") return;
    const items = await this.#itemsOnceActive(random, TargetTableName);
    if (items !== undefined)
      this.#context.points.push({ what: "a recent time", table, second, items, request });
  }

  /**
   * Restores a table that has no restorable time yet, to its latest time or to one around its archive's start. That must be
   * refused or give exactly that point. It may fail only if the archive can have ended, or lost an object (B13).
   */
  async restoreEarly(random: Random, table: string, mayHaveGaps: () => boolean): Promise<void> {
    const { cluster, watch } = this.#run;
    const node = cluster.anyNode(random);
    const source = node?.tables.byName(table)?.table;
    if (node === undefined || source?.recovery === undefined) return;
    const { archives } = node.database.backup;
    if (archives.windowOf(source).length > 0 || ++this.#earlyCount > EARLY_RESTORES_MAX) return;
    const { era } = watch.logs;
    const start = archives.openFor(source.id)?.start;
    const TargetTableName = `Restored${++this.#restoreCount}`;
    const { response } = await node.send<Restoring>("RestoreTableToPointInTime", {
      SourceTableName: table,
      TargetTableName,
      ...(start === undefined || random.next() < 0.3
        ? { UseLatestRestorableTime: true }
        : { RestoreDateTime: start - 1 + nextInteger(random, 3) }),
    });
    if (response === undefined) return;
    const second = response.TableDescription.RestoreSummary.RestoreDateTime;
    const items = await this.#itemsOnceActive(random, TargetTableName);
    if (items === undefined && !mayHaveGaps() && !this.isLastBackupSkipped && cluster.objects.lostCount === 0)
      throw new InvariantViolation("B13", `the early restore to ${TargetTableName} failed`);
    if (items !== undefined && watch.logs.era === era)
      this.#context.points.push({ what: "an early restore", table, second, items });
  }

  /** Checks that no late load has replaced a client's write to a restored table (B17). */
  async checkRestoredTables(random: Random): Promise<void> {
    for (const { TableName, era, keys } of this.#overwritten) {
      if (era !== this.#run.watch.logs.era) continue;
      for (const { pk, by } of (await this.#itemsOnceActive(random, TableName))!)
        if (keys.includes(pk!.S!) && by!.S !== OVERWRITTEN.S)
          throw new InvariantViolation(
            "B17",
            `a client's write to ${pk!.S!} in ${TableName} was overwritten`,
          );
    }
  }

  /** The backups as the first node that is up knows them. */
  get backups(): readonly BackupRecord[] {
    return this.#run.cluster.nodesUp[0]?.database.backup.backups.all().map(({ backup }) => backup) ?? [];
  }

  async #startRestore(
    random: Random,
    from: RestoreSource,
    TargetTableName: string,
  ): Promise<Omit<ReadPoint, "items"> | undefined> {
    return await onAnyNode(this.#context, random, async (node) => {
      const { backups, archives } = node.database.backup;
      if ("backup" in from) {
        const BackupArn = backupArn(DEFAULT_CONFIG, from.backup);
        const { point } = await backups.find(BackupArn, NEVER_ABORTED);
        const { response } = await node.send("RestoreTableFromBackup", { BackupArn, TargetTableName });
        return response && { ...this.#sourceOf(from.backup), second: point.second };
      }
      const span = archives.windowOf(node.tables.usable(from.table)).at(-from.span);
      if (span === undefined) return undefined;
      const second = anySecond(random, span);
      const input = { SourceTableName: from.table, TargetTableName, RestoreDateTime: second };
      const { response } = await node.send("RestoreTableToPointInTime", input);
      return response && { what: "a point", table: from.table, second };
    });
  }

  /** Resolves to undefined if the restore failed. */
  async #itemsOnceActive(random: Random, TableName: string): Promise<Item[] | undefined> {
    const status = await this.#run.retry(`${TableName} is restored`, () =>
      onAnyNode(this.#context, random, async ({ tables }) => {
        await tables.refresh();
        const table = tables.byName(TableName)?.table;
        const status = table === undefined ? "DELETING" : statusOf(table);
        return status !== "CREATING" && status;
      }),
    );
    if (status === "DELETING") return undefined;
    return (await this.#run.cluster.insist<{ Items: Item[] }>("Scan", { TableName, ConsistentRead: true }))
      .Items;
  }

  async #succeeds(random: Random, operation: string, input: object): Promise<boolean> {
    return (await this.#run.cluster.send(random, operation, input)).end === "ok";
  }

  #requested(backupName: string): BackupRequest {
    const request = { era: this.#run.watch.logs.era, calledMs: this.#run.world.nowMs, respondedMs: Infinity };
    this.#requests.set(backupName, request);
    return request;
  }

  #sourceOf({ name, tableName, origin }: BackupRecord): Omit<ReadPoint, "second" | "items"> {
    const isLastPoint = origin === "deletedTable" && this.isLastBackupSkipped;
    return { what: name, table: tableName, request: isLastPoint ? undefined : this.#requests.get(name) };
  }

  anyBackup(random: Random): BackupRecord | undefined {
    const available = this.backups.filter(({ state }) => state === "available");
    return available[nextInteger(random, Math.max(1, available.length))];
  }
}
