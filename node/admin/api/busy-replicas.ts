/** How the nodes, the commands and the console rank the work of replicas. */
import type { RouteOutput } from "./routes.js";

type ClusterNode = RouteOutput<"nodes">["nodes"][number];
export type BusyReplica = NonNullable<NonNullable<ClusterNode["details"]>["busiestReplicas"]>[number];

/** Roughly what a replica spends on a request outside of steps. It is all that a small read costs. */
const UNMEASURED_SECONDS = 20e-6;
const SHOWN_MAX = 10;

/** Estimates the share of its node's time that a replica takes. It is only good for comparisons. */
export function weightOf({ stepShare, requestsPerSecond }: BusyReplica): number {
  return stepShare + requestsPerSecond * UNMEASURED_SECONDS;
}

/** Returns the busiest replicas of the cluster, each with the name of its node. */
export function busiestReplicas(nodes: readonly ClusterNode[]): (BusyReplica & { readonly node: string })[] {
  return nodes
    .flatMap(({ name, details }) => details?.busiestReplicas?.map((one) => ({ ...one, node: name })) ?? [])
    .sort((a, b) => weightOf(b) - weightOf(a))
    .slice(0, SHOWN_MAX);
}
