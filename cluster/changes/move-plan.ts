/**
 * Computes which partitions a membership change would move. The operator sees the plan first, and it only runs if it is
 * committed unchanged. A plan is a pure function of the topology, so it goes stale when the topology changes.
 *
 * In a one-for-one replacement, the new node first takes the old node's place in every partition. Only the remaining
 * imbalance is fixed by moves between other nodes (R32).
 */
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import type { MembershipChange } from "./membership-change.js";
import { place } from "../../ring/placement.js";
import type { Refused } from "./refusal.js";
import { applyChanges, type MoveTarget, type TopologyChange } from "./topology-change.js";
import {
  planEpochOf,
  sameNodes,
  stayingMembers,
  type PartitionConfiguration,
  type Topology,
} from "../../ring/topology.js";

export interface PlannedMove {
  readonly partition: PartitionId;
  /** The replica being removed, which need not be alive. Absent if the replica count grows. */
  readonly from?: NodeId | undefined;
  /** The node that receives a copy. Absent if the replica count shrinks. */
  readonly to?: NodeId | undefined;
  /** Estimated bytes to copy, or 0 if nothing is copied. */
  readonly bytes: number;
}

export interface MovePlan {
  readonly kind: "plan";
  /** The topology epoch that the plan was made for. See `isPlanCurrent`. */
  readonly basedOn: Epoch;
  readonly changes: readonly MembershipChange[];
  readonly targets: readonly MoveTarget[];
  readonly moves: readonly PlannedMove[];
  readonly bytes: number;
}

/**
 * Plans the moves needed after `changes`, or a plain rebalance if `changes` is empty. `bytesOf` estimates the size of
 * one replica of a partition. Returns a refusal if any change is refused.
 */
export function planMoves(
  topology: Topology,
  changes: readonly MembershipChange[],
  bytesOf: (partition: PartitionId) => number,
): MovePlan | Refused {
  const outcome = applyChanges(topology, changes);
  if (outcome.kind === "refused") return outcome;
  const after = outcome.topology;
  const members = stayingMembers(after);
  const staying = new Set(members.map(({ nodeId }) => nodeId));
  const successorOf = successors(after);
  const placement = place({
    members,
    partitionCount: after.partitionCount,
    foundingCount: after.foundingCount,
    replicationFactor: after.replicationFactor,
    previous: after.partitions.map((partition) =>
      basis(partition, staying).map((nodeId) => successorOf.get(nodeId) ?? nodeId),
    ),
  });

  const targets: MoveTarget[] = [];
  const moves: PlannedMove[] = [];
  placement.forEach((replicas, partition) => {
    const current = after.partitions[partition]!;
    if (current.phase === "stable" && sameNodes(current.replicas, replicas)) return;
    targets.push({ partition, replicas });
    moves.push(...movesBetween(partition, current.replicas, replicas, { successorOf, bytesOf }));
  });
  const bytes = moves.reduce((sum, move) => sum + move.bytes, 0);
  return { kind: "plan", basedOn: planEpochOf(topology), changes, targets, moves, bytes };
}

/** Returns the changes that commit a plan. They must be applied together. */
export function commitChangesOf({ basedOn, changes, targets }: MovePlan): TopologyChange[] {
  return [...changes, { kind: "commitPlan", basedOn, targets }];
}

/**
 * Returns the replicas to use as the starting point for the new placement. A move in progress is treated as finished if
 * it is still heading for the partition's target and none of its new replicas is leaving.
 */
function basis(
  { replicas, next, target }: PartitionConfiguration,
  staying: ReadonlySet<NodeId>,
): readonly NodeId[] {
  const wanted = next !== undefined && target !== undefined && sameNodes(next, target);
  return wanted && next.every((nodeId) => staying.has(nodeId)) ? next : replicas;
}

/** Maps each replaced member to its final successor, following chains of replacements. */
function successors(topology: Topology): Map<NodeId, NodeId> {
  const direct = new Map(
    topology.members.flatMap(({ nodeId, replaces }) => (replaces === undefined ? [] : [[replaces, nodeId]])),
  );
  return new Map(
    [...direct.keys()].map((nodeId) => {
      let successor = direct.get(nodeId)!;
      // A valid chain has no cycle, since a member only replaces an older one. The loop is bounded in case the topology
      // is corrupt.
      for (let i = 0; i < direct.size; i++) successor = direct.get(successor) ?? successor;
      return [nodeId, successor];
    }),
  );
}

function movesBetween(
  partition: PartitionId,
  before: readonly NodeId[],
  after: readonly NodeId[],
  options: { successorOf: ReadonlyMap<NodeId, NodeId>; bytesOf: (partition: PartitionId) => number },
): PlannedMove[] {
  const { successorOf, bytesOf } = options;
  const leaving = before.filter((nodeId) => !after.includes(nodeId));
  const coming = after.filter((nodeId) => !before.includes(nodeId));
  // Pair each successor with the node it replaces.
  const inOrder = leaving.map((from) => {
    const own = coming.indexOf(successorOf.get(from) ?? "");
    return own >= 0 ? coming.splice(own, 1)[0] : undefined;
  });
  const moves = leaving.map((from, i) => ({ partition, from, to: inOrder[i] ?? coming.shift() }));
  const grown = coming.map((to) => ({ partition, to }));
  return [...moves, ...grown].map((move) => ({
    ...move,
    bytes: move.to === undefined ? 0 : bytesOf(partition),
  }));
}
