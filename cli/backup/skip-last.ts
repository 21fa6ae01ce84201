/** `covey backup skip-last`: ends the deletion of a table that waits for the object store (B11). */
import { formatTime } from "../../core/format-time.js";
import { CommandError } from "../command-context.js";
import type { DataContext } from "../data/context.js";
import { adminOnly, type AdoptOptions } from "./adopt-store.js";

export async function skipLast(context: DataContext, name: string, options: AdoptOptions): Promise<void> {
  const admin = adminOnly(options);
  const { deleting, nodes } = await admin.call("backupStatus");
  const table = deleting?.find((one) => one.name === name);
  if (table === undefined)
    throw new CommandError(`no table "${name}" is being deleted and waits for a backup; nothing was changed`);
  const loss =
    table.restorableSecond === undefined
      ? "It has no restorable time, so its items are lost for good, unless an earlier backup has them."
      : `Writes after ${formatTime(table.restorableSecond)} are lost for good. That point stays restorable if the object store comes back.`;
  context.note(`Table "${name}" waits for ${table.waitsFor}. ${loss}`);
  if (nodes.every(({ storeProblem }) => storeProblem === ""))
    context.note("The object store works, so the deletion should finish by itself, without any loss.");
  if (!options.yes && !(await context.confirm(`Delete table "${name}" without its last backup?`)))
    throw new CommandError("canceled; nothing was changed");
  await admin.call("skipLastBackup", { table: name, tableId: table.tableId });
  context.note(`table "${name}" is being deleted without its last backup`);
}
