/**
 * Topology changes that run while faults hit the other members. A node joins, a second node replaces it, and the second
 * node is then decommissioned.
 */
import { carryOut, untilAtRest } from "../../end-to-end/support/topology-admin.js";
import type { Cluster } from "../cluster/cluster.js";
import { assertFaultEffective } from "./nemesis.js";

/** Timeout for a topology change. It is long because concurrent faults slow the change down. */
export const CHANGE_MS = 15 * 60_000;

export interface TopologyChange {
  readonly name: string;
  /**
   * Makes the change, and resolves to a description once all moves have finished. `members` are the permanent nodes.
   */
  readonly carryOut: (
    cluster: Cluster,
    members: readonly string[],
    spares: readonly string[],
  ) => Promise<string>;
}

/** Run these in order and repeat. The last one restores the original membership. */
export const TOPOLOGY_CHANGES: readonly TopologyChange[] = [
  {
    name: "join",
    carryOut: async (cluster, members, [newcomer]) => {
      await cluster.restart(newcomer!);
      await carryOut(cluster.admin(newcomer!), { change: "rebalance" });
      await settle(cluster, [...members, newcomer!]);
      return `${newcomer} got its share`;
    },
  },
  {
    name: "replace",
    carryOut: async (cluster, members, [old, successor]) => {
      await cluster.restart(successor!);
      await carryOut(cluster.admin(successor!), { change: "replace", node: old, successor });
      await leave(cluster, old!);
      await settle(cluster, [...members, successor!]);
      return `${successor} took the place of ${old}`;
    },
  },
  {
    name: "decommission",
    carryOut: async (cluster, members, [, leaver]) => {
      await carryOut(cluster.admin(members[0]!), { change: "decommission", node: leaver });
      await leave(cluster, leaver!);
      await settle(cluster, members);
      return `${leaver} handed over its data`;
    },
  },
];

function settle(cluster: Cluster, members: readonly string[]): Promise<void> {
  return untilAtRest(
    members.map((name) => cluster.admin(name)),
    members,
    CHANGE_MS,
  );
}

/** Waits for the node to exit and wipes it, so that it can join again as a new node. */
async function leave(cluster: Cluster, name: string): Promise<void> {
  const host = cluster.host(name);
  const how = await host.endedWithin(CHANGE_MS);
  assertFaultEffective(`${name} left with ${how}`, how === "exit code 0");
  host.wipe();
}
