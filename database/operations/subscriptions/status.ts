/** Computes a subscription's status from its stream and its checkpoints, so that it shows a dead worker too (N10). */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { CoveyError } from "../../../core/errors.js";
import type { SubscriptionStatus } from "../../../core/subscriptions/subscription.js";
import type { RequestContext } from "../../database.js";
import { STREAM_RETENTION_MS } from "../../replica/retain-write.js";
import { liveWorkers, REPLAY, type Progress } from "../../subscriptions/progress.js";
import { failuresTableOf } from "../../tables/subscriptions.js";
import type { Services } from "../operation.js";
import { backlogsOf, oldestMsOf, STATUS_MS } from "./backlogs.js";
import { FailuresTable } from "./failures-table.js";
import { clusterMs, progressFromStart } from "./first-leases.js";
import { allSubscriptions, streamArnOf, streamOf, type Found } from "./lookup.js";
import { readProgress } from "./progress-table.js";
import { hasEnded } from "./sync-subscription.js";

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
  const oldestMs = oldestMsOf(backlogs);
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
    shardsBehind: backlogs.filter(({ firsts }) => firsts.length > 0).length,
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
