/**
 * Implements `covey accept-loss`, which lets a node whose store may have lost data vote again without rebuilding the
 * store (R33).
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { newId } from "../core/system.js";
import { DataDirectory, FILE_NAME } from "../storage/directory/data-directory.js";
import { DAMAGED_TAIL } from "../storage/directory/node-identity.js";
import { forgetWatermark } from "../storage/rocks/sync-watermark.js";
import { StartError } from "../core/start-error.js";
import { storageProblem } from "../node/storage-problem.js";
import { findCores } from "./cores/plan.js";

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
