import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { within } from "../../../core/async/within.js";
import { CoveyError } from "../../../core/errors.js";
import { PARTITIONS_MAX, tokensOf, type PartitionMap } from "../../../core/partition-map.js";
import type { Assignment, Grant, SyncRequest, SyncResponse } from "../../../core/subscriptions/leases.js";
import { TOKEN_COUNT } from "../../../core/token.js";
import type { RequestContext } from "../../database.js";
import { STREAM_RETENTION_MS } from "../../replica/retain-write.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { childrenOf, REPLAY, sync, type Lease, type Progress } from "../../subscriptions/progress.js";
import { derivedDataOf, isStreamSettled, type TableStream } from "../../tables/derived-data.js";
import { failuresTableOf } from "../../tables/subscriptions.js";
import { keyNames } from "../../tables/table-definition.js";
import { BOOLEAN } from "../../validation/members.js";
import { structure, type Shape } from "../../validation/shape.js";
import type { Operation, Services } from "../operation.js";
import { placeAt } from "../streams/get-shard-iterator.js";
import { sequenceNumberOf } from "../streams/sequence-number.js";
import { mapWith, shardId } from "../streams/stream-lookup.js";
import { SUBSCRIPTIONS_API } from "../traits.js";
import { progressFromStart, SHARD_READS_MAX } from "./first-leases.js";
import {
  functionArnOf,
  isTrigger,
  requireSubscription,
  streamArnOf,
  streamOf,
  type Found,
} from "./lookup.js";
import { ID, LEASE_STATE, NAME, present } from "./members.js";
import { onSubscription, WORKER_ACTIONS } from "./permissions.js";
import { updateProgress } from "./progress-table.js";

/** All workers replace the one item that has all leases, so they must do it less often as either number grows. */
const INTERVAL_MS = { min: 250, perLease: 4, perWorker: 75 };
/** Well below the time limit of a heartbeat. */
const REFRESH_MS = 1_000;
const COUNT: Shape = { kind: "integer", javaType: "Long", min: 0, required: true };

/** A worker's heartbeat. It saves the worker's checkpoints, and tells it which leases it holds (N1 to N6). */
export const syncSubscription: Operation<SyncRequest> = {
  name: "SyncSubscription",
  api: SUBSCRIPTIONS_API,
  effect: "write",
  actions: WORKER_ACTIONS,
  requestBytesMax: 2 * 1024 * 1024,
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("SyncSubscriptionInput", {
    id: ID,
    name: NAME,
    workerId: ID,
    sequence: COUNT,
    revision: COUNT,
    streamArn: { kind: "string", lengthMax: 1_024 },
    leases: {
      kind: "list",
      required: true,
      lengthMax: 2 * PARTITIONS_MAX,
      of: structure("LeaseReport", {
        token: COUNT,
        checkpoint: { kind: "string", pattern: "1\\d{28}" },
        copiedTo: { kind: "string", lengthMax: 32 * 1024 },
        isCopied: BOOLEAN,
        state: LEASE_STATE,
        release: { kind: "string", values: ["stopped", "ended", "trimmed"] },
      }),
    },
    error: structure("DeliveryError", {
      summary: { kind: "string", required: true, lengthMax: 200 },
      detail: { kind: "string", lengthMax: 1_000 },
    }),
    isFailing: BOOLEAN,
    phase: { kind: "string", values: ["stopping", "left"] },
  }),
  permissions: onSubscription("dynamodb:PutItem"),

  async run(input, context, services) {
    // A restored trigger keeps its id, but nothing that a worker knows of the old stream holds for the new one.
    const found = requireSubscription(
      input.id,
      services,
      ({ name, streamLabel }) => name === input.name && input.streamArn?.endsWith(streamLabel) !== false,
    );
    const stream = streamOf(found);
    const request = { ...input, leases: present(input.leases) };
    // A copy that began before all partitions feed the stream would leave a gap (N5).
    const isSettling = stream !== undefined && stream.disabledAtMs === undefined && !isSettled(found, stream);
    const isDelivering = found.subscription.isEnabled && !isSettling;
    if (stream?.disabledAtMs !== undefined) await services.partitions.catchUp();
    const change = async (stored: Progress | undefined) => {
      const whole = stored ?? progressFromStart(found, services);
      // Failures outlast their stream, and can still be replayed.
      const before = stream
        ? whole
        : { ...whole, leases: whole.leases.filter(({ partition }) => partition === REPLAY) };
      const map = await mapFor(before, services);
      const nowMs = services.backup.changeRows.clusterMs();
      // By this node's own clock, which may be wrong, the leases of live workers could seem to have expired (N1).
      if (nowMs === undefined)
        throw new CoveyError("ServiceUnavailable", "this node does not know the cluster's time yet");
      const skipped = await skipTrimmed(before, request, found, context, services);
      const hasLost = skipped !== before && nowMs - before.beganAtMs >= STREAM_RETENTION_MS;
      const known = hasLost ? { ...skipped, lostAtMs: nowMs } : skipped;
      return { ...sync(known, request, { nowMs, map, isDelivering }), map, hasLost };
    };
    const { progress, share, map, hasLost } = await updateProgress(found, change, context, services);

    const reported = new Set(request.leases.map(({ token }) => token));
    const held = progress.leases.filter(({ owner }) => owner === request.workerId);
    const granted = held.filter(({ token }) => !reported.has(token!));
    const mayBegin = granted.length === 0 || (await isStillEnabled(input.id, services));
    const isClosed = (lease: Lease): boolean =>
      stream?.disabledAtMs !== undefined || childrenOf(lease, map).length > 0;
    const isCurrent = request.revision === found.subscription.revision;
    return jsonResponse({
      assignment: isCurrent ? undefined : assignmentOf(found, stream, services),
      held: held.map(({ token }) => token!),
      granted: granted.map((one) => grantOf(one, stream!, map, services)),
      closed: held.filter(isClosed).map(({ token }) => token!),
      share: mayBegin ? share : 0,
      intervalMs: Math.max(
        INTERVAL_MS.min,
        INTERVAL_MS.perLease * progress.leases.length,
        INTERVAL_MS.perWorker * progress.workers.filter(({ phase }) => phase !== "left").length,
      ),
      isEnded: hasEnded(progress, stream),
      hasLost,
    } satisfies SyncResponse);
  },
};

/**
 * A node may have missed a pause that has been reported as complete, because no lease had an owner (N1). So it looks again
 * once its grants are stored. If the system group does not answer, its own copy decides, and delivery goes on.
 */
async function isStillEnabled(id: string, services: Services): Promise<boolean> {
  await within(services.clock, REFRESH_MS, () => services.tables.refresh()).catch((error: unknown) => {
    if (!(error instanceof CoveyError)) throw error;
  });
  return requireSubscription(id, services).subscription.isEnabled;
}

/** `progress` must have the children of all ended shards. */
export function hasEnded({ leases }: Progress, stream: TableStream | undefined): boolean {
  return (
    stream === undefined || (stream.disabledAtMs !== undefined && leases.every(({ isEnded }) => isEnded))
  );
}

/** Resolves to a map that has the shards of all leases. Another node may have heard of a split before this one. */
export async function mapFor(
  { leases }: Pick<Progress, "leases">,
  services: Services,
): Promise<PartitionMap> {
  const { map } = services.partitions.current;
  const unknown = leases.find(
    ({ partition, depth }) => partition !== REPLAY && (!map.has(partition) || depth > map.depthOf(partition)),
  );
  if (unknown === undefined) return map;
  if ((await mapWith(unknown, services)) === undefined)
    throw new CoveyError("ServiceUnavailable", "this node does not know all shards of the stream yet");
  return await mapFor({ leases }, services);
}

function isSettled({ table }: Found, stream: TableStream): boolean {
  return isStreamSettled(derivedDataOf(table), stream);
}

/** Moves the checkpoints that a worker has found to be trimmed to the oldest record that is left. */
async function skipTrimmed(
  progress: Progress,
  { workerId, leases: reports }: SyncRequest,
  found: Found,
  context: RequestContext,
  services: Services,
): Promise<Progress> {
  const tokens = new Set(reports.filter(({ release }) => release === "trimmed").map(({ token }) => token));
  const stream = streamOf(found);
  if (tokens.size === 0 || stream === undefined) return progress;
  const source = { table: found.table, stream, arn: streamArnOf(found, services.config) };
  const leases = await forEachBounded(progress.leases, SHARD_READS_MAX, async (shard) => {
    if (shard.owner !== workerId || !tokens.has(shard.token!) || shard.partition === REPLAY) return shard;
    const { trimmedTo } = await placeAt({ found: source, shard, timeMs: 0 }, context, services);
    const checkpoint = sequenceNumberOf(trimmedTo);
    return checkpoint > shard.checkpoint ? { ...shard, checkpoint } : shard;
  });
  return leases.every((lease, i) => lease === progress.leases[i]) ? progress : { ...progress, leases };
}

function grantOf(lease: Lease, stream: TableStream, map: PartitionMap, { partitions }: Services): Grant {
  const { partition, depth, checkpoint, copy, state } = lease;
  const token = lease.token!;
  if (partition === REPLAY) return { kind: "replay", token, state };
  const grant = {
    kind: "shard",
    token,
    state,
    shardId: shardId(stream, lease, partitions),
    partition,
    checkpoint,
  } as const;
  if (copy === undefined) return grant;
  // The shards of one depth divide the tokens exactly as this number of segments does.
  const totalSegments = map.foundingCount * 2 ** depth;
  const { firstToken } = tokensOf(map.foundingCount, partition, depth);
  const segment = Math.round((firstToken / TOKEN_COUNT) * totalSegments);
  return { ...grant, copy: { segment, totalSegments, copiedTo: copy || undefined } };
}

function assignmentOf(found: Found, stream: TableStream | undefined, { config }: Services): Assignment {
  const { table, subscription } = found;
  const { revision, settings, destination } = subscription;
  return {
    revision,
    settings,
    destination,
    tableName: table.name,
    streamArn: streamArnOf(found, config),
    view: stream?.view ?? "KEYS_ONLY",
    keyNames: keyNames(table.key),
    failuresTable: failuresTableOf(subscription),
    functionArn: isTrigger(subscription) ? functionArnOf(subscription, config) : undefined,
  };
}
