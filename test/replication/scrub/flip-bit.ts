/** Simulates silent disk corruption by flipping one bit of a stored value. */
import type { Family, Range, Row } from "../../../storage/store.js";
import { SimulatedClock } from "../../simulator/world/clock.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import type { World } from "../../simulator/world/world.js";

/** Flips a bit in the value under `key`. The node may be up or down. */
export async function flipBit(
  world: World,
  node: ReplicaNode,
  { family, key, bit }: { readonly family: Family; readonly key: Uint8Array; readonly bit: number },
): Promise<void> {
  const [row] = rowsOf(node, family, { gte: key, lt: Buffer.concat([key, Uint8Array.of(0)]) });
  const value = Uint8Array.from(row!.value);
  value[(bit >> 3) % value.length]! ^= 1 << (bit & 7);
  await replaceRow(world, node, { family, key, value });
}

/** Overwrites a row on disk, or deletes it if no value is given. */
export async function replaceRow(
  world: World,
  node: ReplicaNode,
  mutation: { readonly family: Family; readonly key: Uint8Array; readonly value?: Uint8Array },
): Promise<void> {
  const disk = node.disk.open(node.isUp ? node.clock : new SimulatedClock(world, node.skew));
  await world.within(1_000, disk.write([mutation], { sync: "always" }));
}

export function rowsOf(node: ReplicaNode, family: Family, range: Omit<Range, "limit">): Row[] {
  return node.disk.rowsNow(family, { ...range, limit: Infinity });
}
