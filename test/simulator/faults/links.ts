/** Helpers for listing directed links between simulated nodes. */
import type { SimulatedProcess } from "../process.js";

/** One direction of a link. */
export type Direction = readonly [from: SimulatedProcess, to: SimulatedProcess];

export function both(a: SimulatedProcess, b: SimulatedProcess): Direction[] {
  return [
    [a, b],
    [b, a],
  ];
}

/** Returns all links between two groups of nodes, in both directions. */
export function between(ones: readonly SimulatedProcess[], others: readonly SimulatedProcess[]): Direction[] {
  return ones.flatMap((a) => others.filter((b) => b !== a).flatMap((b) => both(a, b)));
}
