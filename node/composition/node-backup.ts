/** Gives the database what backups need from a real node: the object store, threads for compression, and its peers. */
import { statfs } from "node:fs/promises";
import { promisify } from "node:util";
import { gunzip, gzip } from "node:zlib";
import type { BackupDependencies } from "../../database/backup/backup-services.js";
import { ScratchFolder } from "../../storage/directory/scratch-folder.js";
import type { Store } from "../../storage/store.js";
import { objectStoreOf } from "./object-store.js";
import type { ProcessContext } from "./process-context.js";

export function backupDependenciesOf(
  { config, secretLoader, directory }: ProcessContext,
  {
    store,
    ...cluster
  }: Pick<BackupDependencies, "group" | "clusterId" | "changeRows" | "membersWithout"> & {
    readonly store: Store;
  },
): BackupDependencies {
  return {
    ...cluster,
    objects: objectStoreOf(config),
    backupBucket: config.backupBucket,
    compression: { gzip: promisify(gzip), gunzip: promisify(gunzip) },
    scratch: new ScratchFolder(directory.path),
    disk: {
      approximateBytes: (partition, range) => store.approximateBytes(partition, range),
      backlogBytesMax: async () => {
        const { blocks, bsize } = await statfs(directory.path);
        return Math.floor((blocks * bsize * config.backupBacklogPercent) / 100);
      },
    },
    secrets: secretLoader?.secrets,
  };
}
