/**
 * Checks the placement of replicas and voters after a plan completes, independently of the production placement code.
 */
import type { NodeId } from "../../../core/ids.js";
import { voterCountFor, type Topology } from "../../../ring/topology.js";

/** Describes the first placement problem in a settled topology, or returns undefined if there is none. */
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
  const machinesOf = (nodeIds: readonly NodeId[]): number =>
    new Set(members.filter(({ nodeId }) => nodeIds.includes(nodeId)).map(({ machine }) => machine)).size;
  const everyone = members.map(({ nodeId }) => nodeId);
  const zones = zonesOf(everyone);
  // A node that joins late has no zone yet, although its machine has. Then either zone may count.
  const hasOneZoneEach = members.every((a) =>
    members.every((b) => a.machine !== b.machine || a.zone === b.zone),
  );
  const groups = [
    { name: "the system group", nodeIds: voters, wanted: voterCountFor(members, replicationFactor) },
    ...partitions.map(({ replicas }, partition) => ({
      name: `partition ${partition}`,
      nodeIds: replicas,
      wanted: Math.min(replicationFactor, machinesOf(everyone)),
    })),
  ];
  const replicaCount = partitions[0]!.replicas.length;
  if (voters.length < replicaCount - 1)
    return `the system group has ${voters.length} voters for ${replicaCount} replicas`;
  for (const { name, nodeIds, wanted } of groups) {
    if (nodeIds.length !== wanted) return `${name} is on ${nodeIds.length} nodes instead of ${wanted}`;
    if (machinesOf(nodeIds) < wanted) return `${name} is twice on one machine`;
    if (hasOneZoneEach && zonesOf(nodeIds) < Math.min(zones, wanted))
      return `${name} uses only ${zonesOf(nodeIds)} of ${zones} zones`;
  }
  return undefined;
}
