/**
 * Makes one backup of each table in every period of its schedule. Periods are counted from the Unix epoch, so a daily
 * backup starts just after midnight UTC. The backup's record is keyed by table and period, so nodes that run the same
 * task make one backup between them.
 */
import { requestHash, startBackup, type NewBackup } from "../../backup/new-backup.js";
import { backupScheduleOf, scheduleTenantOf, type BackupSchedule } from "../../tables/backups-tag.js";
import { statusOf, type TableDefinition } from "../../tables/table-definition.js";
import { tableTask, type Attempt, type Job, type TableTask } from "../runner/job.js";
import type { BackupJobContext } from "./backup-task.js";

const NO_SCHEDULE: BackupSchedule = { intervalMs: 0, retentionMs: 35 * 86_400_000 };

export class BackupScheduler implements Job<TableTask> {
  readonly name = "backup-schedule";
  readonly owner = "firstReplica";
  readonly pollMs = 15_000;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #context: BackupJobContext;

  constructor(context: BackupJobContext) {
    this.#context = context;
  }

  find(): readonly TableTask[] {
    const { tables, partitions } = this.#context;
    const due = tables.all().filter((table) => this.#dueBackup(table) !== undefined);
    return due.map((table) => tableTask(table, partitions));
  }

  async run({ tableId }: TableTask, { signal }: Attempt): Promise<void> {
    const { tables, backup } = this.#context;
    await backup.stores.requireEverywhere(signal);
    await tables.refresh();
    const table = tables.byId(tableId);
    const wanted = table && this.#dueBackup(table);
    if (table !== undefined && wanted !== undefined) await startBackup(backup, table, wanted);
  }

  #dueBackup(table: TableDefinition): NewBackup | undefined {
    const { intervalMs, retentionMs } = backupScheduleOf(table, this.#context.backup.schedule ?? NO_SCHEDULE);
    if (intervalMs === 0 || statusOf(table) !== "ACTIVE") return undefined;
    const { backups, changes, time } = this.#context.backup;
    // A backup that is made for a period in the future would take the place of that period's own.
    const periodMs = Math.floor(time.earliest(changes.clusterMs()) / intervalMs) * intervalMs;
    if (periodMs === 0) return undefined;

    let request: string;
    for (let failures = 0; ; failures++) {
      request = requestHash("schedule", table.uuid, periodMs, failures);
      const state = backups.byRequest(request)?.backup.state;
      if (state === undefined) break;
      if (state !== "failed") return undefined;
    }
    // Backups must not pile up if one takes longer than the interval.
    const isBusy = backups
      .unfinished()
      .some(({ backup }) => backup.tableUuid === table.uuid && backup.origin === "schedule");
    if (isBusy) return undefined;
    const name = `scheduled-${new Date(periodMs).toISOString().replace(/[-:]|\.\d+/g, "")}`;
    return { request, name, origin: "schedule", tenant: scheduleTenantOf(table), lifetimeMs: retentionMs };
  }
}
