/** Finds keys that put all their load on one node. */
import { PartitionMap } from "../../core/partition-map.js";
import { tokenOf } from "../../core/token.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";

/** Returns string keys of different partitions that have the same first replica. The cluster must never have split. */
export function keysLedByOneNode({ partitions }: RouteOutput<"topology">, count: number): string[] {
  const map = PartitionMap.of(partitions.length);
  const led = [...partitions.keys()].filter(
    (id) => partitions[id]!.replicas[0] === partitions[0]!.replicas[0],
  );
  if (led.length < count) throw new Error(`the node leads only ${led.length} partitions`);
  return led.slice(0, count).map((partition) => {
    for (let i = 0; ; i++) if (map.of(tokenOf(Buffer.from(`key-${i}`))) === partition) return `key-${i}`;
  });
}
