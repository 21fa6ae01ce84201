/** Resolves the stream ARNs and shard ids in requests to streams and partitions. */
import { CoveyError } from "../../../core/errors.js";
import type { PartitionMap } from "../../../core/partition-map.js";
import { derivedDataOf, type TableStream } from "../../tables/derived-data.js";
import { streamArn } from "../../tables/table-description.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { Shape } from "../../validation/shape.js";
import type { Services } from "../operation.js";
import { partsOfStreamArn } from "../resource-arn.js";

export const SHARD_ID: Shape = { kind: "string", lengthMin: 28, lengthMax: 65 };

export interface FoundStream {
  readonly table: TableDefinition;
  readonly stream: TableStream;
  readonly arn: string;
}

/** Returns a table's streams, newest first. */
export function streamsOf(tableName: string, services: Services): readonly FoundStream[] {
  const table = services.tables.byName(tableName)?.table;
  if (table === undefined || table.deletedAtMs !== undefined) return [];
  return derivedDataOf(table)
    .streams.map((stream) => ({ table, stream, arn: streamArn(services.config, tableName, stream) }))
    .reverse();
}

/** Returns the stream, or undefined if it does not exist. Throws ValidationException if the ARN is invalid. */
export function streamOfArn(arn: string | undefined, services: Services): FoundStream | undefined {
  const { tableName } = partsOfStreamArn(arn);
  return streamsOf(tableName, services).find((found) => found.arn === arn);
}

export function notFound(what: "Stream" | "Shard"): CoveyError {
  return new CoveyError("ResourceNotFoundException", `Requested resource not found: ${what} does not exist`);
}

export function trimmed(): CoveyError {
  return new CoveyError(
    "TrimmedDataAccessException",
    "The data you are trying to access has been trimmed: records are kept for 24 hours",
  );
}

/** Returns a partition's shard id. Each partition is one shard for the lifetime of the stream. */
export function shardId({ createdAtMs }: TableStream, partition: number): string {
  return `shardId-${String(createdAtMs).padStart(20, "0")}-${String(partition).padStart(8, "0")}`;
}

export function partitionOfShard(stream: TableStream, id: string, map: PartitionMap): number | undefined {
  const partition = Number(id.slice(-8));
  return map.has(partition) && shardId(stream, partition) === id ? partition : undefined;
}
