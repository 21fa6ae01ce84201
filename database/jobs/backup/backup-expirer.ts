/**
 * Deletes backups that have expired: scheduled ones, those of deleted tables, and the records of failed ones. It goes by
 * cluster time, which one wrong clock cannot move (B4) unless the cluster has a single node. So it also follows a jump of
 * that time only slowly.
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
  /** The last result of `#nowMs`, and the monotonic time of that call. */
  #last: { readonly nowMs: number; readonly monotonicMs: number } | undefined;

  constructor(context: BackupJobContext) {
    this.#context = context;
  }

  find(): readonly BackupTask[] {
    const { backup: services, partitions } = this.#context;
    const nowMs = this.#nowMs();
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

  /** Returns cluster time, but advances at most twice as fast as the monotonic clock. Returns 0 while it is unknown. */
  #nowMs(): number {
    const clusterMs = this.#context.backup.changes.clusterMs();
    if (clusterMs === 0) return 0;
    const monotonicMs = this.#context.clock.monotonicMs();
    const last = this.#last ?? { nowMs: clusterMs, monotonicMs };
    const limitMs = last.nowMs + 2 * (monotonicMs - last.monotonicMs);
    // A clock that is set back for a while does not delay expiry afterwards.
    this.#last = { nowMs: Math.max(last.nowMs, Math.min(clusterMs, limitMs)), monotonicMs };
    return Math.min(clusterMs, limitMs);
  }
}

function expiryOf({ state, failure, readers, expiresAtMs }: BackupRecord): number | undefined {
  if (state === "failed") return failure!.atMs + FAILURE_SHOWN_MS;
  return state === "available" && readers === undefined ? expiresAtMs : undefined;
}
