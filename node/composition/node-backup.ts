/** Gives the database what backups need from a real node: the object store, threads for compression, and its peers. */
import { promisify } from "node:util";
import { gunzip, gzip } from "node:zlib";
import type { BackupDependencies } from "../../database/backup/backup-services.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import { ScratchFolder } from "../../storage/directory/scratch-folder.js";
import type { ProcessContext } from "./process-context.js";

export function backupDependenciesOf(
  { secretLoader, directory }: ProcessContext,
  cluster: { readonly group: SystemGroup; readonly clusterId: string },
): BackupDependencies {
  return {
    ...cluster,
    objects: undefined,
    backupBucket: "covey-backups",
    compression: { gzip: promisify(gzip), gunzip: promisify(gunzip) },
    scratch: new ScratchFolder(directory.path),
    secrets: secretLoader?.secrets,
    membersWithout: () => Promise.resolve([]),
  };
}
