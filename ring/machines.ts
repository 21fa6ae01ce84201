/**
 * Nodes on one machine fail together, so no two of them hold replicas of the same partition or both vote in the system
 * group (S17).
 */
import type { NodeId } from "../core/ids.js";
import { groupBy } from "../core/lists.js";

interface OnMachine {
  readonly machine: string;
}

/** Returns the nodes of each machine. Machines and nodes keep the order of `nodes`. */
export function byMachine<Node extends OnMachine>(nodes: readonly Node[]): Node[][] {
  return [...groupBy(nodes, ({ machine }) => machine).values()];
}

export function machineCountOf(nodes: readonly OnMachine[]): number {
  return new Set(nodes.map(({ machine }) => machine)).size;
}

/** Returns how many replicas each partition gets on these nodes: the replication factor, or one per machine if that is less. */
export function replicaCountOn(nodes: readonly OnMachine[], replicationFactor: number): number {
  return Math.min(replicationFactor, machineCountOf(nodes));
}

/** Returns a function that tells whether two of the given nodes are on one machine. It knows only the `members`. */
export function sharingOf(
  members: readonly (OnMachine & { readonly nodeId: NodeId })[],
): (nodeIds: readonly NodeId[]) => boolean {
  const machineOf = new Map(members.map(({ nodeId, machine }) => [nodeId, machine]));
  return (nodeIds) => new Set(nodeIds.map((nodeId) => machineOf.get(nodeId))).size < nodeIds.length;
}
