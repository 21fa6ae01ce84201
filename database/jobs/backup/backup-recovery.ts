/**
 * After an unsafe recovery, makes the backups' records and pins agree with the manifests again (B16). The system group
 * may have lost the creation of a backup, whose objects would then be collected as garbage, or its deletion.
 */
import type { Epoch } from "../../../core/ids.js";
import type { SystemChange } from "../../../replication/system-group/system-group.js";
import { pinNameOf, type BackupSummary } from "../../backup/records/backup-record.js";
import { markDeleting, putBackup } from "../../backup/records/backups.js";
import { listManifests, readManifest } from "../../backup/records/manifests.js";
import { requestHash } from "../../backup/new-backup.js";
import { DamagedObjectError } from "../../backup/store/backup-store.js";
import type { Attempt, Job, JobHandle, Task } from "../runner/job.js";
import type { BackupJobContext } from "./backup-task.js";

export interface BackupRecoveryOptions extends BackupJobContext {
  readonly lastRecovery: () => Epoch;
}

export class BackupRecovery implements Job {
  readonly name = "backup-recovery";
  readonly owner = "firstReplica";
  readonly pollMs = 15_000;
  readonly concurrency = 1;
  readonly retry = "backoff";
  readonly #options: BackupRecoveryOptions;

  constructor(options: BackupRecoveryOptions) {
    this.#options = options;
  }

  listen(runner: JobHandle<Task>): () => void {
    return this.#options.backup.group.onChange(() => void runner.poll());
  }

  find(): readonly Task[] {
    const { archives, objects } = this.#options.backup;
    return archives.arePinsRecovered || objects === undefined ? [] : [{ id: "manifests", partition: 0 }];
  }

  async run(_task: Task, { signal }: Attempt): Promise<void> {
    const { backup, lastRecovery, logger } = this.#options;
    const epoch = lastRecovery();
    const store = await backup.stores.own(signal);
    const { ids, deleted } = await listManifests(store, signal);
    await backup.group.refresh();

    const pins = [];
    for (const id of ids) {
      try {
        const { summary, point } = await readManifest(store, id, signal);
        pins.push({ name: pinNameOf(summary), point });
        await this.#apply(() => this.#revival(summary));
      } catch (error) {
        // Such a backup cannot be restored, and must not hold up the others.
        if (!(error instanceof DamagedObjectError)) throw error;
        logger.error({ backup: id, reason: error.message }, "a backup's manifest cannot be read");
      }
    }
    for (const id of deleted) await this.#apply(() => this.#deletion(id));
    await backup.archives.recoverPins(epoch, pins);
  }

  /** Commits a change unless none is needed, or another node has finished the job. */
  async #apply(needed: () => SystemChange | undefined): Promise<void> {
    const { group, archives } = this.#options.backup;
    for (let change = needed(); change !== undefined && !archives.arePinsRecovered; change = needed()) {
      if ((await group.compareAndSet([change])) === undefined) await group.refresh();
    }
  }

  #revival(summary: BackupSummary): SystemChange | undefined {
    const { backups } = this.#options.backup;
    const known = backups.byId(summary.id);
    if (known?.backup.state === "available" || known?.backup.state === "deleting") return undefined;
    // The same request may have made another backup since the recovery.
    const isTaken = backups.byRequest(summary.request) !== undefined;
    const request =
      known?.backup.request ?? (isTaken ? requestHash("recovered", summary.id) : summary.request);
    return putBackup({ ...summary, request, state: "available" }, known?.version ?? 0);
  }

  #deletion(id: string): SystemChange | undefined {
    const known = this.#options.backup.backups.byId(id);
    return known === undefined || known.backup.state === "deleting" ? undefined : markDeleting(known);
  }
}
