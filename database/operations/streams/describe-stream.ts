import { CoveyError, validationError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { derivedDataOf, isStreamSettled, type TableStream } from "../../tables/derived-data.js";
import { tableKeySchema, seconds, streamLabel } from "../../tables/table-description.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { streamPermission } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { FIRST_SEQUENCE_NUMBER, LAST_SEQUENCE_NUMBER } from "./sequence-number.js";
import { SHARD_ID, shardId, streamOfArn, shardsOf } from "./stream-lookup.js";

interface DescribeStreamRequest {
  readonly StreamArn?: string;
  readonly Limit?: number;
  readonly ExclusiveStartShardId?: string;
  readonly ShardFilter?: { readonly Type?: string; readonly ShardId?: string };
}

const LIMIT_MAX = 100;
/** A shard is listed for this long after its cutover, which is twice as long as its records are kept. */
const CLOSED_SHARD_MS = 48 * 3_600_000;

export const describeStream: Operation<DescribeStreamRequest> = {
  name: "DescribeStream",
  describesCatalog: true,
  api: "DynamoDBStreams",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure(
    "DescribeStreamInput",
    {
      StreamArn: members.TEXT,
      Limit: { kind: "integer", javaType: "Integer", min: 1 },
      ExclusiveStartShardId: SHARD_ID,
      ShardFilter: structure("ShardFilter", {
        Type: { kind: "string", values: ["CHILD_SHARDS"] },
        ShardId: SHARD_ID,
      }),
    },
    { steps: "streams" },
  ),
  permissions: (request, services) => [
    streamPermission("dynamodb:DescribeStream", request.StreamArn, services),
  ],

  async run(request, _context, services) {
    const { Limit: limit = LIMIT_MAX, ExclusiveStartShardId: start = "", ShardFilter: filter } = request;
    if (limit > LIMIT_MAX) {
      throw validationError(
        `One or more parameter values were invalid: Limit cannot be greater than the maximum: ${LIMIT_MAX}`,
      );
    }
    if (filter !== undefined && (filter.Type === undefined || filter.ShardId === undefined)) {
      throw validationError(
        "One or more parameter values were invalid: ShardFilter must have a Type and a ShardId",
      );
    }
    const found = streamOfArn(request.StreamArn, services);
    if (found === undefined) {
      throw new CoveyError(
        "ResourceNotFoundException",
        `Requested resource not found: Stream: ${request.StreamArn} not found`,
      );
    }
    const { table, stream, arn } = found;
    await services.partitions.catchUp();
    const shards = listedShards(stream, services).filter(
      ({ ShardId, ParentShardId }) =>
        ShardId > start && (filter === undefined || ParentShardId === filter.ShardId),
    );
    const page = shards.slice(0, limit);
    const description = {
      StreamArn: arn,
      StreamLabel: streamLabel(stream),
      StreamStatus: statusOf(table, stream),
      StreamViewType: stream.view,
      CreationRequestDateTime: seconds(stream.createdAtMs),
      TableName: table.name,
      KeySchema: tableKeySchema(table),
      Shards: page,
      ...(shards.length > limit && { LastEvaluatedShardId: page.at(-1)!.ShardId }),
    };
    return jsonResponse({ StreamDescription: description });
  },
};

/** Returns the shards in the order of their ids. */
function listedShards(stream: TableStream, { partitions, time, clock }: Services) {
  const oldestMs = time.earliest(clock.wallMs()) - CLOSED_SHARD_MS;
  return shardsOf(partitions.current.map)
    .filter(({ closedBy }) => closedBy === undefined || partitions.cutoverAtMs(closedBy) > oldestMs)
    .map(({ parent, closedBy, ...shard }) => ({
      ShardId: shardId(stream, shard, partitions),
      SequenceNumberRange: {
        StartingSequenceNumber: FIRST_SEQUENCE_NUMBER,
        ...((closedBy ?? stream.disabledAtMs) !== undefined && {
          EndingSequenceNumber: LAST_SEQUENCE_NUMBER,
        }),
      },
      ParentShardId: parent && shardId(stream, parent, partitions),
    }))
    .sort((a, b) => (a.ShardId < b.ShardId ? -1 : 1));
}

/** Returns the stream's status. It stays ENABLING or DISABLING until every partition has adopted the change. */
function statusOf(table: TableDefinition, stream: TableStream): string {
  const isDone = isStreamSettled(derivedDataOf(table), stream);
  if (stream.disabledAtMs === undefined) return isDone ? "ENABLED" : "ENABLING";
  return isDone ? "DISABLED" : "DISABLING";
}
