/**
 * What must happen before partitions close a deleted table (B11): its backups are completed, including the system backup
 * of a table with point-in-time recovery, and its archive ends. Any node may run this, any number of times.
 */
import { pinNameOf } from "../../backup/records/backup-record.js";
import { putBackup } from "../../backup/records/backups.js";
import {
  clusterTimeMs,
  newBackupRecord,
  requestHash,
  startBackup,
  type NewBackup,
} from "../../backup/new-backup.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { Attempt } from "../runner/job.js";
import type { BackupJobContext } from "./backup-task.js";

const LIFETIME_MS = 35 * 86_400_000;
const POLL_MS = 100;

/** Resolves at once for a table that has no archive, or is not DELETING. Rejects with CoveyError. */
export async function finishLastBackups(
  context: BackupJobContext,
  tableId: number,
  { pause }: Attempt,
): Promise<void> {
  const { backups, archives, archiver } = context.backup;
  const table = context.tables.byId(tableId);
  if (table?.deletedAtMs === undefined) return;
  const hasArchive = table.derived?.archive !== undefined || archives.openFor(tableId) !== undefined;
  if (!hasArchive && table.recovery === undefined) return;

  const untilComplete = async (): Promise<void> => {
    const isCreating = (): boolean =>
      backups
        .unfinished()
        .some(({ backup }) => backup.tableUuid === table.uuid && backup.state === "creating");
    while (isCreating()) await pause(POLL_MS);
  };
  if (table.recovery !== undefined) {
    const wanted = systemBackup(table, "at deletion");
    await backUpAtDeletion(context, table, wanted);
    await untilComplete();
    if (backups.byRequest(wanted.request)?.backup.state !== "available")
      await backUpLastPoint(context, table);
  }
  await untilComplete();
  // An unsafe recovery may have undone the deletion in the meantime.
  if (context.tables.byId(tableId)?.deletedAtMs !== undefined) await archiver.finish(table);
}

function systemBackup({ name, uuid, deletedAtMs }: TableDefinition, purpose: string): NewBackup {
  const request = requestHash("deletedTable", uuid, deletedAtMs!, purpose);
  return { request, name: `${name}$DeletedTableBackup`, origin: "deletedTable", lifetimeMs: LIFETIME_MS };
}

async function backUpAtDeletion(
  { backup: services }: BackupJobContext,
  table: TableDefinition,
  wanted: NewBackup,
): Promise<void> {
  const { group, backups, archives, changes } = services;
  await group.refresh();
  if (backups.byRequest(wanted.request) !== undefined) return;
  if (archives.openFor(table.id) !== undefined) {
    await startBackup(services, table, wanted);
  } else {
    // A DELETING table gets no new archive. Without a pin this backup fails, which raises the alert.
    await group.compareAndSet([putBackup(newBackupRecord(table, wanted, clusterTimeMs(changes)), 0)]);
  }
  await group.refresh();
}

/** Keeps the last restorable point instead. The backup's creation time says which one that is. */
async function backUpLastPoint(
  { backup: services, logger }: BackupJobContext,
  table: TableDefinition,
): Promise<void> {
  const { backups, archives, changes } = services;
  const wanted = systemBackup(table, "last point");
  if (backups.byRequest(wanted.request) !== undefined) return;
  const second = archives.windowOf(table).at(-1)?.to;
  if (second === undefined) {
    logger.error({ table: table.name }, "a deleted table has no backup, because it had no restorable time");
    return;
  }
  const expiresAtMs = clusterTimeMs(changes) + LIFETIME_MS;
  const backup = { ...newBackupRecord(table, wanted, second * 1000), expiresAtMs };
  if (await archives.pin(pinNameOf(backup), table, { from: second, to: second }, [putBackup(backup, 0)])) {
    const fields = {
      table: table.name,
      backup: backup.id,
      restorableTime: new Date(second * 1000).toISOString(),
    };
    logger.error(fields, "a deleted table's backup has its last restorable time, and lacks any later writes");
  }
}
