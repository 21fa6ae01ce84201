/** Steps with partitions that both schema changes and repairs take. Each may be repeated, and rejects as a read or write does. */
import { forEachBounded } from "../../../core/for-each-bounded.js";
import type { PartitionId } from "../../../core/ids.js";
import type { Position } from "../../../core/position.js";
import { RecordKind } from "../../../core/record-kind.js";
import { REPEATABLE, type Partitions } from "../../../replication/partitions.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { decodeKeys } from "../../commands/read-result.js";
import { encodeCommand } from "../../commands/write-command.js";
import {
  fillKey,
  indexStatisticsKey,
  OUTBOX_RANGE,
  outboxPrefix,
  rangeOfAttachment,
} from "../../records/attachment-key.js";
import { rangeOfPrefix, type KeyRange } from "../../records/record-key.js";
import { attachmentsOf } from "../../tables/attachments.js";
import { sweepRange } from "../../tables/range-sweep.js";
import type { TableDefinition } from "../../tables/table-definition.js";

/** Rows stay in the outbox for a second after they are delivered. */
const ARRIVAL_POLL_MS = 250;

/** Runs `forEachBounded` over all partitions. The results are indexed by partition. */
export async function forEachPartition<R>(
  { partitionCount }: Partitions,
  concurrency: number,
  work: (partition: PartitionId) => Promise<R>,
): Promise<R[]> {
  const all = Array.from({ length: partitionCount }, (_, partition) => partition);
  return await forEachBounded(all, concurrency, work);
}

/** Resolves once every partition has adopted the table's current list of indexes and streams, or a newer one. */
export async function adoptEverywhere(partitions: Partitions, table: TableDefinition): Promise<void> {
  const { revision } = attachmentsOf(table);
  const command = encodeCommand({ kind: "adopt", tableId: table.id, revision });
  const all = Array.from({ length: partitions.partitionCount }, (_, partition) => partition);
  // No concurrency limit is needed, because the entries are small and share disk syncs.
  await Promise.all(all.map((partition) => partitions.write(partition, command, REPEATABLE)));
}

/** Deletes a partition's rows for the dropped indexes numbered `id` through `lastId`. */
export async function sweepAttachments(
  partitions: Partitions,
  partition: PartitionId,
  { tableId, id, lastId = id }: { readonly tableId: number; readonly id: number; readonly lastId?: number },
): Promise<void> {
  const rangesOf = (attachmentId: number): readonly KeyRange[] => [
    rangeOfAttachment(RecordKind.globalIndex, tableId, attachmentId),
    rangeOfAttachment(RecordKind.expiry, tableId, attachmentId),
    rangeOfPrefix(indexStatisticsKey(tableId, attachmentId)),
    rangeOfPrefix(fillKey(tableId, attachmentId)),
  ];
  const last = rangesOf(lastId);
  for (const [i, { gte }] of rangesOf(id).entries())
    await sweepRange(partitions, partition, { gte, lt: last[i]!.lt });
}

/** Resolves once the partition has delivered everything in its outbox up to `position`. */
export async function untilArrived(
  partitions: Partitions,
  partition: PartitionId,
  { era, index }: Position,
  pause: (delayMs: number) => Promise<void>,
): Promise<void> {
  const lt = outboxPrefix({ era, index: index + 1 }).key();
  let { gte } = OUTBOX_RANGE;
  for (;;) {
    const request = encodeReadRequest({ kind: "keys", gte, lt, limit: 1 });
    const [first] = decodeKeys(await partitions.read(partition, request, { consistency: "strong" }));
    if (first === undefined) return;
    gte = first;
    await pause(ARRIVAL_POLL_MS);
  }
}
