/** DeleteTable backs up a table that has point-in-time recovery (B11). This file makes that backup, and lets an operator skip it. */
import { validationError } from "../../core/errors.js";
import { commitPlan } from "../../replication/system-group/transact.js";
import { derivedDataOf } from "../tables/derived-data.js";
import type { TableCatalog } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import type { BackupServices } from "./backup-services.js";
import { newBackupRecord, requestHash, type NewBackup } from "./new-backup.js";
import type { Archives } from "./records/archives.js";
import { pinNameOf } from "./records/backup-record.js";
import { putBackup, type Backups } from "./records/backups.js";

const LIFETIME_MS = 35 * 86_400_000;

/** Every node gets the same request for the same `purpose`, so they make one backup between them. */
export function deletedTableBackup(
  { name, uuid, deletedAtMs }: TableDefinition,
  purpose: "at deletion" | "again" | "last point",
): NewBackup {
  const request = requestHash("deletedTable", uuid, deletedAtMs!, purpose);
  return { request, name: `${name}$DeletedTableBackup`, origin: "deletedTable", lifetimeMs: LIFETIME_MS };
}

/** Whether the table is DELETING, and may be closed only after its backups are complete. */
export function awaitsBackups(
  { id, deletedAtMs, recovery, derived }: TableDefinition,
  archives: Archives,
): boolean {
  return deletedAtMs !== undefined && (recovery ?? derived?.archive ?? archives.openFor(id)) !== undefined;
}

export function lacksSystemBackup(table: TableDefinition, backups: Backups): boolean {
  const isAvailable = (purpose: "at deletion" | "again"): boolean =>
    backups.byRequest(deletedTableBackup(table, purpose).request)?.backup.state === "available";
  return table.recovery !== undefined && !isAvailable("at deletion") && !isAvailable("again");
}

/**
 * Lets a DELETING table go without waiting for the object store. Its last restorable time becomes its system backup, which
 * is completed when the store is back. Later writes are lost. Resolves to the table. Rejects with ValidationException
 * unless the table with this name and UUID waits for its backups. Safe to repeat after any other error.
 */
export async function skipLastBackup(
  services: BackupServices,
  tables: TableCatalog,
  { name, uuid }: Pick<TableDefinition, "name" | "uuid">,
): Promise<TableDefinition> {
  const { group, archives, backups } = services;
  await group.refresh();
  const table = tables.byName(name)?.table;
  if (table?.uuid !== uuid || !awaitsBackups(table, archives))
    throw validationError(`no table ${name} with the id ${uuid} is being deleted and waits for a backup`);

  const wanted = deletedTableBackup(table, "last point");
  const second = archives.windowOf(table).at(-1)?.to;
  if (second !== undefined && backups.byRequest(wanted.request) === undefined) {
    const backup = newBackupRecord(services, table, wanted, second);
    await archives.pin(pinNameOf(backup), table, { from: second, to: second }, [putBackup(backup, 0)]);
  }
  await commitPlan(group, () => {
    const entry = tables.byName(name);
    if (entry?.table.uuid !== uuid) return undefined;
    const { recovery: _recovery, ...without } = entry.table;
    const { archive: _archive, ...derived } = derivedDataOf(without);
    const archive = archives.openFor(table.id);
    return [
      tables.replacement(entry, { ...without, derived }),
      ...(archive === undefined
        ? []
        : archives.roundChanges(archives.round, new Map([[archive, "unneeded"]]))),
    ];
  });
  return table;
}
