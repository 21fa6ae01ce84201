/** `covey backup adopt-store`: makes a cluster continue with a new, empty object store (B18). */
import { AdminClient } from "../admin/admin-client.js";
import { CommandError } from "../command-context.js";
import { Connection } from "../connection.js";
import type { DataContext, DataOptions } from "../data/context.js";
import { counted } from "../format.js";

export interface AdoptOptions extends DataOptions {
  readonly admin: string;
}

/** Returns an admin client, for commands that use only the admin port. */
export function adminOnly(options: AdoptOptions): AdminClient {
  if (options.endpoint !== undefined || options.profile !== undefined)
    throw new CommandError(
      "this command uses only the admin port: name the node with --admin, not with --endpoint or --profile",
    );
  return new AdminClient(options.admin, Connection.of(options));
}

export async function adoptStore(context: DataContext, options: AdoptOptions): Promise<void> {
  const admin = adminOnly(options);
  const { store, backups } = await admin.call("backupStatus");
  if (store === undefined)
    throw new CommandError("the node has no object store: set objectStore, and restart it");
  const question = `Forget ${counted(backups.available, "backup")} and all restorable times, and start again in ${store.location}?`;
  context.note(
    "If the old store is only not mounted or not reachable, bring it back instead, and nothing is lost.",
  );
  if (!options.yes && !(await context.confirm(question)))
    throw new CommandError("canceled; nothing was changed");
  const { backupsForgotten } = await admin.call("adoptStore", { forgetBackups: true });
  context.note(
    `the cluster now uses ${store.location}, and has forgotten ${counted(backupsForgotten, "backup")}; tables with point-in-time recovery are being copied there`,
  );
}
