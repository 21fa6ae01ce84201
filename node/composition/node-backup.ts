/** Gives the database what backups need from a real node: the object store, threads for compression, and its peers. */
import { statfs } from "node:fs/promises";
import { pipeline } from "node:stream";
import { promisify } from "node:util";
import { createGunzip, gunzip, gzip } from "node:zlib";
import type { BackupDependencies } from "../../database/backup/backup-services.js";
import type { Compression } from "../../database/backup/store/backup-store.js";
import { ScratchFolder } from "../../storage/directory/scratch-folder.js";
import type { Store } from "../../storage/store.js";
import { LAZY_FORMATS } from "./lazy-formats.js";
import { objectStoreOf } from "./object-store.js";
import type { ProcessContext } from "./process-context.js";

export const THREADED_COMPRESSION: Compression = {
  gzip: promisify(gzip),
  gunzip: (bytes, maxOutputLength) => promisify(gunzip)(bytes, { maxOutputLength }),
  // A failed pipeline destroys its last stream with the error, so the reader gets it.
  gunzipStream: (chunks) => pipeline(chunks, createGunzip({ chunkSize: 64 * 1024 }), () => {}),
};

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
    compression: THREADED_COMPRESSION,
    formats: LAZY_FORMATS,
    schedule: { intervalMs: config.backupIntervalMs, retentionMs: config.backupRetentionMs },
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
