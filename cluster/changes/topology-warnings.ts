/** Warnings for operators about which failures a topology cannot survive, and how to fix that. */
import { toleratedLosses } from "../../core/fault-tolerance.js";
import type { NodeId } from "../../core/ids.js";
import { PARTITIONS_MAX } from "../../core/partition-map.js";
import { majorityOf } from "../../ring/configuration.js";
import { machineCountOf, sharingOf } from "../../ring/machines.js";
import {
  memberOf,
  replicaCountOf,
  stayingMembers,
  type PartitionConfiguration,
  type Topology,
} from "../../ring/topology.js";
import { zoneBounds, zonesOf } from "../../ring/zones.js";

/** The minimum number of replicas, voters or zones needed to keep a majority when one of them fails. */
const FAULT_TOLERANT = 3;
const NAMED_MAX = 10;

/** Returns warnings about the current topology as full sentences, or an empty list if there are none. */
export function currentWarnings(topology: Topology): string[] {
  return [...placementWarnings(topology), ...voterWarnings(topology)];
}

/** The warnings that will remain when all committed moves are complete. */
export function remainingWarnings(topology: Topology): string[] {
  const partitions = topology.partitions.map(({ epoch, replicas, target }): PartitionConfiguration => ({
    epoch,
    replicas: target ?? replicas,
    phase: "stable",
  }));
  return placementWarnings({ ...topology, partitions });
}

function placementWarnings(topology: Topology): string[] {
  return [
    ...replicaWarnings(topology),
    ...leavingWarnings(topology),
    ...machineWarnings(topology),
    ...zoneWarnings(topology),
    ...idleWarnings(topology),
  ];
}

function replicaWarnings(topology: Topology): string[] {
  const { partitions, replicationFactor } = topology;
  const fewest = Math.min(...partitions.map(({ replicas }) => replicas.length));
  const wanted = Math.max(replicationFactor, FAULT_TOLERANT);
  if (fewest >= wanted) return [];
  const affected = partitions.filter(({ replicas }) => replicas.length === fewest);
  const subject = affected.length === 1 ? "1 partition has" : `${affected.length} partitions have`;
  const risk =
    fewest === 1
      ? "only 1 replica: if a node's disk is lost, so is its data."
      : fewest === 2
        ? "only 2 replicas, and both are needed for a majority: while either node is down, writes and strong reads fail, and losing one permanently requires an unsafe recovery."
        : `only ${fewest} of ${replicationFactor} replicas.`;
  const staying = stayingMembers(topology);
  const machines = machineCountOf(staying);
  const missing = wanted - machines;
  const add =
    machines === staying.length
      ? `Add ${missing} ${missing === 1 ? "node" : "nodes"}.`
      : `Nodes on one machine never hold the same partition: add ${missing} ${missing === 1 ? "machine" : "machines"}.`;
  const remedies = [
    ...(missing > 0 ? [add] : []),
    ...(replicationFactor < wanted ? [`Run "covey set-replication-factor ${wanted}".`] : []),
  ];
  return [`${subject} ${risk} ${remedies.length > 0 ? remedies.join(" ") : moveRemedy(affected)}`];
}

/** Warns about replicas that are stuck on a leaving member, as happens when a dead node's removal is canceled. */
export function leavingWarnings({ members, partitions }: Topology): string[] {
  return members.flatMap(({ nodeId, name, state }) => {
    if (state !== "leaving") return [];
    const count = partitions.filter(({ replicas, target }) => (target ?? replicas).includes(nodeId)).length;
    if (count === 0) return [];
    return [
      `${name} is leaving, but no move is planned for ${count} of its replicas. Run "covey rebalance".`,
    ];
  });
}

/** Replicas can share a machine only after nodes have reported that they moved to it, and until the partitions follow. */
function machineWarnings({ members, partitions }: Topology): string[] {
  const sharesMachine = sharingOf(members);
  const affected = partitions.filter(({ replicas }) => sharesMachine(replicas));
  if (affected.length === 0) return [];
  const subject = affected.length === 1 ? "1 partition has" : `${affected.length} partitions have`;
  return [`${subject} several replicas on one machine. ${moveRemedy(affected)}`];
}

/**
 * Warns about partitions that would lose their majority if one zone failed. A single-zone cluster gets no warning,
 * since it is not expected to survive a zone failure.
 */
function zoneWarnings(topology: Topology): string[] {
  const { sizes } = zonesOf(stayingMembers(topology));
  if (sizes.length < 2) return [];
  const zoneOf = new Map(topology.members.map(({ nodeId, zone }) => [nodeId, zone]));
  const dependsOnOneZone = (replicas: readonly NodeId[]): boolean =>
    replicas.some((one) => {
      const elsewhere = replicas.filter((other) => zoneOf.get(other) !== zoneOf.get(one));
      return elsewhere.length < majorityOf(replicas.length);
    });
  const affected = topology.partitions.filter(
    ({ replicas }) => replicas.length >= FAULT_TOLERANT && dependsOnOneZone(replicas),
  );
  if (affected.length === 0) return [];
  const count = replicaCountOf(topology);
  const canSpread = zoneBounds(sizes, count).every(({ high }) => count - high >= majorityOf(count));
  const remedy = canSpread ? moveRemedy(affected) : "Spread the nodes over more zones.";
  const subject = affected.length === 1 ? "1 partition" : `${affected.length} partitions`;
  return [`${subject} would be without a majority if one zone failed. ${remedy}`];
}

function moveRemedy(affected: readonly PartitionConfiguration[]): string {
  const isPlanned = affected.every(({ target }) => target !== undefined);
  return isPlanned ? "Wait for the moves in progress." : 'Run "covey rebalance".';
}

function idleWarnings({ members, partitions }: Topology): string[] {
  const used = new Set(partitions.flatMap(({ replicas, target = [] }) => [...replicas, ...target]));
  const idle = members.filter(({ nodeId, state }) => state === "active" && !used.has(nodeId));
  if (idle.length === 0) return [];
  const names = idle.slice(0, NAMED_MAX).map(({ name }) => name);
  const list = names.join(", ") + (idle.length > NAMED_MAX ? ", …" : "");
  const remedy = partitions.length < PARTITIONS_MAX ? ' Run "covey split".' : "";
  return [`No replica is placed on ${list}. The cluster's partition count is ${partitions.length}.${remedy}`];
}

/**
 * Warns if the system group has too few voters to survive a failure. A cluster on one machine is skipped, because the
 * replica warning already covers it.
 */
function voterWarnings(topology: Topology): string[] {
  const { members, voters, partitions } = topology;
  if (machineCountOf(members) === 1) return [];
  if (voters.length >= FAULT_TOLERANT) {
    const wanted = toleratedLosses(Math.min(...partitions.map(({ replicas }) => replicas.length)));
    if (toleratedLosses(voters.length) >= wanted) return [];
    return [
      `The partitions survive the loss of ${wanted} machines, but the system group has only ${voters.length} voters. It gets more when the other nodes are up.`,
    ];
  }
  const names = topology.voters.map((nodeId) => memberOf(topology, nodeId)!.name).join(" or ");
  return [
    `While ${names} is down, tables, identities and the topology cannot be changed: the system group needs 3 running machines to survive a failure.`,
  ];
}
