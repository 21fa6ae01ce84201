/**
 * Changes to the cluster's members, its replication factor and the system group's voters. None of them moves data. They
 * only affect the next plan (`move-plan.ts`), and partitions move once that plan is committed.
 */
import type { NodeId, StoreId } from "../../core/ids.js";
import { refused, type Refused } from "./refusal.js";
import {
  describeInvalidMember,
  memberOf,
  replicaCountOf,
  stayingMembers,
  takesPart,
  TOPOLOGY_LIMITS,
  type MemberDescription,
  type Topology,
  type TopologyMember,
} from "../../ring/topology.js";

export type MemberUpdate = Pick<MemberDescription, "nodeId" | "name" | "zone" | "machine">;

export type MembershipChange =
  /** Adds a new node as a joining member. */
  | { readonly kind: "join"; readonly member: MemberDescription }
  /** Marks a joining member active once it has all its planned partitions. */
  | { readonly kind: "activate"; readonly nodeId: NodeId }
  /** Marks a live member as leaving, so that its partitions move to other nodes. */
  | { readonly kind: "decommission"; readonly nodeId: NodeId }
  /**
   * Reverses a decommission, or a replacement by a node with a different name. Allowed at any time until the member is
   * dropped.
   */
  | { readonly kind: "recommission"; readonly nodeId: NodeId }
  /**
   * Replaces `nodeId` with `member`, one for one (R32). `member` must be new, or a joining member with no current or
   * pending partitions. Set `fence` if the old store must never return.
   */
  | {
      readonly kind: "replace";
      readonly nodeId: NodeId;
      readonly member: MemberDescription;
      readonly fence: boolean;
    }
  /** Removes a permanently dead member. Its store is fenced immediately, and its partitions get new replicas. */
  | { readonly kind: "removeDead"; readonly nodeId: NodeId }
  /** Removes a leaving member that no longer holds anything, and fences its store. */
  | { readonly kind: "drop"; readonly nodeId: NodeId }
  /** Permanently bars a store from the cluster (R16). */
  | { readonly kind: "fence"; readonly storeId: StoreId }
  /** Updates members' names, zones or machines atomically, so that two members can swap names. */
  | { readonly kind: "updateMembers"; readonly updates: readonly MemberUpdate[] }
  /** Sets the replication factor. If it exceeds the number of machines, every machine holds every partition. */
  | { readonly kind: "setReplicationFactor"; readonly replicationFactor: number }
  | { readonly kind: "addVoter"; readonly nodeId: NodeId }
  | { readonly kind: "removeVoter"; readonly nodeId: NodeId };

/** Applies the change and returns the new topology, without incrementing its epoch. */
export function changeMembership(topology: Topology, change: MembershipChange): Topology | Refused {
  if (change.kind === "join") return join(topology, change.member);
  if (change.kind === "fence") return fence(topology, change.storeId);
  if (change.kind === "updateMembers") return updateMembers(topology, change.updates);
  if (change.kind === "setReplicationFactor") return setReplicationFactor(topology, change.replicationFactor);
  const member = memberOf(topology, change.nodeId);
  if (member === undefined) return refused("unknownMember", `${change.nodeId} is not a member`);
  switch (change.kind) {
    case "activate":
      return activate(topology, member);
    case "decommission":
      return decommission(topology, member);
    case "recommission":
      return recommission(topology, member);
    case "replace":
      return replace(topology, member, change);
    case "removeDead":
      return removeDead(topology, member);
    case "drop":
      return drop(topology, member);
    case "addVoter":
      return addVoter(topology, member);
    case "removeVoter":
      return removeVoter(topology, member);
  }
}

/** Returns `nodeId` and its chain of unfinished replacements. A node that replaces `nodeId` replaces them all. */
export function replacedWith(topology: Topology, nodeId: NodeId | undefined): NodeId[] {
  const replaced: NodeId[] = [];
  for (let id = nodeId; id !== undefined && !replaced.includes(id); id = memberOf(topology, id)?.replaces)
    replaced.push(id);
  return replaced;
}

function join(topology: Topology, description: MemberDescription, replaces?: NodeId): Topology | Refused {
  const invalid = describeInvalidMember(description);
  if (invalid !== undefined) return refused("invalidMember", invalid);
  const { nodeId, storeId, name, zone, machine, weight } = description;
  if (topology.fenced.includes(storeId)) {
    return refused("storeFenced", `store ${storeId} is fenced: start its node with an empty data directory`);
  }
  const replaced = replacedWith(topology, replaces);
  for (const member of topology.members) {
    if (member.nodeId === nodeId || member.storeId === storeId) {
      return refused("alreadyMember", `${nodeId} or its store ${storeId} is already a member`);
    }
    if (member.name === name && !replaced.includes(member.nodeId)) {
      const remedy =
        member.state === "leaving"
          ? 'wait until it has left, or run "covey rebalance" if its moves were canceled'
          : "replace it, or choose another name";
      return refused("nameTaken", `${member.nodeId} already has the name ${name}: ${remedy}`);
    }
  }
  if (topology.members.length >= TOPOLOGY_LIMITS.members) {
    return refused("limitReached", `a cluster has at most ${TOPOLOGY_LIMITS.members} members`);
  }
  const member: TopologyMember = { nodeId, storeId, name, zone, machine, weight, state: "joining" };
  return {
    ...topology,
    members: [...topology.members, replaces === undefined ? member : { ...member, replaces }],
  };
}

function updateMembers(topology: Topology, updates: readonly MemberUpdate[]): Topology | Refused {
  let updated = topology;
  for (const { nodeId, name, zone, machine } of updates) {
    const member = memberOf(updated, nodeId);
    if (member === undefined) return refused("unknownMember", `${nodeId} is not a member`);
    if (member.name === name && member.zone === zone && member.machine === machine)
      return refused("wrongState", `${nodeId} already has this name, zone and machine`);
    const invalid = describeInvalidMember({ ...member, name, zone, machine });
    if (invalid !== undefined) return refused("invalidMember", invalid);
    updated = withMember(updated, { ...member, name, zone, machine });
  }
  for (const { nodeId, name } of updates) {
    const namesake = updated.members.find((other) => other.name === name && other.nodeId !== nodeId);
    if (namesake !== undefined && name !== memberOf(topology, nodeId)!.name)
      return refused(
        "nameTaken",
        `${nodeId} cannot have the name ${name}, which belongs to ${namesake.nodeId}: choose another name`,
      );
  }
  return updated;
}

function setReplicationFactor(topology: Topology, replicationFactor: number): Topology | Refused {
  const max = TOPOLOGY_LIMITS.replicationFactor;
  if (!Number.isInteger(replicationFactor) || replicationFactor < 1 || replicationFactor > max)
    return refused(
      "invalidReplicas",
      `the replication factor must be from 1 to ${max}, not ${replicationFactor}`,
    );
  if (replicationFactor === topology.replicationFactor)
    return refused("wrongState", `the replication factor is already ${replicationFactor}`);
  return { ...topology, replicationFactor };
}

function activate(topology: Topology, member: TopologyMember): Topology | Refused {
  if (member.state !== "joining") return refused("wrongState", `${member.nodeId} is ${member.state}`);
  const awaits = topology.partitions.some(
    ({ replicas, next, target }) =>
      !replicas.includes(member.nodeId) &&
      (next?.includes(member.nodeId) === true || target?.includes(member.nodeId) === true),
  );
  if (awaits) return refused("stillNeeded", `${member.nodeId} is still waiting for partitions`);
  return withMember(topology, { ...member, state: "active" });
}

function decommission(topology: Topology, member: TopologyMember): Topology | Refused {
  if (member.state === "leaving") return refused("wrongState", `${member.nodeId} is already leaving`);
  const leaving = withMember(topology, { ...member, state: "leaving" });
  const remaining = replicaCountOf(leaving);
  if (remaining === 0)
    return refused("tooFewMembers", `${member.machine} is the cluster's only machine: add another one first`);
  if (remaining < replicaCountOf(topology)) {
    return refused(
      "tooFewMembers",
      `the replication factor is ${topology.replicationFactor}, but only ${remaining} of ${remaining + 1} machines would remain without ${member.machine}: add a machine first, replace ${member.machine}, or lower the factor`,
    );
  }
  return leaving;
}

function recommission(topology: Topology, member: TopologyMember): Topology | Refused {
  if (member.state !== "leaving") return refused("wrongState", `${member.nodeId} is ${member.state}`);
  if (topology.fenced.includes(member.storeId)) {
    return refused("storeFenced", `store ${member.storeId} is permanently fenced`);
  }
  const active = withMember(topology, { ...member, state: "active" });
  const successor = topology.members.find(({ replaces }) => replaces === member.nodeId);
  if (successor === undefined) return active;
  if (successor.name === member.name)
    return refused(
      "wrongState",
      `${successor.nodeId} has already replaced ${member.nodeId} under the same name`,
    );
  return withMember(active, withoutPredecessor(successor));
}

function replace(
  topology: Topology,
  old: TopologyMember,
  change: Extract<MembershipChange, { kind: "replace" }>,
): Topology | Refused {
  const successor = topology.members.find(({ replaces }) => replaces === old.nodeId);
  if (successor !== undefined) {
    return refused("wrongState", `${successor.nodeId} already replaces ${old.nodeId}`);
  }
  const leaving = withMember(topology, { ...old, state: "leaving" });
  const joined = addSuccessor(leaving, change.member, old.nodeId);
  if ("kind" in joined) return joined;
  // A successor that has already joined was counted before, but it has no data yet.
  if (replicaCountOf(joined) < replicaCountOf(withoutMember(topology, change.member.nodeId))) {
    return refused(
      "tooFewMembers",
      `${change.member.name} cannot replace ${old.name}, because its machine ${change.member.machine} already has a replica of every partition: start it on another machine`,
    );
  }
  if (!change.fence || joined.fenced.includes(old.storeId)) return joined;
  return fence(joined, old.storeId);
}

function addSuccessor(
  topology: Topology,
  description: MemberDescription,
  replaces: NodeId,
): Topology | Refused {
  const member = memberOf(topology, description.nodeId);
  if (member?.storeId !== description.storeId) return join(topology, description, replaces);
  const { nodeId, state } = member;
  if (state !== "joining")
    return refused("wrongState", `${nodeId} is ${state}: a successor must be a new member`);
  if (member.replaces !== undefined)
    return refused("wrongState", `${nodeId} already replaces ${member.replaces}`);
  const busy = topology.partitions.some(
    (partition) => takesPart(partition, nodeId) || partition.target?.includes(nodeId) === true,
  );
  if (busy) return refused("wrongState", `${nodeId} already has partitions or is waiting for them`);
  return withMember(topology, { ...member, replaces });
}

function removeDead(topology: Topology, member: TopologyMember): Topology | Refused {
  const leaving = withMember(topology, { ...member, state: "leaving" });
  if (stayingMembers(leaving).length === 0) return refused("tooFewMembers", "no member would remain");
  return fence(leaving, member.storeId);
}

function drop(topology: Topology, member: TopologyMember): Topology | Refused {
  const { nodeId, storeId } = member;
  if (member.state !== "leaving") return refused("wrongState", `${nodeId} is ${member.state}`);
  if (topology.voters.includes(nodeId)) return refused("stillNeeded", `${nodeId} votes in the system group`);
  const held = topology.partitions.findIndex(
    (partition) => takesPart(partition, nodeId) || partition.target?.includes(nodeId) === true,
  );
  if (held >= 0) return refused("stillNeeded", `${nodeId} still takes part in partition ${held}`);
  // If this member had not finished replacing another, its successor takes that over, and is not ready until it is done.
  const members = withoutMember(topology, nodeId).members.map((other) => {
    if (other.replaces !== nodeId) return other;
    return member.replaces === undefined
      ? withoutPredecessor(other)
      : { ...other, replaces: member.replaces };
  });
  const remaining = { ...topology, members };
  return topology.fenced.includes(storeId) ? remaining : fence(remaining, storeId);
}

function fence(topology: Topology, storeId: StoreId): Topology | Refused {
  if (topology.fenced.includes(storeId)) return refused("storeFenced", `store ${storeId} is already fenced`);
  const owner = topology.members.find((member) => member.storeId === storeId);
  if (owner !== undefined && owner.state !== "leaving") {
    return refused("wrongState", `store ${storeId} belongs to ${owner.nodeId}: remove or replace that node`);
  }
  if (topology.fenced.length >= TOPOLOGY_LIMITS.fenced) {
    return refused("limitReached", `a cluster has at most ${TOPOLOGY_LIMITS.fenced} fenced stores`);
  }
  return { ...topology, fenced: [...topology.fenced, storeId] };
}

function addVoter(topology: Topology, { nodeId, state }: TopologyMember): Topology | Refused {
  if (topology.voters.includes(nodeId)) return refused("wrongState", `${nodeId} is already a voter`);
  if (state === "leaving") return refused("wrongState", `${nodeId} is leaving`);
  if (topology.voters.length >= TOPOLOGY_LIMITS.voters) {
    return refused("limitReached", `the system group has at most ${TOPOLOGY_LIMITS.voters} voters`);
  }
  return { ...topology, voters: [...topology.voters, nodeId], votersEpoch: topology.votersEpoch + 1 };
}

function removeVoter(topology: Topology, { nodeId }: TopologyMember): Topology | Refused {
  if (!topology.voters.includes(nodeId)) return refused("wrongState", `${nodeId} is not a voter`);
  if (topology.voters.length === 1)
    return refused("tooFewMembers", "the system group needs at least one voter");
  return {
    ...topology,
    voters: topology.voters.filter((voter) => voter !== nodeId),
    votersEpoch: topology.votersEpoch + 1,
  };
}

function withoutPredecessor({ replaces: _former, ...member }: TopologyMember): TopologyMember {
  return member;
}

function withoutMember(topology: Topology, nodeId: NodeId): Topology {
  return { ...topology, members: topology.members.filter((member) => member.nodeId !== nodeId) };
}

function withMember(topology: Topology, member: TopologyMember): Topology {
  return {
    ...topology,
    members: topology.members.map((other) => (other.nodeId === member.nodeId ? member : other)),
  };
}
