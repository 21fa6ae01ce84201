import { validationError } from "../../../core/errors.js";
import type { Consistency } from "../../../replication/partitions.js";
import { splicedResponse } from "../../responses/json-bytes.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { decodeStreamPage, type StreamPage } from "../../commands/stream-request.js";
import {
  comparePoints,
  decodeStreamRecordHead,
  pointAfter,
  STREAM_START,
  type StreamPoint,
} from "../../records/stream-record.js";
import { structure } from "../../validation/shape.js";
import { streamPermission } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";
import { PAGE_RESULT_BYTES } from "../traits.js";
import { recordsJson } from "./record-json.js";
import { decodeShardIterator, encodeShardIterator } from "./shard-iterator.js";
import { notFound, shardId, streamOfArn, trimmed, mapWith } from "./stream-lookup.js";

interface GetRecordsRequest {
  readonly ShardIterator: string;
  readonly Limit?: number;
  /** Set by a reader that goes on with the children of a closed shard, so that it does not hold up splits (L23). */
  readonly CoveyFollowsSplits?: boolean;
}

const LIMIT_MAX = 1_000;
const BYTES_MAX = 1024 * 1024;

export const getRecords: Operation<GetRecordsRequest> = {
  name: "GetRecords",
  api: "DynamoDBStreams",
  effect: "read",
  resultBytesMax: () => PAGE_RESULT_BYTES,
  hasResponseBody: true,
  shape: structure(
    "GetRecordsInput",
    {
      ShardIterator: { kind: "string", required: true, lengthMax: 2048 },
      Limit: { kind: "integer", javaType: "Integer", min: 1 },
      CoveyFollowsSplits: { kind: "boolean" },
    },
    { steps: "streams" },
  ),

  permissions(request, services) {
    // Iterators can be forged, so authorize against the stream on every call.
    const { arn } = decodeShardIterator(request.ShardIterator, services.clock.wallMs());
    return [streamPermission("dynamodb:GetRecords", arn, services)];
  },

  async run(request, { deadlineMs, session, trace, slice }, services) {
    const { ShardIterator: text, Limit: limit = LIMIT_MAX } = request;
    if (limit > LIMIT_MAX) {
      throw validationError(
        `One or more parameter values were invalid: Limit should be less than or equal to ${LIMIT_MAX}`,
      );
    }
    const { partitions, clock, config, meter, traffic } = services;
    const iterator = decodeShardIterator(text, clock.wallMs());
    const { partition, depth, from } = iterator;
    const found = streamOfArn(iterator.arn, services);
    const map = found && (await mapWith(iterator, services));
    if (found === undefined || map === undefined) throw notFound("Stream");
    const { table, stream, arn } = found;
    if (request.CoveyFollowsSplits !== true && stream.disabledAtMs === undefined)
      traffic.unknownStreamReaders.note(table.id);

    const read = async (start: StreamPoint, count: number, consistency: Consistency): Promise<StreamPage> => {
      const page = encodeReadRequest({
        kind: "streamPage",
        tableId: table.id,
        streamId: stream.id,
        depth,
        from: start,
        limit: count,
        bytesMax: BYTES_MAX,
      });
      return decodeStreamPage(
        await partitions.anyDepth.read(partition, page, { consistency, deadlineMs, session, trace, slice }),
      );
    };
    const page = await read(from, limit, "eventual");
    if (comparePoints(from, STREAM_START) > 0 && comparePoints(from, page.trimmedTo) < 0) throw trimmed();
    const last = page.records.at(-1);
    if (last !== undefined)
      meter.streamed(table.name, clock.wallMs() - decodeStreamRecordHead(last.head).timeMs);
    // Resume after the last record returned. Never skip ahead to the end of this replica's copy of the stream (X14).
    const next = last === undefined ? from : pointAfter(last.point);
    const isClosed = ({ isFed }: StreamPage): boolean =>
      depth < map.depthOf(partition) || (stream.disabledAtMs !== undefined && !isFed);
    // Only an empty page ends a shard, because some readers ignore the records of a page without a next iterator (L21).
    let isOver = last === undefined && page.isAtEnd && isClosed(page);
    if (isOver) {
      const end = await read(next, 1, "strong");
      isOver = end.records.length === 0 && isClosed(end);
    }
    // A reader that now asks this node for the shard's children must get those of a split just before the stream's end.
    if (isOver && depth === map.depthOf(partition)) await mapWith({ partition, depth: depth + 1 }, services);
    return splicedResponse([
      [
        "Records",
        recordsJson(page.records, {
          table,
          stream,
          arn,
          shard: shardId(stream, iterator, partitions),
          config,
        }),
      ],
      [
        "NextShardIterator",
        isOver
          ? undefined
          : JSON.stringify(encodeShardIterator({ arn, partition, depth, from: next }, clock.wallMs())),
      ],
    ]);
  },
};
