/** Starts backups. A backup's record and its pin are committed together, and `BackupFinisher` does the rest. */
import { createHash } from "node:crypto";
import { CoveyError } from "../../core/errors.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import { transact } from "../../replication/system-group/transact.js";
import type { ReferenceTime } from "../reference-time.js";
import { forBackup, type TableDefinition } from "../tables/table-definition.js";
import { requireShare } from "../tenant-share.js";
import type { Archiver } from "./archive/archiver.js";
import type { PartitionChanges } from "./partition-changes.js";
import type { Archives } from "./records/archives.js";
import { backupId, createdAtMsOf, pinNameOf, type BackupRecord } from "./records/backup-record.js";
import { putBackup, type Backups } from "./records/backups.js";

/** Concurrent requests may exceed it. DeleteTable's backups do not count, because nobody can delete them to make room. */
const BACKUPS_MAX = 10_000;

export interface NewBackup extends Pick<BackupRecord, "request" | "name" | "origin" | "tenant"> {
  /** If absent, the backup never expires. */
  readonly lifetimeMs?: number;
}

interface Services {
  readonly group: SystemGroup;
  readonly backups: Backups;
  readonly archiver: Pick<Archiver, "pinNow">;
  readonly archives: Pick<Archives, "end">;
  readonly changes: Pick<PartitionChanges, "clusterMs">;
  readonly time: ReferenceTime;
}

/** Returns a value for `BackupRecord.request`. Nodes that pass the same parts make one backup between them. */
export function requestHash(...parts: readonly (string | number)[]): string {
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, 24);
}

/** Returns cluster time in whole milliseconds. Throws ServiceUnavailable if this node does not know it yet. */
export function clusterTimeMs(changes: Services["changes"]): number {
  const nowMs = Math.floor(changes.clusterMs());
  if (nowMs > 0) return nowMs;
  throw new CoveyError("ServiceUnavailable", "this node has not heard the clocks of a majority yet");
}

/**
 * Returns the record of a backup of the second `second`, or else of the present. The present is dated after every earlier
 * backup and round, even if the clocks were ahead for those, so that the latest time always means the newest data (B19).
 */
export function newBackupRecord(
  { backups, archives, changes, time }: Services,
  table: TableDefinition,
  { lifetimeMs, ...wanted }: NewBackup,
  second?: number,
): BackupRecord {
  const nowMs = clusterTimeMs(changes);
  const newest = backups.all().at(-1)?.backup;
  const presentMs = Math.max(nowMs, archives.end * 1_000, newest ? createdAtMsOf(newest) + 1 : 0);
  const createdAtMs = second === undefined ? presentMs : second * 1_000;
  return {
    ...wanted,
    id: backupId(createdAtMs, wanted.request),
    tableName: table.name,
    tableUuid: table.uuid,
    ...(lifetimeMs !== undefined && { expiresAtMs: time.latestSlewed(nowMs) + lifetimeMs }),
    bytes: 0,
    state: "creating",
    definition: forBackup(table),
  };
}

/**
 * Starts a backup with every write that was acknowledged before the call, and none that begins after it resolves (B12).
 * If the same request has made a backup already, resolves to that one. Rejects with CoveyError.
 */
export function startBackup(
  services: Services,
  table: TableDefinition,
  wanted: NewBackup,
): Promise<BackupRecord> {
  const { group, backups, archiver } = services;
  const limit = { attemptsMax: 16, message: `too many concurrent backups of one table: ${table.name}` };
  return transact(group, limit, async () => {
    const known = backups.byRequest(wanted.request);
    if (known === undefined) {
      if (wanted.origin !== "deletedTable") requireRoom(backups, wanted);
    } else if (known.backup.state !== "creating" || known.backup.tableUuid !== table.uuid) {
      return known.backup;
    }
    // An earlier attempt may have ended between the pin and its mark, so a known backup is pinned again.
    const backup = known?.backup ?? newBackupRecord(services, table, wanted);
    const second = await archiver.pinNow(pinNameOf(backup), table, [putBackup(backup, known?.version ?? 0)]);
    return second === undefined ? undefined : backup;
  });
}

function requireRoom(backups: Backups, { tenant }: NewBackup): void {
  const counted = backups.all().filter(({ backup }) => backup.origin !== "deletedTable");
  const free = BACKUPS_MAX - counted.length;
  if (free <= 0) {
    const message = `Subscriber limit exceeded: There is a limit of ${BACKUPS_MAX} backups`;
    throw new CoveyError("LimitExceededException", message);
  }
  if (tenant !== undefined)
    requireShare("backups", { held: counted.filter(({ backup }) => backup.tenant === tenant).length, free });
}
