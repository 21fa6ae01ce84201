/**
 * Quorum rules for the configuration of a partition or the system group, including joint consensus.
 *
 * Source: Ongaro, "Consensus: Bridging Theory and Practice" (2014), section 4.3; protocol rule R30.
 */
import type { Epoch, NodeId } from "../core/ids.js";
import type { PartitionConfiguration, Topology } from "./topology.js";

export interface Configuration {
  readonly epoch: Epoch;
  /** The epoch at which the last unsafe recovery took effect, if any. Positions restart from that epoch. */
  readonly recoveryEpoch?: Epoch;
  /** The number of cutovers that the topology lists for the partition. Absent if there are none. */
  readonly depth?: number;
  /**
   * A quorum needs a majority of each set. There is one set normally, and two (old and new) in a joint configuration.
   */
  readonly voters: readonly (readonly NodeId[])[];
  /** Nodes that receive a copy and the log but do not count toward a quorum. */
  readonly learners: readonly NodeId[];
  /** Nodes that learners should copy from, best first. Absent if any voter will do. */
  readonly sources?: readonly NodeId[];
  /** The preferred leader, unless that is the first voter. It can change within an epoch. */
  readonly leader?: NodeId;
}

export function configurationOf(partition: PartitionConfiguration): Configuration {
  const { epoch, replicas, phase, next = [], recoveredAt, leader } = partition;
  const versions = {
    epoch,
    ...(recoveredAt !== undefined && { recoveryEpoch: recoveredAt }),
    ...(leader !== undefined && { leader }),
  };
  switch (phase) {
    case "stable":
      return { ...versions, voters: [replicas], learners: [] };
    case "learners":
      return {
        ...versions,
        voters: [replicas],
        learners: next.filter((nodeId) => !replicas.includes(nodeId)),
        sources: sourcesOf(replicas, next),
      };
    case "joint":
      return { ...versions, voters: [replicas, next], learners: [] };
  }
}

/**
 * Orders the replicas by suitability as a copy source. Departing replicas come first, because they have the least work
 * ahead. The rest follow in reverse preference order, so that the likely leader comes last.
 */
function sourcesOf(replicas: readonly NodeId[], next: readonly NodeId[]): NodeId[] {
  const going = replicas.filter((nodeId) => !next.includes(nodeId));
  const staying = replicas.filter((nodeId) => next.includes(nodeId));
  return [...going.reverse(), ...staying.reverse()];
}

/**
 * Picks the replica that a learner copies from, among those that satisfy `isAble`. Learners of the same partition get
 * different sources if possible. The move scheduler and the learner both call this, so they agree on the source.
 */
export function sourceFor(
  learner: NodeId,
  { learners, sources = [] }: Configuration,
  isAble: (nodeId: NodeId) => boolean,
): NodeId | undefined {
  const able = sources.filter(isAble);
  return able[learners.indexOf(learner)] ?? able[0];
}

/** Returns the system group's configuration, in which every non-voting member is a learner. */
export function systemConfigurationOf(topology: Topology): Configuration {
  const { voters, votersEpoch, members } = topology;
  return {
    epoch: votersEpoch,
    voters: [voters],
    learners: members.map(({ nodeId }) => nodeId).filter((nodeId) => !voters.includes(nodeId)),
  };
}

/**
 * Whether a partition is moving to other replicas. A move only makes progress while the partition has a leader (R30).
 */
export function isMoving({ voters, learners }: Configuration): boolean {
  return voters.length > 1 || learners.length > 0;
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** Whether the nodes that satisfy `holds` include a majority of every voter set. */
export function isQuorum(configuration: Configuration, holds: (nodeId: NodeId) => boolean): boolean {
  for (const voters of configuration.voters) {
    let missing = majorityOf(voters.length);
    for (const nodeId of voters) if (holds(nodeId)) missing--;
    if (missing > 0) return false;
  }
  return true;
}

const VOTERS = new WeakMap<Configuration, readonly NodeId[]>();

/**
 * Returns all voters without duplicates, old replicas first. Cached per configuration, because every request calls
 * this.
 */
export function votersOf(configuration: Configuration): readonly NodeId[] {
  let voters = VOTERS.get(configuration);
  if (voters === undefined) VOTERS.set(configuration, (voters = [...new Set(configuration.voters.flat())]));
  return voters;
}
