/** What the operations and jobs of backups share: `services.backup` in operations, and `options.backup` in jobs. */
import type { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import type { PartitionId } from "../../core/ids.js";
import type { ObjectStore } from "../../core/object-store.js";
import type { Partitions } from "../../replication/partitions.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import type { KeyRange } from "../records/record-key.js";
import type { ChangeRows } from "../replica/change-rows.js";
import type { Scratch } from "./objects/scratch.js";
import { PartitionChanges } from "./partition-changes.js";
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
  /** Shared with this node's state machine. */
  readonly changeRows: ChangeRows;
  /** Size of a page of changes or items; see `PartitionChanges`. */
  readonly pageBytes?: number;
  /** This node's disk. */
  readonly disk: {
    readonly approximateBytes: (partition: PartitionId, range: KeyRange) => Promise<number>;
    /** Returns how many bytes change rows may take. */
    readonly backlogBytesMax: () => Promise<number>;
  };
}

export interface BackupServices extends BackupDependencies {
  readonly stores: BackupStores;
  readonly changes: PartitionChanges;
  readonly backups: Backups;
}

/** The parts of the database that the backup services use. */
interface DatabaseParts {
  readonly partitions: Partitions;
  readonly newUuid: () => string;
}

export function createBackupServices(dependencies: BackupDependencies, parts: DatabaseParts): BackupServices {
  const stores = new BackupStores({ ...dependencies, newUuid: parts.newUuid });
  return {
    ...dependencies,
    stores,
    changes: new PartitionChanges(parts.partitions, dependencies.changeRows, dependencies.pageBytes),
    backups: new Backups(dependencies.group, stores),
  };
}
