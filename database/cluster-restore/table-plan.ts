/** Decides what each table of a lost cluster is restored from, and how far that has come. */
import { createdAtMsOf, type BackedUpTable, type BackupSummary } from "../backup/records/backup-record.js";
import { pointManifest, pointSecondOf, type LastState } from "../backup/records/other-clusters.js";
import { statusOf } from "../tables/table-definition.js";
import { TABLE_SETTINGS } from "./table-settings.js";

/** All that the store has of a lost cluster. */
export interface LostCluster extends LastState {
  readonly backups: readonly BackupSummary[];
}

export interface TablePlan {
  readonly name: string;
  readonly state: "missing" | "restoring" | "restored" | "taken" | "noBackup";
  readonly backup?: BackupSummary;
  /** The names of the `TABLE_SETTINGS` that it lacks. */
  readonly settings: readonly string[];
}

type Lookup = (name: string) => BackedUpTable | undefined;

/**
 * Plans for the Unix second `wanted`. By default that is the point that an interrupted run has used, or else the latest,
 * so that all tables are restored to one point.
 */
export function planTables(
  lost: LostCluster,
  existing: Lookup,
  wanted: number | undefined,
): { readonly second: number; readonly tables: readonly TablePlan[] } {
  const second = Math.min(wanted ?? earlierPoint(lost, existing) ?? Infinity, lost.end);
  const tables = lost.catalog.tables.map((old): TablePlan => {
    const { name } = old;
    const table = existing(name);
    const settings = TABLE_SETTINGS.filter((one) => one.isMissing(old, table)).map((one) => one.name);
    const best = bestBackup(lost, old, second);
    if (table === undefined)
      return best
        ? { name, state: "missing", backup: best, settings }
        : { name, state: "noBackup", settings: [] };
    const backup = sourceOf(lost, old, table);
    if (backup === undefined || (wanted !== undefined && backup.id !== best?.id))
      return { name, state: best ? "taken" : "noBackup", settings: [] };
    return { name, state: statusOf(table) === "ACTIVE" ? "restored" : "restoring", backup, settings };
  });
  return { second, tables };
}

/** Returns the backup or point of `old` that `table` was restored from, or undefined if it is some other table. */
export function sourceOf(
  lost: LostCluster,
  old: BackedUpTable,
  table: BackedUpTable,
): BackupSummary | undefined {
  const id = table.restoredFrom?.backupId;
  if (id === undefined || statusOf(table) === "DELETING") return undefined;
  const second = pointSecondOf(id, old);
  if (second !== undefined) return pointManifest(old, lost.windows.get(old.uuid) ?? [], second)?.summary;
  return lost.backups.find((backup) => backup.id === id && backup.tableUuid === old.uuid);
}

/** Returns the table's point at `second` or, if its window lacks that, the newest point or backup before it. */
export function bestBackup(lost: LostCluster, old: BackedUpTable, second: number): BackupSummary | undefined {
  const window = lost.windows.get(old.uuid) ?? [];
  const span = window.findLast(({ from }) => from <= second);
  let best = span && pointManifest(old, window, Math.min(span.to, second))?.summary;
  if (span !== undefined && span.to >= second) return best;
  // A backup's time comes from one node's clock, so it can be later than the end of the last round.
  const limitMs = second < lost.end ? second * 1_000 : Infinity;
  for (const backup of lost.backups)
    if (backup.tableUuid === old.uuid && createdAtMsOf(backup) <= limitMs && backup.id > (best?.id ?? ""))
      best = backup;
  return best;
}

/** Ignores a table that was restored to the start of a gap, because the point that was asked for may have been later. */
function earlierPoint(lost: LostCluster, existing: Lookup): number | undefined {
  for (const old of lost.catalog.tables) {
    const id = existing(old.name)?.restoredFrom?.backupId;
    const second = id === undefined ? undefined : pointSecondOf(id, old);
    if (second !== undefined && !lost.windows.get(old.uuid)?.some(({ to }) => to === second)) return second;
  }
  return undefined;
}
