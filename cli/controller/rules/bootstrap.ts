/**
 * Keeps track of whether the cluster has formed. The nodes cannot tell: one with an empty volume looks the same in a new
 * cluster as in an old one, and the controller gets its access key only from a cluster that works.
 */
import type { Cluster, NoCluster, Situation } from "./state.js";

/** Returns what to record as `hasFormed`. Once true, it stays true. */
export function hasFormedNow({ set, cluster }: Situation<Cluster | NoCluster>): boolean | undefined {
  // Only members are ready.
  if (!("why" in cluster) || set.pods.some(({ phase }) => phase === "ready")) return true;
  // A new StatefulSet has one pod. Any other claim may hold the data of an earlier installation.
  const hasOtherClaims = set.claims.some(({ ordinal }) => ordinal !== set.firstOrdinal);
  return set.hasFormed ?? (hasOtherClaims ? undefined : false);
}
