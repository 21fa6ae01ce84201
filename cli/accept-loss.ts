/**
 * Implements `covey accept-loss`, which lets a node whose store may have lost data vote again without rebuilding the
 * store (R33).
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { newId } from "../core/system.js";
import { DataDirectory, FILE_NAME } from "../storage/directory/data-directory.js";
import { DAMAGED_TAIL } from "../storage/directory/node-identity.js";
import { isDistrusted } from "../storage/directory/store-state.js";
import { forgetWatermark } from "../storage/rocks/sync-watermark.js";
import { StartError } from "../core/start-error.js";
import { storageProblem } from "../node/storage-problem.js";
import { findCores } from "./cores/plan.js";

/** What the command says before it changes anything. */
export const WARNING = `Look at the backups first: they may have what is lost here, and nothing in the object store is given up. After the next start,
"covey backup list" shows them, and as TABLE$BeforeRecovery any later state that the store has. "covey restore" brings one back.

If another node has the data, or the right volume is only not mounted, start that first. Accept the loss on one node at a time, and
only while "/readyz" still says that it waits: two nodes with older stores can outvote one that is intact. Accepting the
loss gives up acknowledged writes, leaves a gap in point-in-time recovery, and fails the restores and imports that are running.
If the store is from before or during a "covey split", it can also lose the new partitions, with half of the items: restore a backup instead.
`;

/**
 * Accepts data loss on a stopped node, or on all nodes of a machine. Use it only when the replicas that the node is
 * waiting for are permanently gone, because acknowledged writes may be lost.
 * Resolves to the lines to print. Rejects with StartError.
 */
export async function acceptLoss(root: string): Promise<string> {
  const found = (await findCores(root)).filter(({ path }) => existsSync(join(path, FILE_NAME)));
  if (found.length === 0) throw new StartError("directory-unusable", `${root} is not a Covey data directory`);
  const lines: string[] = [];
  for (const { path } of found) lines.push(await acceptLossIn(path));
  return lines.join("\n");
}

async function acceptLossIn(path: string): Promise<string> {
  try {
    const directory = await DataDirectory.open({ path, durability: "fsync", newId });
    const state = directory.storeState;
    const reason = isDistrusted(state) ? state.reason : state.kind === "damaged" ? DAMAGED_TAIL : undefined;
    await forgetWatermark(directory.storePath);
    await directory.noteStore("acceptLoss");
    await directory.close();
    return reason === undefined
      ? `${path}: no data loss is known yet; the next start accepts any that it finds`
      : `${path}: data loss accepted (${reason})`;
  } catch (error) {
    throw storageProblem(error) ?? error;
  }
}
