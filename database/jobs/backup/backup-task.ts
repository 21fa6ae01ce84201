/** What the jobs that look after backups share. */
import type { PartitionRouter } from "../../../replication/partitions.js";
import type { BackupServices } from "../../backup/backup-services.js";
import type { BackupRecord } from "../../backup/records/backup-record.js";
import type { JobContext, Task } from "../runner/job.js";

export interface BackupJobContext extends JobContext {
  readonly backup: BackupServices;
}

export interface BackupTask extends Task {
  readonly backupId: string;
}

/** The random part of the backup's id picks the partition, which spreads the tasks over the nodes. */
export function backupTask(
  { id, tableName }: BackupRecord,
  { current: { map } }: PartitionRouter,
): BackupTask {
  const partition = map.ownerOf(parseInt(id.slice(-8), 16));
  return { id: `backup ${id} of table ${tableName}`, partition, backupId: id };
}
