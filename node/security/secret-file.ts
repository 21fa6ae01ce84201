/** The file for the secret that Covey generates when a loopback cluster has none configured (K4). */
import { existsSync } from "node:fs";
import { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { replaceFile, systemFileSync } from "../../storage/directory/file-sync.js";

export { SECRET_FILE_NAME } from "../../storage/directory/data-directory.js";

/** Creates the file if it does not exist. The file is synced and readable only by its owner. */
export async function ensureSecretFile(path: string): Promise<void> {
  if (!existsSync(path)) await replaceFile(path, new ClusterSecret().toLine(), systemFileSync);
}
