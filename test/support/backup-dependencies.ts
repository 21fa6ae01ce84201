import { kernelRandomBytes } from "../../core/crypto/kernel-random.js";
import type { BackupDependencies } from "../../database/backup/backup-services.js";
import type { RegionDependencies } from "../../database/global/regions.js";
import { ChangeRows } from "../../database/replica/change-rows.js";
import { LAZY_FORMATS } from "../../node/composition/lazy-formats.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import { INLINE_COMPRESSION } from "./memory-objects.js";
import { MemoryScratch } from "./memory-scratch.js";

/** Virtual time has no limit on real time. */
export const INLINE_FORMATS: BackupDependencies["formats"] = {
  ...LAZY_FORMATS,
  within: (_limitMs, work) => work(),
};

/** The dependencies of backups for a database in a test or in the simulator. By default it has no object store. */
export function backupDependencies(
  group: SystemGroup,
  overrides: Partial<BackupDependencies> = {},
): BackupDependencies {
  return {
    group,
    clusterId: "test-cluster",
    objects: undefined,
    backupBucket: "covey-backups",
    restoreTestIntervalMs: 0,
    compression: INLINE_COMPRESSION,
    formats: INLINE_FORMATS,
    scratch: new MemoryScratch(),
    secrets: undefined,
    randomBytes: kernelRandomBytes,
    membersWithout: () => Promise.resolve([]),
    changeRows: new ChangeRows(() => undefined),
    disk: { approximateBytes: () => Promise.resolve(0), backlogBytesMax: () => Promise.resolve(Infinity) },
    ...overrides,
  };
}

/** For a database that has no links. */
export const NO_REGIONS: RegionDependencies = {
  client: () => Promise.reject(new Error("this database has no links")),
  backlogBytesMax: () => Promise.resolve(Infinity),
};
