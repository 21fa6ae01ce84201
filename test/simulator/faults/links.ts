/** Helpers for listing directed links between simulated nodes. */
import type { SimulatedNode } from "../node.js";

/** One direction of a link. */
export type Direction = readonly [from: SimulatedNode, to: SimulatedNode];

export function both(a: SimulatedNode, b: SimulatedNode): Direction[] {
  return [
    [a, b],
    [b, a],
  ];
}

/** Returns all links between two groups of nodes, in both directions. */
export function between(ones: readonly SimulatedNode[], others: readonly SimulatedNode[]): Direction[] {
  return ones.flatMap((a) => others.filter((b) => b !== a).flatMap((b) => both(a, b)));
}
