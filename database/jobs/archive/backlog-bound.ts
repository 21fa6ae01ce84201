/**
 * Keeps change rows from filling this node's disk while they cannot be archived. Beyond the setting
 * `backupBacklogPercent`, it deletes them in all of this node's partitions, so that writes never wait for the object
 * store. The next round finds the rows missing and ends the archives there (B8).
 */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import type { PartitionId } from "../../../core/ids.js";
import type { BackupServices } from "../../backup/backup-services.js";
import { rangeOfChanges } from "../../records/change-record.js";
import type { Attempt, Job, JobContext, Task } from "../runner/job.js";

const PARTITION_CONCURRENCY = 8;
const TASK: Task = { id: "change rows", partition: 0 };

export interface BacklogBoundOptions extends JobContext {
  readonly backup: Pick<BackupServices, "changes" | "disk">;
}

export interface BacklogStats {
  /** Approximate size of the change rows on this node at the last poll. 0 while no table has an archive. */
  bytes: number;
  /** The limit for `bytes`, or 0 if no table has had an archive since this node started. */
  bytesMax: number;
  /** How often this node has exceeded the limit since it started. */
  drops: number;
}

export class BacklogBound implements Job {
  readonly name = "backup-backlog";
  /** Disks differ in size, so a follower can be the only replica that is over its limit. */
  readonly owner = "anyNode";
  readonly pollMs = 3_000;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly stats: BacklogStats = { bytes: 0, bytesMax: 0, drops: 0 };
  readonly #options: BacklogBoundOptions;

  constructor(options: BacklogBoundOptions) {
    this.#options = options;
  }

  find(): readonly Task[] {
    if (this.#options.tables.all().some(({ derived }) => derived?.archive !== undefined)) return [TASK];
    this.stats.bytes = 0;
    return [];
  }

  async isDue(): Promise<boolean> {
    const { changes, disk } = this.#options.backup;
    const sizes = await this.#inLocalPartitions(async (partition) => {
      // Start at `trimmed`, because deleted rows count until the store has compacted them.
      const { trimmed, clock } = await changes.readClock(partition, "eventual");
      return await disk.approximateBytes(partition, rangeOfChanges(trimmed, clock + 1));
    });
    this.stats.bytesMax = await disk.backlogBytesMax();
    this.stats.bytes = sizes.reduce((sum, bytes) => sum + bytes, 0);
    return this.stats.bytes > this.stats.bytesMax;
  }

  async run(_: Task, { deferFailure }: Attempt): Promise<void> {
    const { backup, logger } = this.#options;
    const { bytes, bytesMax } = this.stats;
    this.stats.drops++;
    logger.error(
      { bytes, bytesMax },
      "deleting changes that were not archived, because they take too much of the disk; point-in-time recovery will have a gap",
    );
    const drop = async (partition: PartitionId): Promise<void> => {
      const { clock } = await backup.changes.readClock(partition);
      const second = Math.max(clock, Math.floor(backup.changes.clusterMs() / 1_000));
      await backup.changes.mark(partition, { second, trimBelow: second });
    };
    await this.#inLocalPartitions((partition) => drop(partition).catch(deferFailure));
  }

  #inLocalPartitions<R>(work: (partition: PartitionId) => Promise<R>): Promise<R[]> {
    const partitions = Array.from(this.#options.local.localPartitions(), ({ partition }) => partition);
    return forEachBounded(partitions, PARTITION_CONCURRENCY, work);
  }
}
