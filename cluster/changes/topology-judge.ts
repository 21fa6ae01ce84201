/**
 * Decides which topology a node believes (R29, R33). Normally the system group's log puts all topologies in one order, and the higher
 * epoch wins. But an unsafe recovery or an accepted loss begins a new lineage, while nodes that missed it may go on in the old one.
 * Such histories are never merged: a node stays in its own, and the operator replaces the nodes of the other.
 *
 * `test/explorer/topologies.ts` checks these functions over all small histories.
 */
import type { NodeId } from "../../core/ids.js";
import { isQuorum, systemConfigurationOf } from "../../ring/configuration.js";
import { lastRecoveryOf, memberOf, type Topology } from "../../ring/topology.js";

/** What a node knows about itself. */
export interface Standing {
  /** Whether its store has lost writes, and so perhaps topologies (R16, R42). */
  readonly mayBeOutdated: boolean;
  /** True for the node itself, too. */
  readonly isReachable: (nodeId: NodeId) => boolean;
}

/**
 * `fetch` means that the node should ask a member for it. `diverged` means that it is newer, but does not continue the node's own.
 * The node then ignores it, and tells the operator.
 */
export type Verdict = "adopt" | "fetch" | "ignore" | "diverged";

/** Whether `later` is `earlier`, or can follow it. */
export function continues(earlier: Topology, later: Topology): boolean {
  const isInOrder =
    earlier.lineage?.id === later.lineage?.id
      ? earlier.epoch <= later.epoch
      : earlier.epoch < lastRecoveryOf(later);
  const fenced = new Set(later.fenced);
  return isInOrder && earlier.fenced.every((storeId) => fenced.has(storeId));
}

/** `sender` is undefined for a topology from the node's own copy of the system group, or from a recovery that it takes part in. */
export function judgeTopology(
  own: Topology,
  offered: Topology,
  sender: NodeId | undefined,
  { mayBeOutdated, isReachable }: Standing,
): Verdict {
  if (offered.clusterId !== own.clusterId || offered.epoch <= own.epoch) return "ignore";
  if (!continues(own, offered)) return "diverged";
  if (sender === undefined || memberOf(own, sender) !== undefined) return "adopt";
  // The sender may belong to a copy of this cluster. Believe it only if the members cannot be expected to know better.
  const isCutOff = !isQuorum(systemConfigurationOf(own), isReachable);
  return mayBeOutdated || isCutOff ? "adopt" : "fetch";
}

/**
 * Returns the topology that the next change must build on, given the one that the system group has recorded by now. That is the node's
 * own if the group lacks it: a recovery bypasses the group, and an accepted loss can take it back. A lost node that was still running may
 * even have put another history into the log. Only the leader overrules that, so that two nodes cannot keep overruling each other.
 */
export function baseOfChange(own: Topology, recorded: Topology, isLeader: boolean): Topology | undefined {
  if (continues(own, recorded)) return recorded;
  return continues(recorded, own) || isLeader ? own : undefined;
}
