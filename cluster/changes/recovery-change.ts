/**
 * Changes used by unsafe recovery (R33). They remove permanently lost nodes from a group without the consent of
 * its majority. `unsafe-recovery.ts` plans them and explains why they lose no more data than necessary.
 * An accepted loss (R42) uses two of them too.
 */
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import { refused, type Refused } from "./refusal.js";
import { memberOf, type PartitionConfiguration, type Topology } from "../../ring/topology.js";

export type RecoveryChange =
  /**
   * Makes `survivor` the partition's only voter. `learners` are the intended replicas, possibly including the survivor,
   * and become voters once they have caught up. A survivor without a copy starts empty.
   */
  | {
      readonly kind: "recoverPartition";
      readonly partition: PartitionId;
      readonly epoch: Epoch;
      readonly survivor: NodeId;
      readonly learners: readonly NodeId[];
    }
  /** Starts a new recovery epoch in a partition that may have lost entries, so that no position is used twice (R42). */
  | { readonly kind: "restartPositions"; readonly partition: PartitionId }
  /** Makes `nodeId` the system group's only voter. Others are added back one at a time (R29). */
  | { readonly kind: "recoverVoters"; readonly nodeId: NodeId }
  /**
   * Starts a new lineage: a history of topologies that diverges from the one the lost nodes may have. The epoch jumps
   * to at least `epochMin`, which is higher than any epoch the survivors can have from the old history.
   */
  | {
      readonly kind: "beginLineage";
      readonly id: string;
      readonly epochMin: Epoch;
      readonly lost: readonly NodeId[];
    };

/** Applies the change and returns the new topology. Only `beginLineage` modifies its epoch. */
export function changeByRecovery(topology: Topology, change: RecoveryChange): Topology | Refused {
  switch (change.kind) {
    case "recoverPartition": {
      const partition = recoverPartition(topology, change);
      if ("kind" in partition) return partition;
      return { ...topology, partitions: topology.partitions.with(change.partition, partition) };
    }
    case "restartPositions": {
      const before = topology.partitions[change.partition]!;
      const partition = { ...before, epoch: before.epoch + 1, recoveredAt: before.epoch + 1 };
      return { ...topology, partitions: topology.partitions.with(change.partition, partition) };
    }
    case "recoverVoters":
      if (memberOf(topology, change.nodeId) === undefined)
        return refused("unknownMember", `${change.nodeId} is not a member`);
      return { ...topology, voters: [change.nodeId], votersEpoch: topology.votersEpoch + 1 };
    case "beginLineage": {
      const { id, epochMin, lost } = change;
      const epoch = Math.max(topology.epoch + 1, epochMin);
      // A survivor may yet adopt a skipped topology. Each of those raises a configuration's epoch by at most one, so pass them all (R31).
      const raise = 2 * (epoch - topology.epoch - 1);
      return {
        ...topology,
        // `applyChanges` increments the epoch after the last change.
        epoch: epoch - 1,
        votersEpoch: topology.votersEpoch + raise,
        partitions: topology.partitions.map((one) => ({ ...one, epoch: one.epoch + raise })),
        lineage: { id, epoch, lost },
      };
    }
  }
}

function recoverPartition(
  topology: Topology,
  change: Extract<RecoveryChange, { kind: "recoverPartition" }>,
): PartitionConfiguration | Refused {
  const { partition: id, epoch, survivor, learners } = change;
  const partition = topology.partitions[id];
  if (partition === undefined) return refused("unknownPartition", `partition ${id} does not exist`);
  if (partition.epoch !== epoch)
    return refused("stale", `partition ${id} is at epoch ${partition.epoch}, not ${epoch}`);
  if ([survivor, ...learners].some((nodeId) => memberOf(topology, nodeId) === undefined))
    return refused("unknownMember", `partition ${id} cannot move to a node that is not a member`);
  const recoveredAt = epoch + 1;
  if (learners.length === 0)
    return { epoch: recoveredAt, replicas: [survivor], phase: "stable", recoveredAt };
  const next = learners.includes(survivor) ? learners : [survivor, ...learners];
  return {
    epoch: recoveredAt,
    replicas: [survivor],
    phase: "learners",
    next,
    target: next,
    recoveredAt,
  };
}
