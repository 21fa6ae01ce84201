/**
 * A node's progress report, with everything that the move scheduler needs (R30). Each report replaces the previous one.
 * A reported fact never becomes false later, except for `copied`, which is only for display.
 */
import { z } from "zod";
import { type PartitionId, SYSTEM_PARTITION } from "../../core/ids.js";
import { list } from "../../core/json-document.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import { isMoving } from "../../ring/configuration.js";
import { epochSchema, nameSchema, partitionIdSchema } from "../../ring/topology-codec.js";
import { TOPOLOGY_LIMITS, type Topology, openParentsOf, partitionsOf } from "../../ring/topology.js";

const { partitions: partitionsMax, replicationFactor } = TOPOLOGY_LIMITS;
const count = z.int().min(0);
const step = z.object({ partition: partitionIdSchema, epoch: epochSchema });
export const stepsSchema = list(step, 0, partitionsMax);

export const reportSchema = z.object({
  /** Epoch of the topology on the node's disk. */
  epoch: epochSchema,
  votersEpoch: epochSchema,
  /** Empty, except that release 0.2.0 sends all epochs here instead of `held` until it has a topology of cluster version 2. */
  partitions: list(epochSchema, 0, partitionsMax),
  /** The epochs of only the partitions that the node takes part in, keyed by partition (S19). */
  held: z.record(z.string().regex(/^\d{1,5}$/), epochSchema).optional(),
  /** Learners that have a full copy and are following the log, according to their partition's leader. */
  matched: list(step.extend({ nodeIds: list(nameSchema, 0, replicationFactor) }), 0, partitionsMax),
  /** Moving partitions for which this node, as leader, has committed an OPEN entry in the given epoch. */
  opened: stepsSchema,
  /** Bytes that this node has received so far for each partition it is copying as a learner. */
  copied: list(z.object({ partition: partitionIdSchema, bytes: count }), 0, partitionsMax),
  /** True if the node has a full copy of the system group and can therefore vote in it. */
  followsSystemGroup: z.boolean(),
  /** Partitions for which the node has data but no replica. */
  leftovers: list(partitionIdSchema, 0, partitionsMax),
  /** Present while a split is under way; see `SplitReport`. These facts can become false. */
  split: z
    .object({
      id: epochSchema,
      partitionCount: count,
      families: count,
      twins: list(
        z.object({
          partition: partitionIdSchema,
          isComplete: z.boolean(),
          lacksRoom: z.boolean(),
          bytes: count,
        }),
        0,
        partitionsMax,
      ),
      unswept: list(partitionIdSchema, 0, partitionsMax),
    })
    .optional(),
});

export type TopologyReport = z.infer<typeof reportSchema>;

/**
 * A learner counts as caught up when it is at most this many log entries behind, which is close enough not to stall
 * commits in the joint phase.
 */
const LAG_MAX = 256;

export function reportOf(
  topology: Topology,
  replication: ReplicationDriver,
  { leftovers, families }: { readonly leftovers: readonly PartitionId[]; readonly families: number },
): TopologyReport {
  const matched: TopologyReport["matched"][number][] = [];
  const opened: TopologyReport["opened"][number][] = [];
  const copied: TopologyReport["copied"][number][] = [];
  for (const { partition, consensus, catchUp } of replication.replicas()) {
    const { configuration, openIndex, openedEpoch, commitIndex } = consensus;
    if (partition === SYSTEM_PARTITION || !isMoving(configuration)) continue;
    const { epoch, learners } = configuration;
    const bytes = catchUp.receiver.transferredBytes;
    if (bytes > 0) copied.push({ partition, bytes });
    if (openedEpoch === epoch) opened.push({ partition, epoch });
    if (openIndex === undefined) continue;
    const nodeIds = learners.filter((nodeId) => {
      const matchIndex = consensus.matchIndexOf(nodeId) ?? 0;
      return matchIndex >= openIndex && matchIndex + LAG_MAX >= commitIndex;
    });
    if (nodeIds.length > 0) matched.push({ partition, epoch, nodeIds });
  }
  const held = partitionsOf(topology, replication.self).map(
    (partition) => [partition, topology.partitions[partition]!.epoch] as const,
  );
  return {
    epoch: topology.epoch,
    votersEpoch: topology.votersEpoch,
    partitions: [],
    held: Object.fromEntries(held),
    matched,
    opened,
    copied,
    followsSystemGroup: replication.replicaOf(SYSTEM_PARTITION)?.consensus.canVote ?? false,
    leftovers,
    ...(topology.split && {
      split: { id: topology.split.id, families, ...splitProgressOf(topology, replication) },
    }),
  };
}

function splitProgressOf(topology: Topology, replication: ReplicationDriver) {
  const twins = openParentsOf(topology).flatMap((partition) => {
    const replica = replication.replicaOf(partition);
    const progress = replica?.range.begin === topology.split!.id ? replica.twin.progress : undefined;
    return progress === undefined ? [] : { partition, ...progress };
  });
  const unswept = partitionsOf(topology, replication.self).filter((partition) => {
    const replica = replication.replicaOf(partition);
    return replica?.isAtRecordedDepth !== true || replica.range.sweep !== "done";
  });
  return { partitionCount: topology.partitionCount, twins, unswept };
}
