/**
 * Deletes backups that have expired: scheduled ones, those of deleted tables, and the records of failed ones. It goes by
 * slewed time, which follows a jump of the clocks only slowly, also across a restart (X21).
 */
import type { BackupRecord } from "../../backup/records/backup-record.js";
import { markDeleting } from "../../backup/records/backups.js";
import type { Job } from "../runner/job.js";
import { backupTask, type BackupJobContext, type BackupTask } from "./backup-task.js";

/** How long a failed backup is listed, and keeps its alert firing. */
const FAILURE_SHOWN_MS = 24 * 3_600_000;

export class BackupExpirer implements Job<BackupTask> {
  readonly name = "backup-expiry";
  readonly owner = "firstReplica";
  readonly pollMs = 60_000;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #context: BackupJobContext;

  constructor(context: BackupJobContext) {
    this.#context = context;
  }

  find(): readonly BackupTask[] {
    const { backup: services, partitions, time } = this.#context;
    const nowMs = time.slewed(services.changes.clusterMs());
    const backups = services.backups.all().map(({ backup }) => backup);
    // A table keeps its newest scheduled backup, in case new ones are failing or the table was deleted by mistake.
    const newest = new Map<string, BackupRecord>();
    for (const backup of backups)
      if (backup.origin === "schedule" && backup.state === "available") newest.set(backup.tableUuid, backup);
    return backups.flatMap((backup) => {
      const expiresAtMs = newest.get(backup.tableUuid) === backup ? undefined : expiryOf(backup);
      return expiresAtMs !== undefined && expiresAtMs <= nowMs ? [backupTask(backup, partitions)] : [];
    });
  }

  async run({ backupId }: BackupTask): Promise<void> {
    const { group, backups } = this.#context.backup;
    // The task may have waited in the queue, or have come from a stale copy of the records.
    await group.refresh();
    if (!this.find().some((task) => task.backupId === backupId)) return;
    await group.compareAndSet([markDeleting(backups.byId(backupId)!)]);
  }
}

function expiryOf({ state, failure, readers, expiresAtMs }: BackupRecord): number | undefined {
  if (state === "failed") return failure!.atMs + FAILURE_SHOWN_MS;
  return state === "available" && readers === undefined ? expiresAtMs : undefined;
}
