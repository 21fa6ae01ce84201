/**
 * All possible topology changes. A change is a plain value that can be displayed, logged and sent. Applying it to a
 * topology returns either the next topology or a refusal with a code. Applying the same change twice is refused.
 *
 * This file only checks rules that can be decided from the topology alone. Rules that depend on what nodes have
 * persisted (R30: step k+1 only after step k is on disk) are in `move-schedule.ts` and `voters.ts`.
 *
 * Source: Cassandra CEP-21, `tcm/Transformation.java` (metadata changes as values in a log).
 */
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import { balancingAfter, changeByLoad, keepingLeader, type LoadChange } from "./load-change.js";
import { changeMembership, type MembershipChange } from "./membership-change.js";
import { changePartition, type PartitionChange } from "./partition-change.js";
import { changeByRecovery, type RecoveryChange } from "./recovery-change.js";
import { refused, type Refused } from "./refusal.js";
import { continues } from "./topology-judge.js";
import { FailedAssertion } from "../../replication/consensus/assertion.js";
import { sharingOf } from "../../ring/machines.js";
import {
  isPlanCurrent,
  replicaCountOf,
  sameNodes,
  stayingMembers,
  type PartitionConfiguration,
  type Topology,
  type TopologyMember,
  openParentsOf,
} from "../../ring/topology.js";
import { canceled, changeBySplit, type SplitChange } from "./split-change.js";

export interface MoveTarget {
  readonly partition: PartitionId;
  /** The nodes that should hold the partition, in order of preference. */
  readonly replicas: readonly NodeId[];
}

export type PlanChange =
  /**
   * Sets the partitions' targets, replacing all earlier ones. `basedOn` is the topology epoch that the plan was made
   * for.
   */
  | { readonly kind: "commitPlan"; readonly basedOn: Epoch; readonly targets: readonly MoveTarget[] }
  /** Clears all targets. Moves in progress are canceled, and completed moves are kept. */
  | { readonly kind: "cancelPlan" };

/** Raises the cluster version. Every member must have stored it as its minimum first (S29). */
interface VersionChange {
  readonly kind: "raiseVersion";
  readonly version: number;
}

export type TopologyChange =
  | MembershipChange
  | PlanChange
  | PartitionChange
  | RecoveryChange
  | VersionChange
  | SplitChange
  | LoadChange;

export type ChangeOutcome = { readonly kind: "changed"; readonly topology: Topology } | Refused;

/**
 * Applies the changes in order and increments the epoch once, although an unsafe recovery may advance it further. If
 * any change is refused, none is applied.
 */
export function applyChanges(topology: Topology, changes: readonly TopologyChange[]): ChangeOutcome {
  let next = topology;
  for (const change of changes) {
    const result = transform(next, change);
    if ("kind" in result) return result;
    next = result;
  }
  const balancing = balancingAfter(topology, changes, next);
  next = { ...next, epoch: next.epoch + 1, ...(balancing !== undefined && { balancing }) };
  assertSuccessor(topology, next);
  return { kind: "changed", topology: next };
}

/** Nodes rely on this when they skip topologies, and when they compare only epochs. */
function assertSuccessor(before: Topology, after: Topology): void {
  if (!continues(before, after) || after.clusterVersion < before.clusterVersion)
    throw new FailedAssertion("R29", `topology ${after.epoch} does not continue ${before.epoch}`);
  if (
    after.voters.length === 0 ||
    after.votersEpoch < before.votersEpoch + Number(!sameNodes(before.voters, after.voters))
  )
    throw new FailedAssertion(
      "R29",
      `topology ${after.epoch} has no voters, or new ones without a new epoch`,
    );
  before.partitions.forEach((old, partition) => {
    const now = after.partitions[partition]!;
    if (now === old || now.epoch > old.epoch) return;
    const isSame =
      now.phase === old.phase &&
      sameNodes(now.replicas, old.replicas) &&
      sameNodes(now.next ?? [], old.next ?? []);
    if (now.epoch < old.epoch || !isSame)
      throw new FailedAssertion(
        "R31",
        `the configuration changes without an epoch above ${old.epoch}`,
        partition,
      );
  });
}

function transform(topology: Topology, change: TopologyChange): Topology | Refused {
  switch (change.kind) {
    case "addLearners":
    case "enterJoint":
    case "finishMove":
    case "cancelMove":
    case "reorder": {
      if (openParentsOf(topology).includes(change.partition))
        return refused("wrongState", `partition ${change.partition} is splitting`);
      const result = changePartition(topology, change);
      if ("kind" in result) return result;
      const kept = keepingLeader(topology.partitions[change.partition]!, result);
      return { ...topology, partitions: topology.partitions.with(change.partition, kept) };
    }
    case "followLoad":
    case "abandonCopy":
    case "pauseBalancing":
      return changeByLoad(topology, change);
    case "recoverPartition":
    case "restartPositions":
    case "recoverVoters":
    case "beginLineage":
      return changeByRecovery(canceled(topology), change);
    case "startSplit":
    case "openSplits":
    case "recordCutover":
    case "cancelSplit":
    case "endSplit":
      return changeBySplit(topology, change);
    case "addVoter":
    case "removeVoter":
      return changeMembership(topology, change);
    case "raiseVersion":
      if (change.version > topology.clusterVersion) return { ...topology, clusterVersion: change.version };
      return refused("wrongState", `the cluster is already at version ${topology.clusterVersion}`);
    case "commitPlan":
      return commitPlan(canceled(topology), change.basedOn, change.targets);
    case "cancelPlan":
      return {
        ...topology,
        partitions: topology.partitions.map((partition) => withTarget(partition, undefined)),
      };
    default:
      // Splits and moves take turns, and whatever changes the members or their data comes first (L17).
      return changeMembership(canceled(topology), change);
  }
}

function commitPlan(topology: Topology, basedOn: Epoch, targets: readonly MoveTarget[]): Topology | Refused {
  if (!isPlanCurrent(topology, basedOn)) {
    return refused(
      "stale",
      `the plan is based on epoch ${basedOn}, but the topology is at epoch ${topology.epoch}: plan again`,
    );
  }
  const staying = new Set(stayingMembers(topology).map(({ nodeId }) => nodeId));
  const replicaCount = replicaCountOf(topology);
  const sharesMachine = sharingOf(topology.members);
  const wanted = new Map<PartitionId, readonly NodeId[]>();
  for (const { partition, replicas } of targets) {
    if (topology.partitions[partition] === undefined) {
      return refused("unknownPartition", `partition ${partition} does not exist`);
    }
    const sound =
      replicas.length === replicaCount &&
      !sharesMachine(replicas) &&
      replicas.every((nodeId) => staying.has(nodeId));
    if (!sound || wanted.has(partition)) {
      return refused("invalidReplicas", `partition ${partition} cannot move to ${replicas.join(", ")}`);
    }
    wanted.set(partition, replicas);
  }
  const partitions = topology.partitions.map((partition, id) => withTarget(partition, wanted.get(id)));
  // A joining member that gets no partitions becomes active now. The others become active when their partitions arrive.
  const used = new Set(partitions.flatMap(({ replicas, target }) => target ?? replicas));
  const members = topology.members.map((member): TopologyMember =>
    member.state === "joining" && !used.has(member.nodeId) ? { ...member, state: "active" } : member,
  );
  return { ...topology, members, partitions };
}

function withTarget(
  { target: _former, ...partition }: PartitionConfiguration,
  target: readonly NodeId[] | undefined,
): PartitionConfiguration {
  const reached =
    partition.phase === "stable" && target !== undefined && sameNodes(target, partition.replicas);
  return target === undefined || reached ? partition : { ...partition, target };
}
