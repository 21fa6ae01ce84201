/** An operator who switches point-in-time recovery, makes, reads and deletes backups, restores, and deletes a table. */
import type { Item } from "../../../core/items/attribute-value.js";
import { nextInteger, type Random } from "../../../core/random.js";
import { backupArn, type BackupRecord } from "../../../database/backup/records/backup-record.js";
import { DEFAULT_CONFIG } from "../../../database/database-config.js";
import { statusOf } from "../../../database/tables/table-definition.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { TABLES } from "./bank.js";
import type { BackupRequest, ReadPoint } from "./point-checks.js";
import { anySecond, type PointReaders } from "./point-readers.js";
import { NEVER_ABORTED, onAnyNode, send, type RunContext } from "./run-context.js";

const DELETED_TABLE = TABLES[1];
const POLL_MS = 200;
const OVERWRITTEN = { S: "a client" };

interface Overwritten {
  readonly TableName: string;
  readonly era: number;
  readonly keys: readonly string[];
}

export class BackupOperator {
  /** Set once DeleteTable has been sent. */
  deletedTable: string | undefined;
  /** Number of restores that are being watched. */
  restoring = 0;
  /** Number of UpdateContinuousBackups requests in flight. */
  switching = 0;
  /** The names of the backups that have been read. */
  readonly readBackups = new Set<string>();
  readonly #context: RunContext;
  readonly #readers: PointReaders;
  /** By backup name. */
  readonly #requests = new Map<string, BackupRequest>();
  readonly #deletedBackups = new Set<string>();
  readonly #overwritten: Overwritten[] = [];
  #restoreCount = 0;

  constructor(context: RunContext, readers: PointReaders) {
    this.#context = context;
    this.#readers = readers;
  }

  /** Resolves to true if the request succeeded. */
  async setRecovery(random: Random, TableName: string, isEnabled: boolean): Promise<boolean> {
    const PointInTimeRecoverySpecification = {
      PointInTimeRecoveryEnabled: isEnabled,
      ...(isEnabled && { RecoveryPeriodInDays: 1 + nextInteger(random, 2) }),
    };
    const input = { TableName, PointInTimeRecoverySpecification };
    this.switching++;
    const response = await send(this.#context, random, "UpdateContinuousBackups", input);
    this.switching--;
    this.#context.log(`recovery of ${TableName} is ${isEnabled}: ${response ? "ok" : "failed"}`);
    return response !== undefined;
  }

  async createBackup(random: Random, TableName: string): Promise<void> {
    const BackupName = `backup${this.#requests.size}`;
    const request = this.#requested(BackupName);
    if ((await send(this.#context, random, "CreateBackup", { TableName, BackupName })) === undefined) return;
    request.respondedMs = this.#context.cluster.world.nowMs;
    this.#context.log(`${BackupName} of ${TableName} is created`);
  }

  async deleteBackup(random: Random): Promise<void> {
    const backup = this.#anyBackup(random);
    if (backup === undefined || !this.readBackups.has(backup.name)) return;
    this.#deletedBackups.add(backup.name);
    await send(this.#context, random, "DeleteBackup", { BackupArn: backupArn(DEFAULT_CONFIG, backup) });
  }

  /** Reads `backup`, or a random available one. Resolves to true unless a fault interrupted it. */
  async readBackup(random: Random, backup = this.#anyBackup(random)): Promise<boolean> {
    if (backup === undefined) return false;
    const isReleased = (): boolean => this.#deletedBackups.has(backup.name);
    const isRead = await onAnyNode(this.#context, random, async ({ database, clock }) => {
      const { store, point } = await database.backup.backups.find(
        backupArn(DEFAULT_CONFIG, backup),
        NEVER_ABORTED,
      );
      await this.#readers.read(this.#sourceOf(backup), store, point, clock, isReleased);
      this.readBackups.add(backup.name);
      return true;
    });
    return isRead === true || isReleased();
  }

  async deleteTable(random: Random): Promise<void> {
    const { bank, cluster, log } = this.#context;
    this.deletedTable = DELETED_TABLE;
    this.#requested(`${DELETED_TABLE}$DeletedTableBackup`);
    await send(this.#context, random, "DeleteTable", { TableName: DELETED_TABLE });
    log(`${DELETED_TABLE} is deleted`);
    // Clients go on for a while, because a node with a stale catalog still accepts their writes.
    await cluster.world.sleep(2_000);
    bank.tables = TABLES.filter((name) => name !== DELETED_TABLE);
  }

  /** Restores a backup or a second to a new table, reads that table, and at once overwrites its items (B17). */
  async restore(random: Random, tableName: string): Promise<void> {
    const { logs, points } = this.#context;
    const { era } = logs;
    const TableName = `Restored${++this.#restoreCount}`;
    this.restoring++;
    const source = await this.#startRestore(random, tableName, TableName);
    const items = source && (await this.#itemsOnceActive(random, TableName, era));
    // An unsafe recovery may lose items of the new table.
    if (source !== undefined && items !== undefined && logs.era === era) {
      points.push({ ...source, what: `a restore of ${source.what}`, items });
      const puts = items.map(async ({ pk }) => {
        const response = await send(this.#context, random, "PutItem", {
          TableName,
          Item: { pk, by: OVERWRITTEN },
        });
        return response === undefined ? [] : [pk!.S!];
      });
      this.#overwritten.push({ TableName, era, keys: (await Promise.all(puts)).flat() });
    }
    this.restoring--;
  }

  /** Checks that no late load has replaced a client's write to a restored table (B17). */
  async checkRestoredTables(random: Random): Promise<void> {
    for (const { TableName, era, keys } of this.#overwritten) {
      if (era !== this.#context.logs.era) continue;
      for (const { pk, by } of (await this.#itemsOnceActive(random, TableName, era))!)
        if (keys.includes(pk!.S!) && by!.S !== OVERWRITTEN.S)
          throw new InvariantViolation(
            "B17",
            `a client's write to ${pk!.S!} in ${TableName} was overwritten`,
          );
    }
  }

  /** The backups as the first node that is up knows them. */
  get backups(): readonly BackupRecord[] {
    const { cluster } = this.#context;
    const [node] = cluster.nodesUp;
    return node === undefined
      ? []
      : cluster
          .databaseOf(node)
          .database.backup.backups.all()
          .map(({ backup }) => backup);
  }

  async #startRestore(
    random: Random,
    table: string,
    TargetTableName: string,
  ): Promise<Omit<ReadPoint, "items"> | undefined> {
    const backup = random.next() < 0.5 ? this.#anyBackup(random) : undefined;
    return await onAnyNode(this.#context, random, async ({ database, tables }) => {
      const { backups, archives } = database.backup;
      if (backup !== undefined) {
        const BackupArn = backupArn(DEFAULT_CONFIG, backup);
        const { point } = await backups.find(BackupArn, NEVER_ABORTED);
        await database.execute("RestoreTableFromBackup", { BackupArn, TargetTableName }, {});
        return { ...this.#sourceOf(backup), second: point.second };
      }
      const span = archives.windowOf(tables.usable(table)).at(-1);
      if (span === undefined) return undefined;
      const second = anySecond(random, span);
      const input = { SourceTableName: table, TargetTableName, RestoreDateTime: second };
      await database.execute("RestoreTableToPointInTime", input, {});
      return { what: "a point", table, second };
    });
  }

  /** Resolves to undefined if the restore failed, which only a lost object or an unsafe recovery may cause. */
  async #itemsOnceActive(random: Random, TableName: string, era: number): Promise<Item[] | undefined> {
    const { cluster, store, logs } = this.#context;
    for (;;) {
      const status = await onAnyNode(this.#context, random, async ({ tables }) => {
        await tables.refresh();
        const table = tables.byName(TableName)?.table;
        return table === undefined ? "DELETING" : statusOf(table);
      });
      if (status === "DELETING" && (store.lostCount > 0 || logs.era > era)) return undefined;
      if (status === "DELETING") throw new InvariantViolation("B13", `the restore to ${TableName} failed`);
      const scan = { TableName, ConsistentRead: true };
      const page =
        status === "ACTIVE" ? await send<{ Items: Item[] }>(this.#context, random, "Scan", scan) : undefined;
      if (page !== undefined) return page.Items;
      await cluster.world.sleep(POLL_MS);
    }
  }

  #requested(backupName: string): BackupRequest {
    const { logs, cluster } = this.#context;
    const request = { era: logs.era, calledMs: cluster.world.nowMs, respondedMs: Infinity };
    this.#requests.set(backupName, request);
    return request;
  }

  #sourceOf({ name, tableName, origin }: BackupRecord): Omit<ReadPoint, "second" | "items"> {
    const { scenario } = this.#context;
    // If its archive ends too early, a deleted table's backup has only the last restorable second.
    const mayBeOlder =
      origin === "deletedTable" && (scenario.hasUnsafeRecoveries || scenario.backlogBytesMax !== undefined);
    return { what: name, table: tableName, request: mayBeOlder ? undefined : this.#requests.get(name) };
  }

  #anyBackup(random: Random): BackupRecord | undefined {
    const available = this.backups.filter(({ state }) => state === "available");
    return available[nextInteger(random, Math.max(1, available.length))];
  }
}
