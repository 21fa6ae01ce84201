/**
 * Changes of the topology that go on while faults strike the other members: a node joins, another takes its place, and that
 * one hands everything over and leaves.
 */
import { carryOut, untilAtRest } from "../../end-to-end/support/topology-admin.js";
import type { Cluster } from "../cluster/cluster.js";
import { requireForce } from "./nemesis.js";

/** Faults that strike meanwhile hold it up. */
const PATIENCE_MS = 15 * 60_000;

export interface TopologyChange {
  readonly name: string;
  /** Resolves, when nothing is left to move, to what was done. `members` are those that stay. */
  readonly carryOut: (
    cluster: Cluster,
    members: readonly string[],
    spares: readonly string[],
  ) => Promise<string>;
}

/** To be made in this order, over and over: after the last one the cluster is as before the first. */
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
    PATIENCE_MS,
  );
}

/** It may join again, as a new node. */
async function leave(cluster: Cluster, name: string): Promise<void> {
  const host = cluster.host(name);
  const how = await host.endedWithin(PATIENCE_MS);
  requireForce(`${name} left with ${how}`, how === "exit code 0");
  host.wipe();
}
