/**
 * Picks the next voter to add to or remove from the system group. Voters change one at a time (R29), so any majority
 * before a change overlaps any majority after it. The next change waits until a majority has persisted this one and the
 * leader has committed an entry under its own ballot. Without the second condition, changes by two different leaders
 * could produce disjoint majorities.
 *
 * Voters are on different machines (S17). A vote that moves within a machine is added before the old one is removed, so
 * that machine has two votes between the two changes. The other order would make the group depend on both other machines.
 * A voter that is lost for good is removed first. Otherwise it would count toward the quorum size, and losing its
 * successor too would cost the group its majority. No other voter is removed unless a majority of the rest is reachable.
 *
 * Source: Ongaro, "Consensus: Bridging Theory and Practice", section 4.1, and the author's 2015 post to raft-dev, "bug
 * in single-server membership changes".
 */
import type { Epoch, NodeId } from "../../core/ids.js";
import { isQuorum, majorityOf, systemConfigurationOf } from "../../ring/configuration.js";
import { byMachine } from "../../ring/machines.js";
import type { MembershipChange } from "./membership-change.js";
import {
  nextVoter,
  stayingMembers,
  TOPOLOGY_LIMITS,
  voterCountFor,
  type Topology,
} from "../../ring/topology.js";

export interface VoterObservation {
  /** The highest `votersEpoch` that each node is known to have persisted. */
  readonly persisted: ReadonlyMap<NodeId, Epoch>;
  readonly reachable: ReadonlySet<NodeId>;
  /** Whether the system group's leader has committed an entry under its current ballot. */
  readonly opened: boolean;
}

/** Returns the next voter change, or undefined if none is needed or it has to wait. */
export function nextVoterChange(
  topology: Topology,
  { persisted, reachable, opened }: VoterObservation,
): MembershipChange | undefined {
  if (!opened || !areVotersSettled(topology, (nodeId) => persisted.get(nodeId))) return undefined;

  const staying = stayingMembers(topology);
  const isVoter = (nodeId: NodeId): boolean => topology.voters.includes(nodeId);
  const voters = staying.filter(({ nodeId }) => isVoter(nodeId));
  const wanted = voterCountFor(staying, topology.replicationFactor);
  const candidates = staying.filter(({ nodeId }) => !isVoter(nodeId) && reachable.has(nodeId));
  // Prefer a machine that has no voter at all to one whose voter is leaving.
  const voting = new Set(
    topology.members.filter(({ nodeId }) => isVoter(nodeId)).map(({ machine }) => machine),
  );
  const candidate = nextVoter(
    voters,
    candidates.toSorted((a, b) => Number(voting.has(a.machine)) - Number(voting.has(b.machine))),
  );
  // If many voters leave at once, one has to go before there is room for the next.
  const hasRoom = topology.voters.length < TOPOLOGY_LIMITS.voters;
  if (voters.length < wanted && hasRoom) {
    const lost = topology.members.find(
      ({ nodeId, storeId }) => isVoter(nodeId) && topology.fenced.includes(storeId),
    );
    if (candidate && lost && voters.length > 0) return { kind: "removeVoter", nodeId: lost.nodeId };
    return candidate && { kind: "addVoter", nodeId: candidate.nodeId };
  }
  const leaving = topology.voters.filter((nodeId) => !staying.some((member) => member.nodeId === nodeId));
  if (leaving.length > 0) return removeOneOf(leaving, topology, reachable);
  const inZone = (zone: string): number => voters.filter((voter) => voter.zone === zone).length;
  const sharing = byMachine(voters)
    .find(({ length }) => length > 1)
    ?.at(-1);
  const surplus =
    sharing ?? voters.reduce((worst, voter) => (inZone(voter.zone) >= inZone(worst.zone) ? voter : worst));
  if (voters.length > wanted) return removeOneOf([surplus.nodeId], topology, reachable);
  // Spread the voters over the machines and zones: add one where there are fewest, and the next change removes the surplus.
  // A full group has to do it the other way around.
  const isUneven =
    candidate !== undefined && (sharing !== undefined || inZone(surplus.zone) - inZone(candidate.zone) > 1);
  const isHealthy = voters.every(({ nodeId }) => reachable.has(nodeId));
  if (!isUneven || !isHealthy) return undefined;
  return hasRoom
    ? { kind: "addVoter", nodeId: candidate.nodeId }
    : { kind: "removeVoter", nodeId: surplus.nodeId };
}

/** Whether a majority of the voters has persisted the last voter change. */
export function areVotersSettled(
  topology: Topology,
  persistedBy: (nodeId: NodeId) => Epoch | undefined,
): boolean {
  return isQuorum(
    systemConfigurationOf(topology),
    (nodeId) => (persistedBy(nodeId) ?? 0) >= topology.votersEpoch,
  );
}

/** Removes one of `unwanted`, preferably one that cannot vote. Returns undefined if that would leave no majority. */
function removeOneOf(
  unwanted: readonly NodeId[],
  { voters, members, fenced }: Topology,
  reachable: ReadonlySet<NodeId>,
): MembershipChange | undefined {
  const canVote = (id: NodeId): boolean =>
    reachable.has(id) && members.some(({ nodeId, storeId }) => nodeId === id && !fenced.includes(storeId));
  const nodeId = unwanted.find((id) => !canVote(id)) ?? unwanted[0]!;
  const remaining = voters.filter((id) => id !== nodeId && canVote(id));
  return remaining.length >= majorityOf(voters.length - 1) ? { kind: "removeVoter", nodeId } : undefined;
}
