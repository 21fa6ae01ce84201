/** Resolves the stream ARNs and shard ids in requests to streams and partitions. */
import { CoveyError } from "../../../core/errors.js";
import type { PartitionId } from "../../../core/ids.js";
import { type PartitionMap, childOf, firstDepthOf, parentOf } from "../../../core/partition-map.js";
import type { PartitionRouter } from "../../../replication/partitions.js";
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

/** A partition is one shard from each of its cutovers to the next (L12). */
export interface Shard {
  readonly partition: PartitionId;
  readonly depth: number;
}

/**
 * Returns "shardId-", the shard's creation time as 20 digits of Unix milliseconds, "-", two digits of depth and six of partition.
 * The shard must be in the current map. Throws CoveyError like `PartitionRouter.cutoverAtMs`.
 */
export function shardId(stream: TableStream, shard: Shard, partitions: PartitionRouter): string {
  const digits = (value: number, count: number): string => String(value).padStart(count, "0");
  const createdAtMs = shard.depth === 0 ? stream.createdAtMs : openedAtMs(stream, shard, partitions);
  return `shardId-${digits(createdAtMs, 20)}-${digits(shard.depth, 2)}${digits(shard.partition, 6)}`;
}

/** Returns the time of the cutover that opened the shard. It is after that of every earlier shard, even if the stream is newer (L21). */
function openedAtMs(stream: TableStream, { partition, depth }: Shard, partitions: PartitionRouter): number {
  const { foundingCount } = partitions.current.map;
  const isChild = depth === firstDepthOf(foundingCount, partition);
  const child = isChild ? partition : childOf(foundingCount, partition, depth - 1);
  const cutovers = child - foundingCount + 1;
  return Math.max(partitions.cutoverAtMs(child), stream.createdAtMs + cutovers);
}

/** Resolves to undefined if the stream has no shard with this id. Rejects with CoveyError. */
export async function shardOfId(
  stream: TableStream,
  id: string,
  services: Services,
): Promise<Shard | undefined> {
  if (!/-\d{8}$/.test(id)) return undefined;
  const shard = { partition: Number(id.slice(-6)), depth: Number(id.slice(-8, -6)) };
  const map = await mapWith(shard, services);
  return map !== undefined && shardId(stream, shard, services.partitions) === id ? shard : undefined;
}

/** Resolves to a map that has the shard, or to undefined if there is no such shard. Rejects with CoveyError. */
export async function mapWith(
  { partition, depth }: Shard,
  { partitions, tables }: Services,
): Promise<PartitionMap | undefined> {
  const isIn = (map: PartitionMap): boolean =>
    map.has(partition) &&
    depth >= firstDepthOf(map.foundingCount, partition) &&
    depth <= map.depthOf(partition);
  if (!isIn(partitions.current.map)) {
    // Another node may have listed the shard before this one heard of the split.
    await tables.refresh();
    await partitions.catchUp();
  }
  const { map } = partitions.current;
  return isIn(map) ? map : undefined;
}

/** Returns the open shards and all their ancestors. `closedBy` is the child whose cutover has closed a shard. */
export function shardsOf(map: PartitionMap): (Shard & { parent?: Shard; closedBy?: PartitionId })[] {
  const { foundingCount } = map;
  return map.all.flatMap((partition) => {
    const [first, last] = [firstDepthOf(foundingCount, partition), map.depthOf(partition)];
    return Array.from({ length: last - first + 1 }, (_, i) => {
      const depth = first + i;
      return {
        partition,
        depth,
        ...(depth > 0 && {
          parent: { partition: i > 0 ? partition : parentOf(foundingCount, partition), depth: depth - 1 },
        }),
        ...(depth < last && { closedBy: childOf(foundingCount, partition, depth) }),
      };
    });
  });
}
