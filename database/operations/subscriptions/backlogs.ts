/** Finds the records that a subscription's stream has after its checkpoints. */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import type { PartitionMap } from "../../../core/partition-map.js";
import type { ReadOptions } from "../../../replication/partitions.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { decodeStreamPage } from "../../commands/stream-request.js";
import { comparePoints, decodeStreamRecordHead } from "../../records/stream-record.js";
import type { TimedRecord } from "../../replica/stream-read.js";
import { childrenOf, type Lease } from "../../subscriptions/progress.js";
import type { Services } from "../operation.js";
import { pointOfSequenceNumber } from "../streams/sequence-number.js";
import { SHARD_READS_MAX } from "./first-leases.js";
import { streamOf, type Found } from "./lookup.js";
import { mapFor } from "./sync-subscription.js";

/** The time limit for finding out how far a subscription is. */
export const STATUS_MS = 5_000;

/** What a shard and its descendants have after a checkpoint. */
export interface Backlog {
  /** The first record of each shard that has any, unless one of its ancestors has too. */
  readonly firsts: readonly (TimedRecord & { readonly shard: Lease })[];
  readonly isTrimmed: boolean;
}

/** Returns Infinity if no record waits. */
export function oldestMsOf(backlogs: readonly Backlog[]): number {
  return Math.min(...backlogs.flatMap(({ firsts }) => firsts.map(({ timeMs }) => timeMs)));
}

/** Resolves to one backlog for each lease. Rejects with CoveyError. */
export async function backlogsOf(
  found: Found,
  leases: readonly Lease[],
  { deadlineMs, slice, consistency }: ReadOptions,
  services: Services,
): Promise<Backlog[]> {
  const { table, subscription } = found;
  if (streamOf(found) === undefined) return [];
  const backlogOf = async (lease: Lease, map: PartitionMap): Promise<Backlog> => {
    const { partition, depth, checkpoint, isEnded } = lease;
    let isTrimmed = false;
    if (isEnded !== true) {
      const from = pointOfSequenceNumber(checkpoint);
      const request = encodeReadRequest({
        kind: "streamPage",
        tableId: table.id,
        streamId: subscription.streamId,
        depth,
        from,
        limit: 1,
        bytesMax: 1,
      });
      const options = { consistency, deadlineMs, slice };
      const page = decodeStreamPage(await services.partitions.anyDepth.read(partition, request, options));
      const [first] = page.records;
      isTrimmed = comparePoints(from, page.trimmedTo) < 0;
      if (first !== undefined) {
        const { timeMs } = decodeStreamRecordHead(first.head);
        return { firsts: [{ shard: lease, point: first.point, timeMs }], isTrimmed };
      }
    }
    const below = await Promise.all(childrenOf(lease, map).map((child) => backlogOf(child, map)));
    return {
      firsts: below.flatMap(({ firsts }) => firsts),
      isTrimmed: isTrimmed || below.some((backlog) => backlog.isTrimmed),
    };
  };
  const map = await mapFor({ leases }, services);
  return await forEachBounded(leases, SHARD_READS_MAX, (lease) => backlogOf(lease, map));
}
