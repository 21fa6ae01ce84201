/** The secret that Covey creates for a cluster on loopback that was given none (K4). */
import { existsSync } from "node:fs";
import { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { replaceFile, systemFileSync } from "../../storage/directory/file-sync.js";

export { SECRET_FILE_NAME } from "../../storage/directory/data-directory.js";

/** Creates the file unless it exists, durably and for its owner only. */
export async function ensureSecretFile(path: string): Promise<void> {
  if (!existsSync(path)) await replaceFile(path, new ClusterSecret().toLine(), systemFileSync);
}
