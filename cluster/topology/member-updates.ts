/** Detects members that were restarted with a name or zone that differs from the topology. */
import type { NodeId } from "../../core/ids.js";
import { memberOf, stayingMembers, type Topology } from "../../ring/topology.js";
import type { MemberUpdate } from "../changes/membership-change.js";

/** Returns a node's current name and zone, or undefined if it is not known to be running. */
export type RunningAs = (nodeId: NodeId) => Omit<MemberUpdate, "nodeId"> | undefined;

export function pendingUpdates(topology: Topology, runningAs: RunningAs): MemberUpdate[] {
  return stayingMembers(topology).flatMap((member) => {
    const { name, zone } = runningAs(member.nodeId) ?? member;
    return name === member.name && zone === member.zone ? [] : [{ nodeId: member.nodeId, name, zone }];
  });
}

/** Returns a line for a plan summary, such as "node-1: zone a -> b". */
export function describeUpdate(topology: Topology, update: MemberUpdate): string {
  const { name, differences } = compare(topology, update);
  return `${name}: ${differences.map(({ field, from, to }) => `${field} ${from} -> ${to}`).join(", ")}`;
}

export function updateWarning(topology: Topology, update: MemberUpdate): string {
  const { name, differences } = compare(topology, update);
  const running = differences.map(({ field, to }) => `${field} "${to}"`).join(" and ");
  const stored = differences.map(({ from }) => `"${from}"`).join(" and ");
  return `${name} runs with ${running}, but the cluster still uses ${stored}. Run "covey update-members".`;
}

function compare(topology: Topology, update: MemberUpdate) {
  const member = memberOf(topology, update.nodeId)!;
  const differences = (["name", "zone"] as const)
    .map((field) => ({ field, from: member[field], to: update[field] }))
    .filter(({ from, to }) => from !== to);
  return { name: member.name, differences };
}
