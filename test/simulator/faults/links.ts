/** Helpers for listing directed links between simulated nodes. */
import type { ReplicaNode } from "../log/replica-node.js";

/** One direction of a link. */
export type Direction = readonly [from: ReplicaNode, to: ReplicaNode];

export function both(a: ReplicaNode, b: ReplicaNode): Direction[] {
  return [
    [a, b],
    [b, a],
  ];
}

/** Returns all links between two groups of nodes, in both directions. */
export function between(ones: readonly ReplicaNode[], others: readonly ReplicaNode[]): Direction[] {
  return ones.flatMap((a) => others.filter((b) => b !== a).flatMap((b) => both(a, b)));
}
