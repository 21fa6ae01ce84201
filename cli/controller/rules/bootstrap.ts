/**
 * Keeps track of whether the cluster has formed. The nodes cannot tell: one with an empty volume looks the same in a new
 * cluster as in an old one, and the controller gets its access key only from a cluster that works.
 */
import type { Cluster, Decision, NoCluster, Situation } from "./state.js";

/** Returns what to record as `hasFormed`. Once true, it stays true. */
export function hasFormedNow({ set, cluster }: Situation<Cluster | NoCluster>): boolean | undefined {
  // A pod becomes ready only after it has joined a cluster.
  if (!("why" in cluster) || set.pods.some(({ phase }) => phase === "ready")) return true;
  // A new StatefulSet has one pod. Any other claim may hold the data of an earlier installation.
  const hasOtherClaims = set.claims.some(({ ordinal }) => ordinal !== set.firstOrdinal);
  return set.hasFormed ?? (hasOtherClaims ? undefined : false);
}

/** Whether the controller has followed the StatefulSet since its first pod, and has never seen a member. */
export function isNew(situation: Situation<Cluster | NoCluster>): boolean {
  return situation.set.hasFormed === false && hasFormedNow(situation) === false;
}

/** Scales a new cluster to the expected number of pods. It cannot form with more or fewer. */
export function resizeNew({ set, policy }: Situation<Cluster | NoCluster>): Decision | undefined {
  const replicas = Math.min(policy.expect, policy.pods);
  if (replicas === set.replicas) return undefined;
  return { kind: "setReplicas", replicas, reason: "this many pods form the cluster" };
}

/**
 * Returns the claims that a new cluster does not need. The controller starts no pods for them, and deletes them only
 * once a healthy cluster shows that they hold no member.
 */
export function surplusClaims({ set, policy }: Situation<Cluster | NoCluster>): string[] {
  return set.claims
    .filter(({ ordinal }) => ordinal >= set.firstOrdinal + policy.expect)
    .map(({ uid }) => uid);
}
