/**
 * Finishes creating and deleting backups. A new backup becomes available once its point and its manifest are stored, or
 * fails if its archive ends first. A deleted backup loses its manifest before its pin, so that no manifest names objects
 * that are gone.
 *
 * Every step ends with a compare-and-set of the backup's record. After a conflict, the task starts over.
 */
import type { Point } from "../../backup/objects/point.js";
import { pinNameOf, summaryOf, type BackupRecord } from "../../backup/records/backup-record.js";
import { putBackup, removeBackup, type BackupEntry } from "../../backup/records/backups.js";
import { deleteManifest, writeManifest } from "../../backup/records/manifests.js";
import { clusterTimeMs } from "../../backup/new-backup.js";
import type { Attempt, Job, JobHandle } from "../runner/job.js";
import { backupTask, type BackupJobContext, type BackupTask } from "./backup-task.js";

export class BackupFinisher implements Job<BackupTask> {
  readonly name = "backup";
  readonly owner = "firstReplica";
  /** Every change to the system group also causes a poll. */
  readonly pollMs = 10_000;
  readonly concurrency = 4;
  readonly retry = "backoff";
  readonly #context: BackupJobContext;

  constructor(context: BackupJobContext) {
    this.#context = context;
  }

  listen(runner: JobHandle<BackupTask>): () => void {
    return this.#context.backup.group.onChange(() => void runner.poll());
  }

  find(): readonly BackupTask[] {
    const { backup, partitions } = this.#context;
    return backup.backups
      .unfinished()
      .filter((entry) => this.#isDue(entry.backup))
      .map((entry) => backupTask(entry.backup, partitions));
  }

  async run({ backupId }: BackupTask, { signal }: Attempt): Promise<void> {
    const { group, backups, archives } = this.#context.backup;
    for (;;) {
      await group.refresh();
      const entry = backups.byId(backupId);
      if (entry === undefined || !this.#isDue(entry.backup)) return;
      const point = archives.pointOf(pinNameOf(entry.backup));
      if (entry.backup.state === "deleting") await this.#delete(entry, signal);
      else if (typeof point === "object") await this.#complete(entry, point, signal);
      else await this.#fail(entry);
    }
  }

  #isDue(backup: BackupRecord): boolean {
    const { archives } = this.#context.backup;
    // B16: a pin that seems lost may still come back from its manifest.
    if (!archives.arePinsRecovered) return false;
    if (backup.state === "creating") return archives.pointOf(pinNameOf(backup)) !== "pending";
    return backup.state === "deleting";
  }

  async #complete({ backup, version }: BackupEntry, point: Point, signal: AbortSignal): Promise<void> {
    const { group, stores } = this.#context.backup;
    const summary = { ...summaryOf(backup), bytes: point.base.bytes };
    await writeManifest(await stores.own(signal), { summary, definition: backup.definition!, point }, signal);
    await group.compareAndSet([putBackup({ ...summary, state: "available" }, version)]);
  }

  async #fail({ backup, version }: BackupEntry): Promise<void> {
    const { archives, changes } = this.#context.backup;
    const reason = "the table's archive ended before the backup was complete";
    const failed = { ...backup, state: "failed", failure: { atMs: clusterTimeMs(changes), reason } } as const;
    if (await archives.unpin(pinNameOf(backup), [putBackup(failed, version)]))
      this.#context.logger.error(
        { table: backup.tableName, backup: backup.id, reason },
        "a backup has failed",
      );
  }

  async #delete(entry: BackupEntry, signal: AbortSignal): Promise<void> {
    const { archives, stores, changes } = this.#context.backup;
    await deleteManifest(await stores.own(signal), entry.backup.id, clusterTimeMs(changes), signal);
    await archives.unpin(pinNameOf(entry.backup), [removeBackup(entry)]);
  }
}
