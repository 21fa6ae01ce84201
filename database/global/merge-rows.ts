/** Routes rows from another region to their partitions (G4, G5). */
import { backoffMs } from "../../core/async/backoff.js";
import { forEachBounded } from "../../core/async/for-each-bounded.js";
import { pause } from "../../core/async/pause.js";
import { batchesOf } from "../../core/batches.js";
import { CoveyError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { groupBy } from "../../core/lists.js";
import type { Partitions } from "../../replication/partitions.js";
import { StaleRevisionError, type MergedRow } from "../commands/global-commands.js";
import { tokenOfItemKey } from "../records/record-key.js";
import { needsIndexBackfill } from "../replica/global-write.js";
import { backfillItem } from "../tables/backfill-item.js";
import type { Region } from "../tables/shared-record.js";
import type { GlobalTable } from "./global-table.js";
import { PartitionQueue } from "./partition-queue.js";
import type { Regions } from "./regions.js";

/** The most pages in one request. */
export const PAGES_MAX = 32;

/** With COMMAND_ROWS_MAX, this bounds the old items that one request makes leaders load. Each can have 400 KB. */
const PARTITION_CONCURRENCY = 8;
/** Limits for one command, which the leader evaluates without a pause. */
const COMMAND_BYTES_MAX = 128 * 1024;
const COMMAND_ROWS_MAX = 32;
/** Rows that are locked, or find the outbox half full, are repeated for this long. */
const REPEAT_MS = 2_000;
const BACKOFF = { minMs: 10, maxMs: 200 };

export interface Merge {
  /** At the ticket's revision. */
  readonly table: GlobalTable;
  readonly sender: Region;
  readonly rows: readonly MergedRow[];
  readonly deadlineMs: number | undefined;
}

/**
 * Resolves to the rows that are not known to be merged, with the reason. One partition's failure does not stop the others.
 * Rejects with StaleRevisionError if the ticket is void.
 */
export async function mergeRows(regions: Regions, merge: Merge): Promise<ReadonlyMap<MergedRow, string>> {
  const partitions = regions.options.partitions.current;
  const byPartition = groupBy(merge.rows, ({ key }) => partitions.map.of(tokenOfItemKey(key)));
  const failed = new Map<MergedRow, string>();
  await forEachBounded([...byPartition], PARTITION_CONCURRENCY, async ([partition, rows]) => {
    try {
      await mergeInto(regions, partitions, partition, { ...merge, rows });
    } catch (error) {
      if (!(error instanceof CoveyError) || error instanceof StaleRevisionError) throw error;
      for (const row of rows) failed.set(row, error.message);
    }
  });
  return failed;
}

async function mergeInto(
  regions: Regions,
  partitions: Partitions,
  partition: PartitionId,
  { table, sender, rows, deadlineMs }: Merge,
): Promise<void> {
  const { clock } = regions.options;
  const queue = new PartitionQueue(partitions, partition, table);
  const endMs = clock.monotonicMs() + REPEAT_MS;
  const weightOf = ({ key, stored }: MergedRow): number =>
    Math.max(key.length + (stored?.length ?? 0), COMMAND_BYTES_MAX / COMMAND_ROWS_MAX);
  for (let left = rows, retries = 0; left.length > 0; retries++) {
    if (retries > 0) await pause(clock, backoffMs(BACKOFF, retries - 1));
    if (clock.monotonicMs() > endMs)
      throw new CoveyError(
        "ThrottlingException",
        "items are locked by transactions, or global indexes are behind",
      );
    const repeated: MergedRow[] = [];
    for (const batch of batchesOf(left, weightOf, COMMAND_BYTES_MAX)) {
      const { skipped, conflicts } = await queue.write(
        { kind: "merge", source: sender.id, rows: batch },
        deadlineMs,
      );
      regions.meter?.merged(table.name, sender.name, batch.length - skipped.length, conflicts);
      repeated.push(...skipped.map((index) => batch[index]!));
    }
    left = repeated;
  }
  // This includes rows that did not win, because an earlier attempt may have merged them and then failed.
  for (const { key } of rows.filter((row) => needsIndexBackfill(row, table)))
    await backfillItem(partitions, partition, { table, key, deadlineMs }, () => pause(clock, BACKOFF.maxMs));
}
