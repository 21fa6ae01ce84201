import { PARTITIONS_MAX } from "../core/partition-map.js";

/** A cluster that starts with one node is mostly used for development, where streams with many shards are inconvenient. */
const PARTITIONS_ALONE = 8;
/** Lets three nodes grow to about twenty, while a stream's shards still fit in one page of DescribeStream. */
const PARTITIONS_SMALL_CLUSTER = 64;
const PARTITIONS_PER_NODE = 8;

/** Returns the default number of partitions for a cluster that starts with `nodes` nodes. */
export function partitionsFor(nodes: number): number {
  if (nodes === 1) return PARTITIONS_ALONE;
  const wanted = Math.max(nodes * PARTITIONS_PER_NODE, PARTITIONS_SMALL_CLUSTER);
  return Math.min(2 ** Math.ceil(Math.log2(wanted)), PARTITIONS_MAX);
}
