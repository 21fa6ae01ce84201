/** Where replicas and voters must be once a plan is complete. Written without the product's placement code. */
import type { NodeId } from "../../../core/ids.js";
import { voterCountFor, type Topology } from "../../../ring/topology.js";

/** What is wrong with a topology at rest, if anything. */
export function misplacement({
  members,
  partitions,
  voters,
  replicationFactor,
}: Topology): string | undefined {
  const joining = members.find(({ state }) => state !== "active");
  if (joining !== undefined) return `${joining.nodeId} is still ${joining.state}`;
  const zonesOf = (nodeIds: readonly NodeId[]): number =>
    new Set(members.filter(({ nodeId }) => nodeIds.includes(nodeId)).map(({ zone }) => zone)).size;
  const zones = zonesOf(members.map(({ nodeId }) => nodeId));
  const groups = [
    { name: "the system group", nodeIds: voters, wanted: voterCountFor(members.length) },
    ...partitions.map(({ replicas }, partition) => ({
      name: `partition ${partition}`,
      nodeIds: replicas,
      wanted: Math.min(replicationFactor, members.length),
    })),
  ];
  for (const { name, nodeIds, wanted } of groups) {
    if (nodeIds.length !== wanted) return `${name} is on ${nodeIds.length} nodes instead of ${wanted}`;
    if (zonesOf(nodeIds) < Math.min(zones, wanted))
      return `${name} uses only ${zonesOf(nodeIds)} of ${zones} zones`;
  }
  return undefined;
}
