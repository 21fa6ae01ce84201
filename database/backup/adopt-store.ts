/** Moves a cluster to a new, empty object store when the old one is lost or abandoned (B18). */
import { commitPlan } from "../../replication/system-group/transact.js";
import type { BackupServices } from "./backup-services.js";
import { markDeleting } from "./records/backups.js";

/**
 * Forgets all backups and restorable times, because their objects are not in the new store. Tables with point-in-time
 * recovery then get new archives. Resolves to the number of backups forgotten. Rejects with ValidationException, and
 * changes nothing, unless the store is new to this cluster. Safe to repeat after any other error.
 */
export async function adoptStore(
  { group, stores, archives, backups }: Pick<BackupServices, "group" | "stores" | "archives" | "backups">,
  signal: AbortSignal,
): Promise<number> {
  let count = 0;
  const forget = async (): Promise<void> => {
    for (const { id } of backups.all().map(({ backup }) => backup)) {
      const isForgotten = await commitPlan(group, () => {
        const entry = backups.byId(id);
        if (entry === undefined || entry.backup.state === "deleting") return undefined;
        return [markDeleting(entry)];
      });
      if (isForgotten) count++;
    }
    // A floor above an archive's last point leaves it no restorable time.
    const emptied = (id: string) => {
      const archive = archives.byId(id);
      if (archive === undefined) return undefined;
      const withoutPoints = { ...archive, floor: archives.endOf(archive) + 1 };
      return archive.ended === undefined
        ? archives.roundChanges(archives.round, new Map([[withoutPoints, "unneeded"]]))
        : [archives.change(withoutPoints)];
    };
    for (const { id } of [...archives.open(), ...archives.ended()])
      await commitPlan(group, () => emptied(id));
  };
  await stores.adopt(forget, signal);
  return count;
}
