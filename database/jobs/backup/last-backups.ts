/**
 * What must happen before partitions close a deleted table (B11): its backups are completed, including the system backup
 * of a table with point-in-time recovery, and its archive ends. Any node may run this, any number of times.
 */
import { CoveyError } from "../../../core/errors.js";
import { awaitsBackups, deletedTableBackup, lacksSystemBackup } from "../../backup/deleted-table.js";
import { startBackup } from "../../backup/new-backup.js";
import { removeBackup } from "../../backup/records/backups.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { Attempt } from "../runner/job.js";
import type { BackupJobContext } from "./backup-task.js";

const POLL_MS = 100;

/** Resolves at once for a table that has no archive, or is not DELETING. Rejects with CoveyError. */
export async function finishLastBackups(
  context: BackupJobContext,
  tableId: number,
  attempt: Attempt,
): Promise<void> {
  const { backups, archives, archiver } = context.backup;
  // An operator may give up the backups at any time, and an unsafe recovery may undo the deletion.
  const waiting = (): TableDefinition | undefined => {
    const table = context.tables.byId(tableId);
    return table !== undefined && awaitsBackups(table, archives) ? table : undefined;
  };
  const isCreating = ({ uuid }: TableDefinition): boolean =>
    backups.unfinished().some(({ backup }) => backup.tableUuid === uuid && backup.state === "creating");

  let hasTried = false;
  for (let table; (table = waiting()) !== undefined;) {
    if (isCreating(table)) await attempt.pause(POLL_MS);
    else if (!lacksSystemBackup(table, backups)) return await archiver.finish(table);
    else if (hasTried) throw new CoveyError("ServiceUnavailable", "the table's last backup has failed");
    else {
      await startSystemBackup(context, table, attempt.signal);
      hasTried = true;
    }
  }
}

/** The first failure stays listed, and keeps its alert. Later attempts replace each other. */
async function startSystemBackup(
  { backup: services }: BackupJobContext,
  table: TableDefinition,
  signal: AbortSignal,
): Promise<void> {
  const { group, backups, stores } = services;
  await group.refresh();
  let wanted = deletedTableBackup(table, "at deletion");
  if (backups.byRequest(wanted.request)?.backup.state === "failed") {
    // During an outage, each attempt would leave another archive that cannot be cleared.
    const problem = await stores.problemWith(undefined, signal);
    if (problem !== "") throw new CoveyError("ServiceUnavailable", problem);
    wanted = deletedTableBackup(table, "again");
    const earlier = backups.byRequest(wanted.request);
    if (earlier?.backup.state === "failed") await group.compareAndSet([removeBackup(earlier)]);
  }
  await startBackup(services, table, wanted);
}
