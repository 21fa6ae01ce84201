/** Decides whether a cluster needs more partitions, and whether it may double them without an operator (L23). */
import { PARTITIONS_MAX } from "../../core/partition-map.js";

export const SPLIT_POLICIES = ["automatic", "always", "manual"] as const;
export type SplitPolicy = (typeof SPLIT_POLICIES)[number];

/** Shares cannot be even with fewer. */
const PARTITIONS_PER_NODE_MIN = 3;
/** A partition moves and catches up whole. */
const PARTITION_BYTES_MAX = 10e9;
/** After a split, both halves seem as large as the whole until they are swept and compacted. */
const SIZES_SETTLE_MS = 24 * 3_600_000;
/** A sentence names at most this many tables. */
export const NAMED_MAX = 5;

export interface ClusterSize {
  readonly nodeCount: number;
  readonly partitionCount: number;
  /** The sizes of some partitions, in bytes. */
  readonly sizes: readonly number[];
  readonly sinceSplitMs: number;
  /** Whether the last split was canceled, not just interrupted by a move. */
  readonly wasCanceled: boolean;
}

export interface NodeReport {
  readonly name: string;
  /** Undefined if the node has not replied. */
  readonly details?:
    | {
        readonly uptimeMs: number;
        readonly waitingFor: string;
        readonly diskProblem: string;
        readonly splitPolicy?: SplitPolicy | undefined;
        readonly unknownStreamReaders?: readonly string[] | undefined;
      }
    | undefined;
}

/** Whether the cluster has too few partitions for its nodes, and may have more. */
export function needsSplit(nodeCount: number, partitionCount: number): boolean {
  return nodeCount > 1 && partitionCount < Math.min(PARTITIONS_MAX, PARTITIONS_PER_NODE_MIN * nodeCount);
}

/** Returns a sentence that says why the cluster needs a split, if it does. */
export function reasonToSplit({
  nodeCount,
  partitionCount,
  sizes,
  sinceSplitMs,
  wasCanceled,
}: ClusterSize): string | undefined {
  if (needsSplit(nodeCount, partitionCount))
    return `The number of partitions, ${partitionCount}, is too low for ${nodeCount} nodes to share the load evenly.`;
  if (!wasCanceled && !Number.isInteger(Math.log2(partitionCount)))
    return "The last split was interrupted, so some partitions are twice as large as the others.";
  // Most must be large. A split does not shrink a partition that one partition key fills.
  const large = sizes.filter((bytes) => bytes > PARTITION_BYTES_MAX);
  if (2 * large.length > sizes.length && partitionCount < PARTITIONS_MAX && sinceSplitMs > SIZES_SETTLE_MS)
    return `Most partitions have more than ${PARTITION_BYTES_MAX / 1e9} GB, so they are slow to move.`;
  return undefined;
}

/**
 * Returns what the nodes have against a split that no operator has asked for, as sentences. The strictest node's policy counts. If a
 * table has a stream, each node must have watched for its readers for `watchMs`.
 */
export function objectionToSplit(
  nodes: readonly NodeReport[],
  { hasStreams, watchMs }: { readonly hasStreams: boolean; readonly watchMs: number },
): string | undefined {
  const manual = nodes.find(({ details }) => details?.splitPolicy === "manual");
  if (manual !== undefined) return `Run "covey split", because ${manual.name} has splitPolicy "manual".`;
  const unwell = nodes.find(
    ({ details }) => details?.splitPolicy === undefined || details.waitingFor + details.diskProblem !== "",
  );
  if (unwell !== undefined) return `The cluster will split them once ${unwell.name} is healthy.`;
  const reports = nodes.map(({ details }) => details!);
  if (!hasStreams || reports.every(({ splitPolicy }) => splitPolicy === "always")) return undefined;
  const tables = new Set(reports.flatMap(({ unknownStreamReaders = [] }) => unknownStreamReaders));
  if (tables.size > 0)
    return `The cluster does not split them by itself, because other programs read the streams of ${nameSome([...tables].toSorted())}. If those programs follow new shards, run "covey split", or set splitPolicy to "always".`;
  if (reports.some(({ uptimeMs }) => uptimeMs < watchMs))
    return `The cluster will split them once every node has run for ${Math.ceil(watchMs / 60_000)} minutes and seen no unknown reader of a stream.`;
  return undefined;
}

export function nameSome(tables: readonly string[]): string {
  return tables.slice(0, NAMED_MAX).join(", ") + (tables.length > NAMED_MAX ? ", …" : "");
}
