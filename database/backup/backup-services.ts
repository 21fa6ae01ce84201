/** What the operations and jobs of backups share: `services.backup` in operations, and `options.backup` in jobs. */
import type { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import type { ObjectStore } from "../../core/object-store.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import type { Scratch } from "./objects/scratch.js";
import { Backups } from "./records/backups.js";
import type { Compression } from "./store/backup-store.js";
import { BackupStores, type BackupStoresOptions } from "./store/backup-stores.js";

/** What a node, a test or the simulator provides. */
export interface BackupDependencies {
  readonly group: SystemGroup;
  readonly clusterId: string;
  /** Undefined if the setting `objectStore` is not set. */
  readonly objects: ObjectStore | undefined;
  readonly backupBucket: string;
  readonly compression: Compression;
  readonly scratch: Scratch;
  readonly secrets: ClusterSecrets | undefined;
  readonly membersWithout: BackupStoresOptions["membersWithout"];
}

export interface BackupServices extends BackupDependencies {
  readonly stores: BackupStores;
  readonly backups: Backups;
}

/** The parts of the database that the backup services use. */
interface DatabaseParts {
  readonly newUuid: () => string;
}

export function createBackupServices(dependencies: BackupDependencies, parts: DatabaseParts): BackupServices {
  const stores = new BackupStores({ ...dependencies, newUuid: parts.newUuid });
  return {
    ...dependencies,
    stores,
    backups: new Backups(dependencies.group, stores),
  };
}
