/**
 * The steps of a partition move (R30): stable → learners → joint → stable. A move can be canceled from either
 * intermediate phase. Each step carries the partition epoch it was based on, so it is applied only once even if two
 * nodes request it.
 *
 * Canceling a joint configuration is as safe as finishing it. Every entry committed in the joint phase is stored on a
 * majority of the old replicas, which were also the voters before that phase.
 */
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import { refused, type Refused } from "./refusal.js";
import { sameNodes, type PartitionConfiguration, type Topology } from "../../ring/topology.js";

interface Step {
  readonly partition: PartitionId;
  /** The partition's epoch before the step. */
  readonly epoch: Epoch;
}

export type PartitionChange =
  /** Starts the move to the partition's target by adding the new nodes as learners. */
  | ({ readonly kind: "addLearners" } & Step)
  /** From this step on, a quorum needs a majority of both the old and the new replicas. */
  | ({ readonly kind: "enterJoint" } & Step)
  /** Switches to the new replicas only. */
  | ({ readonly kind: "finishMove" } & Step)
  /** Reverts to the old replicas. Also clears the partition's target, unless it has changed since the move began. */
  | ({ readonly kind: "cancelMove" } & Step)
  /** Puts the same replicas in the target's order. This changes the preferred leader without moving data. */
  | ({ readonly kind: "reorder" } & Step);

/** Applies one step and returns the partition's next configuration. */
export function changePartition(
  topology: Topology,
  change: PartitionChange,
): PartitionConfiguration | Refused {
  const { partition: id, epoch } = change;
  const partition = topology.partitions[id];
  if (partition === undefined) return refused("unknownPartition", `partition ${id} does not exist`);
  if (partition.epoch !== epoch) {
    return refused("stale", `partition ${id} is at epoch ${partition.epoch}, not ${epoch}`);
  }
  const wrong = (): Refused =>
    refused(
      "wrongState",
      `partition ${id} is in phase ${partition.phase}, which does not allow ${change.kind}`,
    );

  const { replicas, next, target, phase, recoveredAt } = partition;
  switch (change.kind) {
    case "addLearners":
      if (phase !== "stable" || target === undefined || sameSet(target, replicas)) return wrong();
      return {
        epoch: epoch + 1,
        replicas,
        phase: "learners",
        next: target,
        target,
        ...(recoveredAt !== undefined && { recoveredAt }),
      };
    case "enterJoint":
      if (phase !== "learners" || next === undefined) return wrong();
      return { ...partition, epoch: epoch + 1, phase: "joint" };
    case "finishMove":
      if (phase !== "joint" || next === undefined) return wrong();
      return stable(partition, next, target);
    case "cancelMove":
      if (phase === "stable" || next === undefined) return wrong();
      return stable(
        partition,
        replicas,
        target !== undefined && sameNodes(target, next) ? undefined : target,
      );
    case "reorder":
      if (phase !== "stable" || target === undefined || !sameSet(target, replicas)) return wrong();
      return stable(partition, target, undefined);
  }
}

/** Returns a stable configuration with the next epoch. The target is cleared if it has been reached. */
function stable(
  { epoch, recoveredAt }: PartitionConfiguration,
  replicas: readonly NodeId[],
  target: readonly NodeId[] | undefined,
): PartitionConfiguration {
  const reached = target === undefined || sameNodes(target, replicas);
  return {
    epoch: epoch + 1,
    replicas,
    phase: "stable",
    ...(reached ? {} : { target }),
    ...(recoveredAt !== undefined && { recoveredAt }),
  };
}

/** Whether two replica lists contain the same nodes, ignoring order. */
export function sameSet(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((nodeId) => b.includes(nodeId));
}
