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
export interface LocalState {
  /** Whether its store has lost writes, and so perhaps topologies (R16, R42). */
  readonly mayBeOutdated: boolean;
  /** True for the node itself, too. */
  readonly isReachable: (nodeId: NodeId) => boolean;
}

/**
 * - `fetch`: the node should ask a member for it.
 * - `diverged`: it has a higher epoch, but the node's own history has priority. The node ignores it, and tells the sender.
 * - `superseded`: the node has gone on in a history that the cluster has given up. It cannot catch up, and must be replaced.
 */
export type Verdict = "adopt" | "fetch" | "ignore" | "diverged" | "superseded";

/** `sender` is undefined for a topology from the node's own copy of the system group, or from a recovery that it takes part in. */
export function judgeTopology(
  own: Topology,
  offered: Topology,
  sender: NodeId | undefined,
  { mayBeOutdated, isReachable }: LocalState,
): Verdict {
  if (offered.clusterId !== own.clusterId) return "ignore";
  const isFromMember = sender === undefined || memberOf(own, sender) !== undefined;
  if (isFromMember && supersedes(offered, own)) return "superseded";
  if (offered.epoch <= own.epoch) return "ignore";
  if (!continues(own, offered)) return "diverged";
  // Any other sender may belong to a copy of this cluster. Believe it only if the members cannot be expected to know better.
  const isCutOff = (): boolean => !isQuorum(systemConfigurationOf(own), isReachable);
  return isFromMember || mayBeOutdated || isCutOff() ? "adopt" : "fetch";
}

/**
 * Returns the topology that the next change must build on, given the one that the system group has recorded by now. That is the node's
 * own if the group lacks it: a recovery bypasses the group, and an accepted loss can take it back. A lost node that was still running may
 * even have put another history into the log. Only the leader overrules that, so that two nodes cannot keep overruling each other.
 */
export function baseOfChange(own: Topology, recorded: Topology, isLeader: boolean): Topology | undefined {
  if (continues(own, recorded)) return recorded;
  return continues(recorded, own) || (isLeader && !supersedes(recorded, own)) ? own : undefined;
}

/** Whether `later` is `earlier`, or can follow it. */
export function continues(earlier: Topology, later: Topology): boolean {
  const isInOrder =
    earlier.lineage?.id === later.lineage?.id
      ? earlier.epoch <= later.epoch
      : earlier.epoch < lastRecoveryOf(later);
  return isInOrder && keepsFences(earlier, later);
}

/** Whether `other` has a later lineage, which began too early to continue `own`. */
function supersedes(other: Topology, own: Topology): boolean {
  const begin = lastRecoveryOf(other);
  return lastRecoveryOf(own) < begin && begin <= own.epoch && keepsFences(own, other);
}

function keepsFences(earlier: Topology, later: Topology): boolean {
  const fenced = new Set(later.fenced);
  return earlier.fenced.every((storeId) => fenced.has(storeId));
}
