/**
 * Finishes creating and deleting backups. A new backup becomes available once its objects have been found in the store (B20). It
 * fails if one is missing, or if its archive ends first. A deleted backup loses its manifest before its pin, so that no manifest names objects
 * that are gone.
 *
 * Every step ends with a compare-and-set of the backup's record. After a conflict, the task starts over.
 */
import { Inspection } from "../../backup/objects/inspection.js";
import type { Point } from "../../backup/objects/point.js";
import { pinNameOf, summaryOf, type BackupRecord } from "../../backup/records/backup-record.js";
import { putBackup, removeBackup, type BackupEntry } from "../../backup/records/backups.js";
import { deleteManifest, readManifest, writeManifest } from "../../backup/records/manifests.js";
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

  async run({ backupId }: BackupTask, attempt: Attempt): Promise<void> {
    const { group, backups, archives } = this.#context.backup;
    for (;;) {
      await group.refresh();
      const entry = backups.byId(backupId);
      if (entry === undefined || !this.#isDue(entry.backup)) return;
      const point = archives.pointOf(pinNameOf(entry.backup));
      if (entry.backup.state === "deleting") await this.#delete(entry, attempt.signal);
      else if (typeof point === "object") await this.#complete(entry, point, attempt);
      else await this.#fail(entry, "the table's archive ended before the backup was complete");
    }
  }

  #isDue(backup: BackupRecord): boolean {
    const { archives } = this.#context.backup;
    // B16: a pin that seems lost may still come back from its manifest.
    if (!archives.arePinsRecovered) return false;
    if (backup.state === "creating") return archives.pointOf(pinNameOf(backup)) !== "pending";
    return backup.state === "deleting";
  }

  /** A deleted table's backup is read in full, because it is about to be the only copy. */
  async #complete(entry: BackupEntry, point: Point, { signal, pace }: Attempt): Promise<void> {
    const { group, stores, archiver, scratch } = this.#context.backup;
    const { backup, version } = entry;
    const store = await stores.own(signal);
    const inspection = new Inspection(store, { scratch, clock: this.#context.clock, signal });
    const isLastCopy = backup.origin === "deletedTable";
    if (isLastCopy) {
      for (const steps of [inspection.openBase(point), inspection.openLog(point)])
        for await (const _fraction of steps) await pace();
    } else {
      await inspection.findBase(point);
      await inspection.findLog(point);
    }
    if (inspection.lastDamaged !== undefined) {
      await archiver.reportDamage(inspection.lastDamaged);
      return await this.#fail(entry, inspection.findings.problems[0]!);
    }
    const summary = { ...summaryOf(backup), bytes: point.base.bytes };
    await writeManifest(store, { summary, definition: backup.definition!, point }, signal);
    if (isLastCopy) await readManifest(store, backup.id, signal);
    await group.compareAndSet([putBackup({ ...summary, state: "available" }, version)]);
  }

  async #fail({ backup, version }: BackupEntry, reason: string): Promise<void> {
    const { archives, changes } = this.#context.backup;
    const failed = { ...backup, state: "failed", failure: { atMs: clusterTimeMs(changes), reason } } as const;
    if (await archives.unpin(pinNameOf(backup), [putBackup(failed, version)]))
      this.#context.logger.error(
        { table: backup.tableName, backup: backup.id, reason },
        "a backup has failed",
      );
  }

  async #delete(entry: BackupEntry, signal: AbortSignal): Promise<void> {
    const { archives, stores, changes, time } = this.#context.backup;
    const readingMs = clusterTimeMs(changes);
    const nowMs = { earliest: time.slewed(readingMs), latest: time.latestSlewed(readingMs) };
    await deleteManifest(await stores.own(signal), entry.backup.id, nowMs, signal);
    await archives.unpin(pinNameOf(entry.backup), [removeBackup(entry)]);
  }
}
