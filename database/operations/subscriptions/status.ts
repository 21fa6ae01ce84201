/** Computes a subscription's status from its stream and its checkpoints, so that it shows a dead worker too (N10). */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { CLOCK_OFFSET_MS_MAX } from "../../../core/clock.js";
import { CoveyError } from "../../../core/errors.js";
import type { PartitionMap } from "../../../core/partition-map.js";
import type { SubscriptionStatus } from "../../../core/subscriptions/subscription.js";
import type { ReadOptions } from "../../../replication/partitions.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { decodeStreamPage } from "../../commands/stream-request.js";
import type { RequestContext } from "../../database.js";
import { comparePoints, decodeStreamRecordHead } from "../../records/stream-record.js";
import { STREAM_RETENTION_MS } from "../../replica/retain-write.js";
import { childrenOf, liveWorkers, REPLAY, type Lease, type Progress } from "../../subscriptions/progress.js";
import { failuresTableOf } from "../../tables/subscriptions.js";
import type { Services } from "../operation.js";
import { pointOfSequenceNumber } from "../streams/sequence-number.js";
import { FailuresTable } from "./failures-table.js";
import { clusterMs, progressFromStart, SHARD_READS_MAX } from "./first-leases.js";
import { allSubscriptions, isTrigger, streamArnOf, streamOf, type Found } from "./lookup.js";
import { readProgress } from "./progress-table.js";
import { hasEnded, mapFor } from "./sync-subscription.js";

const STATUS_MS = 5_000;

/** What a shard and its descendants have after a checkpoint. */
interface Backlog {
  readonly oldestMs: number;
  readonly isTrimmed: boolean;
}

/** Resolves to the statuses of all subscriptions, or of one table's. They hold nothing of any item. */
export async function statuses(
  tableName: string | undefined,
  services: Services,
): Promise<SubscriptionStatus[]> {
  const wanted = allSubscriptions(services).filter(({ table }) => (tableName ?? table.name) === table.name);
  const all = await forEachBounded(wanted, 4, (found) =>
    statusOf(found, { deadlineMs: services.clock.monotonicMs() + STATUS_MS }, services),
  );
  return all.map(withoutDetail);
}

/** See `ArchiveContext.handled`. A trigger that cannot be read keeps its last second. */
export function handledSeconds(
  before: Readonly<Record<string, number>> | undefined,
  services: Services,
): Promise<Record<string, number>> | undefined {
  const triggers = allSubscriptions(services).filter(
    ({ table, subscription }) => table.recovery && isTrigger(subscription),
  );
  if (triggers.length === 0) return undefined;
  const options = { consistency: "strong", deadlineMs: services.clock.monotonicMs() + STATUS_MS } as const;
  const nowMs = clusterMs(services);
  const secondOf = async (found: Found): Promise<[string, number]> => {
    const { id } = found.subscription;
    try {
      const { leases } = (await readProgress(found, options, services)) ?? progressFromStart(found, services);
      const shards = leases.filter(({ partition }) => partition !== REPLAY);
      const backlogs = await backlogsOf(found, shards, options, services);
      // The checkpoints may have passed failures that no restore can bring back yet.
      await services.tables.refresh();
      const failures = services.tables.byName(failuresTableOf(found.subscription))?.table;
      if (failures?.recovery !== undefined && services.backup.archives.windowOf(failures).length === 0)
        return [id, before?.[id] ?? 0];
      // A record's time comes from its partition's clocks, but its change's second from those of the system group.
      const pendingMs = Math.min(...backlogs.map(({ oldestMs }) => oldestMs)) - CLOCK_OFFSET_MS_MAX;
      return [id, Math.floor(Math.min(nowMs, pendingMs) / 1_000) - 1];
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      return [id, before?.[id] ?? 0];
    }
  };
  return forEachBounded(triggers, 4, secondOf).then((seconds) => Object.fromEntries(seconds));
}

export function withoutDetail(status: SubscriptionStatus): SubscriptionStatus {
  return { ...status, lastError: status.lastError && { ...status.lastError, detail: undefined } };
}

/** What cannot be read is named in `problem`. */
export async function statusOf(
  found: Found,
  context: RequestContext,
  services: Services,
): Promise<SubscriptionStatus> {
  const { table, subscription } = found;
  const { id, kind, name, createdAtMs } = subscription;
  let problem: string | undefined;
  const orElse = <T>(reading: Promise<T>, fallback: T): Promise<T> =>
    reading.catch((error: unknown) => {
      if (!(error instanceof CoveyError)) throw error;
      problem ??= error.message;
      return fallback;
    });
  const stored = await orElse(readProgress(found, context, services), undefined);
  const progress = stored ?? progressFromStart(found, services);
  const shards = progress.leases.filter(({ partition }) => partition !== REPLAY);
  const backlogs =
    problem === undefined
      ? await orElse(backlogsOf(found, shards, { ...context, consistency: "eventual" }, services), [])
      : [];
  const failures = await orElse(new FailuresTable(subscription, context, services).count(), 0);

  const nowMs = clusterMs(services);
  const workers = liveWorkers(progress, nowMs);
  const oldestMs = Math.min(...backlogs.map((backlog) => backlog.oldestMs));
  const hasLost =
    backlogs.some(({ isTrimmed }) => isTrimmed) && nowMs - progress.beganAtMs >= STREAM_RETENTION_MS;
  return {
    id,
    kind,
    name,
    createdAtMs,
    tableName: table.name,
    streamArn: streamArnOf(found, services.config),
    state: stateOf(found, progress, nowMs),
    workers: workers.length,
    heardAtMs: progress.heardAtMs,
    pendingSinceMs: oldestMs < Infinity ? oldestMs : undefined,
    lagMs: Math.max(0, nowMs - oldestMs),
    shards: shards.length,
    shardsBehind: backlogs.filter((backlog) => backlog.oldestMs < Infinity).length,
    shardsToCopy: shards.filter(({ copy }) => copy !== undefined).length,
    isFailing: workers.some(({ isFailing }) => isFailing),
    lastError: progress.lastError,
    lostAtMs: hasLost ? nowMs : progress.lostAtMs,
    failures,
    failuresTable: failuresTableOf(subscription),
    isReplaying: shards.length < progress.leases.length,
    problem,
  };
}

export function stateOf(found: Found, progress: Progress, nowMs: number): SubscriptionStatus["state"] {
  if (!found.subscription.isEnabled) {
    const live = new Set<string | undefined>(liveWorkers(progress, nowMs).map(({ id }) => id));
    return progress.leases.some(({ owner }) => live.has(owner)) ? "pausing" : "paused";
  }
  if (hasEnded(progress, streamOf(found))) return "ended";
  return progress.leases.some(({ copy }) => copy !== undefined) ? "copying" : "active";
}

async function backlogsOf(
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
      if (first !== undefined) return { oldestMs: decodeStreamRecordHead(first.head).timeMs, isTrimmed };
    }
    const below = await Promise.all(childrenOf(lease, map).map((child) => backlogOf(child, map)));
    return {
      oldestMs: Math.min(...below.map(({ oldestMs }) => oldestMs)),
      isTrimmed: isTrimmed || below.some((backlog) => backlog.isTrimmed),
    };
  };
  const map = await mapFor({ leases }, services);
  return await forEachBounded(leases, SHARD_READS_MAX, (lease) => backlogOf(lease, map));
}
