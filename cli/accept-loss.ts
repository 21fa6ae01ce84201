/**
 * Implements `covey accept-loss`, which lets a node whose store may have lost data vote again without rebuilding the
 * store (R33).
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { newId } from "../core/system.js";
import { DAMAGED_TAIL, DataDirectory } from "../storage/directory/data-directory.js";
import { forgetWatermark } from "../storage/rocks/sync-watermark.js";
import { StartError } from "../core/start-error.js";
import { storageProblem } from "../node/storage-problem.js";

/**
 * Accepts data loss on a stopped node. Use it only when the replicas that the node is waiting for are permanently gone,
 * because acknowledged writes may be lost. Resolves to the line to print. Rejects with StartError.
 */
export async function acceptLoss(path: string): Promise<string> {
  if (!existsSync(join(path, "covey.json")))
    throw new StartError("directory-unusable", `${path} is not a Covey data directory`);
  try {
    const directory = await DataDirectory.open({ path, durability: "fsync", newId });
    const reason = directory.distrusted ?? (directory.hasDamagedTail ? DAMAGED_TAIL : undefined);
    await forgetWatermark(directory.storePath);
    await directory.acceptLoss();
    await directory.close();
    return reason === undefined
      ? `${path}: no data loss to accept`
      : `${path}: data loss accepted (${reason})`;
  } catch (error) {
    throw storageProblem(error) ?? error;
  }
}
