/**
 * Wraps Database.FollowStream with failover. The client tracks its position in each shard and resumes from there on
 * another node.
 */
import { backoffMs } from "../../core/async/backoff.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError, type ErrorCode } from "../../core/errors.js";
import { pause } from "../../core/async/pause.js";
import { followStreamMethod } from "../../proto/services.js";
import type { ClusterConnections } from "../cluster-connections.js";
import { fromWire, type Json } from "../request-shape.js";
import type { FollowedRecords, FollowStreamInput, GetRecordsOutput } from "./stream-requests.js";

const BACKOFF = { minMs: 50, maxMs: 2_000 };
/** Errors that a retry may fix, on the same node or another one. */
const TRANSIENT_ERRORS: ReadonlySet<ErrorCode> = new Set([
  "ServiceUnavailable",
  "InternalServerError",
  "ThrottlingException",
  "ExpiredIteratorException",
]);

export async function* followStream(
  cluster: ClusterConnections,
  clock: Clock,
  input: FollowStreamInput,
): AsyncGenerator<FollowedRecords, void> {
  const positions = new Map(Object.entries(input.positions ?? {}));
  const closed = new Set<string>();
  const { signal } = input;
  const isStopped = (): boolean => signal?.aborted === true;
  let retries = 0;
  while (!isStopped()) {
    try {
      const connection = await cluster.anyConnection(retries > 0);
      const request = {
        streamArn: input.streamArn,
        positions: [...positions].map(([shardId, position]) => ({ shardId, position })),
        fromLatest: input.fromLatest ?? false,
        shardIds: [...(input.shardIds ?? [])],
        followsSplits: input.followsSplits ?? false,
      };
      for await (const message of connection.callStream(followStreamMethod, request, signal)) {
        const page = pageOf(message);
        retries = 0;
        if (closed.has(page.shardId)) continue;
        yield page;
        // Advance the position only now. By requesting the next page, the caller has shown that it is done with this
        // one.
        positions.set(page.shardId, page.position);
        if (page.isClosed) closed.add(page.shardId);
      }
      return;
    } catch (error) {
      if (isStopped()) return;
      if (!(error instanceof CoveyError) || !TRANSIENT_ERRORS.has(error.code) || cluster.closed) throw error;
      await pause(clock, backoffMs(BACKOFF, retries++), signal);
    }
  }
}

function pageOf(message: {
  readonly shardId?: string | null;
  readonly body?: Uint8Array | null;
  readonly position?: string | null;
  readonly isClosed?: boolean | null;
}): FollowedRecords {
  const { shardId, body, position, isClosed } = message;
  const response = body?.length
    ? (fromWire(JSON.parse(Buffer.from(body).toString("utf8")) as Json) as unknown as GetRecordsOutput)
    : undefined;
  return {
    shardId: shardId!,
    records: response?.records ?? [],
    position: position!,
    isClosed: isClosed === true,
  };
}
