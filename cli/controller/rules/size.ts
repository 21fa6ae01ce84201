/**
 * Changes the number of pods. Kubernetes always stops the pod with the highest ordinal, so that pod is decommissioned,
 * then removed, and then its claim is deleted. A decommission is never canceled, because some nodes of the pod may have
 * left already. If the pod is wanted again, it starts over with a new volume.
 */
import type { Wanted } from "./autoscaling.js";
import {
  at,
  isBeingDecommissioned,
  lastOrdinal,
  percent,
  troubleOf,
  wait,
  type Cluster,
  type Decision,
  type NoCluster,
  type Situation,
} from "./state.js";

/** No pod is removed if its data would fill another disk beyond this. */
const DISK_MAX = 0.9;

/**
 * Starts the pods that may have data. While the cluster cannot say which these are, their claims do. That covers a
 * StatefulSet that was created again or scaled down by hand, so that the cluster has no majority.
 */
export function restoreScaledAway(situation: Situation<Cluster | NoCluster>): Decision | undefined {
  const { set, cluster, policy, notes } = situation;
  const claims = set.claims.filter(({ isBound, isDeleting }) => isBound && !isDeleting);
  // A retiring pod has usually left, so it is no reason to scale up. But it starts with the others, in case it has not.
  const isShort = claims.some(
    ({ uid, ordinal }) => ordinal > lastOrdinal(set) && !notes.retiring.includes(uid),
  );
  const needed =
    "why" in cluster ? (isShort ? claims : []) : cluster.members.filter(({ isFenced }) => !isFenced);
  const highest = Math.max(-1, ...needed.map(({ ordinal }) => ordinal));
  const replicas = highest - set.firstOrdinal + 1;
  if ("why" in cluster && Math.max(replicas, set.replicas) < policy.expect && policy.expect <= policy.pods)
    return { kind: "setReplicas", replicas: policy.expect, reason: "this many pods form the cluster" };
  if (replicas <= set.replicas) return undefined;
  return { kind: "setReplicas", replicas, reason: `${set.name}-${highest} has not been decommissioned` };
}

export function resize(situation: Situation, { pods, reason }: Wanted): Decision | undefined {
  const { set, cluster } = situation;
  if (pods === set.replicas) return undefined;
  // A node that joins would cancel the split (L17).
  if (pods > set.replicas && cluster.isSplitting)
    return wait("no pod can be added yet: partitions are splitting");
  if (pods > set.replicas)
    return cluster.withoutMajority > 0 ? undefined : { kind: "setReplicas", replicas: pods, reason };
  const last = lastOrdinal(set);
  const name = `${set.name}-${last}`;
  const own = cluster.members.filter(({ ordinal }) => ordinal === last);
  if (own.some(({ state }) => state === "leaving")) return wait(`${name} is handing over its data`);
  const obstacle = troubleOf(cluster, last) ?? (own.length === 0 ? undefined : whyNotDecommission(situation));
  if (obstacle !== undefined) return wait(`${name} cannot be removed yet: ${obstacle}`);
  if (own.length > 0) return { kind: "decommission", member: own[0]!, reason };
  // Only members are ready. So the pod has just left or joined, or the nodes that responded are of another cluster.
  if (at(set.pods, last)?.phase === "ready") return wait(`${name} is not a member, but is still ready`);
  // All members have responded, so the topology is current and the pod has no data.
  return { kind: "setReplicas", replicas: set.replicas - 1, reason: `${name} has no data` };
}

function whyNotDecommission({ set, cluster, policy }: Situation): string | undefined {
  const { members, replicationFactor, isMoving, disk } = cluster;
  // Moves to a pod that is down never finish. Its decommission replaces them with others.
  const isDown = at(members, lastOrdinal(set))?.isDead === true;
  if ((isMoving && !isDown) || members.some(({ state }) => state === "leaving"))
    return "partitions are moving";
  if (cluster.isSplitting && !isDown) return "partitions are splitting";
  if (members.length <= replicationFactor) return `the replication factor is ${replicationFactor}`;
  const diskAfter = (disk * members.length) / (members.length - 1);
  if (policy.disk < 1 && diskAfter > DISK_MAX)
    return `a disk would be ${percent(diskAfter)} full (covey/target-disk: "100" turns this check off)`;
  return undefined;
}

/**
 * Deletes the claims of decommissioned pods. A later pod could not use them if their machine is gone, or if a node was
 * down when it left and so never learned that it may start over.
 */
export function discardRetired({ set, cluster, notes }: Situation, { pods }: Wanted): Decision | undefined {
  if (troubleOf(cluster) !== undefined) return undefined;
  for (const claim of set.claims) {
    if (at(cluster.members, claim.ordinal) !== undefined) continue;
    // Scale down before deleting the claim, or the StatefulSet would create a new one.
    if (claim.ordinal === lastOrdinal(set) && pods < set.replicas) continue;
    const pod = at(set.pods, claim.ordinal);
    if (claim.isDeleting && pod !== undefined && pod.phase !== "terminating")
      return { kind: "deletePod", pod, reason: "it starts over with a new volume" };
    const isWanted = claim.ordinal < set.firstOrdinal + Math.max(pods, set.replicas);
    if (!claim.isDeleting && notes.retiring.includes(claim.uid) && (isWanted || pod === undefined))
      return { kind: "deleteClaim", claim, reason: "its nodes were decommissioned" };
  }
  return undefined;
}

/** Includes decommissions that an operator started. A claim is dropped from the list if its pod joins again. */
export function retiringAfter({ set, cluster, notes }: Situation, decision: Decision): string[] {
  const retiring = set.claims.filter(({ uid, ordinal }) => {
    // A pod without partitions will have left by the next poll.
    if (decision.kind === "decommission" && decision.member.ordinal === ordinal) return true;
    if (at(cluster.members, ordinal) !== undefined) return isBeingDecommissioned(cluster, ordinal);
    return notes.retiring.includes(uid);
  });
  return retiring.map(({ uid }) => uid);
}
