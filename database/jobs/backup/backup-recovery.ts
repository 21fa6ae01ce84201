/**
 * After an unsafe recovery or an accepted loss, makes the backups' records and pins agree with the manifests again (B16). The system group
 * may have lost the creation of a backup, whose objects would then be collected as garbage, or its deletion. It may also
 * have lost the end of a table's window, or the whole table. The last point that the store has then becomes a backup.
 */
import type { Epoch } from "../../../core/ids.js";
import { DamagedObjectError } from "../../../core/object-store.js";
import type { SystemChange } from "../../../replication/system-group/system-group.js";
import { readCatalog } from "../../backup/objects/catalog.js";
import type { ArchiveSpan } from "../../backup/records/archive-record.js";
import {
  backupId,
  pinNameOf,
  type BackedUpTable,
  type BackupSummary,
} from "../../backup/records/backup-record.js";
import { markDeleting, putBackup } from "../../backup/records/backups.js";
import { intactHeads, listHeads, parseHeadName } from "../../backup/records/head.js";
import { listManifests, readManifest, writeManifest } from "../../backup/records/manifests.js";
import { pointManifest } from "../../backup/records/other-clusters.js";
import { requestHash } from "../../backup/new-backup.js";
import type { BackupStore } from "../../backup/store/backup-store.js";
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
    // The store's volume may not be mounted. Without a record, nothing else would notice that (B18).
    if (!(await backup.stores.hasOwnFolder(signal))) return;
    const store = await backup.stores.own(signal);
    await this.#keepLostPoints(store, epoch, signal);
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

  /** Each node of a machine records an accepted loss, so the last head before the loss need not be of the previous epoch. */
  async #keepLostPoints(store: BackupStore, epoch: Epoch, signal: AbortSignal): Promise<void> {
    const { backup, logger } = this.#options;
    const seen = new Set<Epoch>();
    const earlier = (await listHeads(store, signal)).filter(
      (name) => parseHeadName(name).recoveryEpoch < epoch,
    );
    await backup.group.refresh();
    for (const name of earlier) {
      const { recoveryEpoch } = parseHeadName(name);
      if (seen.has(recoveryEpoch)) continue;
      try {
        for await (const { spans, catalog } of intactHeads(store, [name], signal)) {
          const { tables } = await readCatalog(store, catalog, signal);
          for (const table of tables) await this.#keepLostPoint(store, table, spans, signal);
          seen.add(recoveryEpoch);
        }
      } catch (error) {
        if (!(error instanceof DamagedObjectError)) throw error;
        logger.error(
          { head: name, reason: error.message },
          "a catalog from before the recovery cannot be read",
        );
      }
    }
  }

  async #keepLostPoint(
    store: BackupStore,
    table: BackedUpTable,
    spans: readonly ArchiveSpan[],
    signal: AbortSignal,
  ): Promise<void> {
    const { backup, logger } = this.#options;
    const span = spans.findLast(({ tableUuid }) => tableUuid === table.uuid);
    const known = span && backup.archives.byId(span.archiveId);
    if (span === undefined || (known?.bases.length && backup.archives.endOf(known) >= span.to)) return;
    const { summary, ...rest } = pointManifest(table, [span], span.to)!;
    const name = `${table.name}$BeforeRecovery`;
    const request = requestHash(name, summary.id);
    // The id of a point would make it count as a part of the table's window.
    const id = backupId(span.to * 1_000, request);
    await writeManifest(
      store,
      { ...rest, summary: { ...summary, id, request, name, origin: "user" } },
      signal,
    );
    logger.warn(
      { table: table.name, backup: name },
      "the object store has later writes than the cluster, and keeps them as a backup",
    );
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
