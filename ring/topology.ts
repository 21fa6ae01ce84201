/**
 * The topology is the versioned, immutable document that says which nodes own the ring. It is stored in the system
 * group (R29), changes only through the transitions in `topology-change.ts`, and is identical on all nodes with the
 * same epoch.
 *
 * It has two kinds of version. The document's `epoch` increases by one with every change and orders the documents. Each
 * partition also has its own epoch, which requests carry (R31). If they carried the document's epoch, every unrelated
 * change would stall all traffic.
 */
import { toleratedLosses } from "../core/fault-tolerance.js";
import {
  DEFAULT_ARN_SCOPE,
  type ArnScope,
  type ClusterId,
  type Epoch,
  type NodeId,
  type PartitionId,
  type StoreId,
} from "../core/ids.js";
import { parentOf } from "../core/partition-map.js";
import { CLUSTER_VERSION_0_2, CLUSTER_VERSIONS, runningVersion } from "../core/version.js";
import { machineCountOf, replicaCountOn } from "./machines.js";
import { place } from "./placement.js";
import { REPLICATION_FACTOR_MAX } from "./replication-factor.js";

/**
 * A `joining` member is receiving its first partitions. A `leaving` member is handing off its partitions and is removed
 * once it has none left.
 */
export type OwnershipState = "joining" | "active" | "leaving";

/** A node's identity and settings, from its data directory and configuration. */
export interface MemberDescription {
  readonly nodeId: NodeId;
  readonly storeId: StoreId;
  /**
   * A host or pod name that stays the same when the node is replaced. Unique among members, except during a replacement
   * (see `replaces`).
   */
  readonly name: string;
  /** Nodes in the same zone may fail together. Empty if zones are not used. */
  readonly zone: string;
  /** Nodes on the same machine never hold the same partition (S17). By default, it is the node's own name. */
  readonly machine: string;
  /** Must be positive. A node's share is proportional to its weight, which is normally 1. */
  readonly weight: number;
}

export interface TopologyMember extends MemberDescription {
  readonly state: OwnershipState;
  /** The leaving member that this one replaces, possibly under the same name (R32). */
  readonly replaces?: NodeId | undefined;
}

/**
 * The phases of a move (R30). In `learners`, the new nodes receive a copy and the log. In `joint`, a quorum needs a
 * majority of both the old and the new replicas.
 */
export type MovePhase = "stable" | "learners" | "joint";

export interface PartitionConfiguration {
  /** Starts at 1 and increases by one with every change to `replicas`, `next` or `phase`. */
  readonly epoch: Epoch;
  /** In preference order. The first runs the partition's jobs. During a move, these are the old replicas. */
  readonly replicas: readonly NodeId[];
  /** The preferred leader, unless that is the first replica (S32). Invariant: it is one of the other replicas. */
  readonly leader?: NodeId | undefined;
  readonly phase: MovePhase;
  /** The replicas after the move. Invariant: present exactly when `phase` is not "stable". */
  readonly next?: readonly NodeId[] | undefined;
  /**
   * The replicas that the committed plan calls for, or absent if no move is planned. Stored here so that any node can
   * continue the plan. A move in progress to any other destination is canceled.
   */
  readonly target?: readonly NodeId[] | undefined;
  /** The epoch at which this partition's last unsafe recovery took effect, if any (R33). */
  readonly recoveredAt?: Epoch | undefined;
}

/**
 * The branch of topology history that an unsafe recovery starts. Nodes that were declared lost may still be on a
 * different branch.
 */
export interface Lineage {
  readonly id: string;
  /** Epoch of the first topology after the recovery. */
  readonly epoch: Epoch;
  readonly lost: readonly NodeId[];
}

/** A doubling of the number of partitions that is under way. */
export interface Split {
  /** The epoch of the topology that started it. */
  readonly id: Epoch;
  /** The number of partitions when it is done. */
  readonly count: number;
  /** The parents of the children below this number may have begun to split. Those that have not cut over do not move (L17). */
  readonly openTo: number;
  /** If true, no further partition begins, and the split ends once the open ones are canceled or cut over. */
  readonly isCanceled: boolean;
}

/** A partition's leadership, or one of its replicas, goes from a busy node to another. */
export interface LoadMove {
  readonly kind: "leader" | "replica";
  readonly partition: PartitionId;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The reason: the CPU load of both nodes and of the average node, from 0 to 1. */
  readonly fromCpu: number;
  readonly toCpu: number;
  readonly meanCpu: number;
}

/** What the cluster remembers of balancing its load (S32 to S35). It needs cluster version 4. */
export interface Balancing {
  readonly isPaused: boolean;
  /** The latest moves, oldest first, each with the epoch that began it. Their nodes need not be members any more. */
  readonly moves: readonly (LoadMove & { readonly epoch: Epoch; readonly atMs: number })[];
  /** The partitions that have a target because of the load, and not because of a plan. */
  readonly copying: readonly PartitionId[];
  /** See `planEpochOf`. */
  readonly planEpoch?: Epoch | undefined;
}

export interface Topology {
  readonly clusterId: ClusterId;
  readonly arnScope: ArnScope;
  readonly epoch: Epoch;
  /** Nodes write and send nothing newer than this (S28). It never decreases. */
  readonly clusterVersion: number;
  /** The number of partitions. Only a split changes it, by one for each cutover (L13). */
  readonly partitionCount: number;
  /** The number of partitions that the cluster began with, a power of two. */
  readonly foundingCount: number;
  /** For each child, in order, the Unix time of its cutover in milliseconds. The times ascend strictly (L21). */
  readonly cutoverTimes: readonly number[];
  readonly split?: Split | undefined;
  /** The Unix time in milliseconds at which the last split was canceled by an operator, or for lack of progress (L23). Version 4. */
  readonly splitCanceledAtMs?: number | undefined;
  readonly balancing?: Balancing | undefined;
  readonly replicationFactor: number;
  readonly members: readonly TopologyMember[];
  /** The voters of the system group: 3, 5 or 7 (1 in smaller clusters), changed one at a time (R29). */
  readonly voters: readonly NodeId[];
  /** The system group's configuration epoch. Starts at 1 and increases by one with every change to `voters`. */
  readonly votersEpoch: Epoch;
  /** The most recent unsafe recovery, if any (R33). */
  readonly lineage?: Lineage | undefined;
  /** Stores that are permanently barred from the cluster (R16), oldest first. */
  readonly fenced: readonly StoreId[];
  /** Invariant: there is one entry per partition, and it refers only to members. */
  readonly partitions: readonly PartitionConfiguration[];
}

/**
 * Returns the topology epoch of the last unsafe recovery, or 0 if there was none. Unlike the recovered partitions'
 * epochs, this is guaranteed to increase with every recovery.
 */
export function lastRecoveryOf({ lineage }: Topology): Epoch {
  return lineage?.epoch ?? 0;
}

/** Returns the last epoch that changed more than preferred leaders or the pause. Plans made since then are still good. */
export function planEpochOf({ balancing, epoch }: Topology): Epoch {
  return balancing?.planEpoch ?? epoch;
}

/** Whether a plan that was made at this epoch may be committed. */
export function isPlanCurrent(topology: Topology, basedOn: Epoch): boolean {
  return planEpochOf(topology) <= basedOn && basedOn <= topology.epoch;
}

export function preferredLeaderOf({ leader, replicas }: PartitionConfiguration): NodeId {
  return leader ?? replicas[0]!;
}

export function withLeader(
  { leader: _former, ...partition }: PartitionConfiguration,
  leader: NodeId | undefined,
): PartitionConfiguration {
  return leader === undefined || leader === partition.replicas[0] ? partition : { ...partition, leader };
}

/** Limits on a topology's contents, checked by transitions and when decoding. */
export const TOPOLOGY_LIMITS = {
  members: 1_000,
  partitions: 16_384,
  replicationFactor: REPLICATION_FACTOR_MAX,
  voters: 7,
  fenced: 10_000,
  weight: 1_000,
  loadMoves: 32,
  /** Maximum length of a name, zone, machine or id. */
  text: 255,
} as const;

/** The values that the nodes agreed on at bootstrap. */
export interface TopologyInputs {
  readonly clusterId: ClusterId;
  /** Default: DEFAULT_ARN_SCOPE. */
  readonly arnScope?: ArnScope | undefined;
  /** Default: the newest that this build supports. */
  readonly clusterVersion?: number | undefined;
  readonly members: readonly MemberDescription[];
  readonly partitionCount: number;
  readonly replicationFactor: number;
}

/** Builds the topology for epoch 1. The function is pure, so every bootstrap node builds the same one. */
export function initialTopology(inputs: TopologyInputs): Topology {
  const { clusterId, partitionCount, replicationFactor, clusterVersion = CLUSTER_VERSIONS.max } = inputs;
  const members = [...inputs.members]
    .sort((a, b) => (a.nodeId < b.nodeId ? -1 : 1))
    .map((member): TopologyMember => ({ ...member, state: "active" }));
  const placement = place({ members, partitionCount, replicationFactor });
  return {
    clusterId,
    arnScope: inputs.arnScope ?? DEFAULT_ARN_SCOPE,
    epoch: 1,
    clusterVersion: runningVersion(clusterVersion),
    partitionCount,
    foundingCount: partitionCount,
    cutoverTimes: [],
    replicationFactor,
    members,
    // Release 0.1.0 ignored the replication factor here. A founder that loses its store builds that topology again.
    voters: chooseVoters(members, clusterVersion < CLUSTER_VERSION_0_2 ? 1 : replicationFactor),
    votersEpoch: 1,
    fenced: [],
    partitions: placement.map((replicas) => ({ epoch: 1, replicas, phase: "stable" })),
  };
}

/**
 * Returns the number of system group voters for these members. It is odd, and enough to survive as many losses as the
 * partitions do. It is also 5 if the members are on so many machines that losing 2 is likely.
 */
export function voterCountFor(
  members: readonly Pick<MemberDescription, "machine">[],
  replicationFactor: number,
): number {
  const machines = machineCountOf(members);
  const tolerated = toleratedLosses(Math.min(machines, Math.max(replicationFactor, machines < 7 ? 3 : 5)));
  return 2 * tolerated + 1;
}

/** Chooses the initial voters, spread over as many zones as possible and preferring the lowest ids. */
export function chooseVoters(members: readonly TopologyMember[], replicationFactor = 1): NodeId[] {
  const voters: TopologyMember[] = [];
  const count = voterCountFor(members, replicationFactor);
  while (voters.length < count) voters.push(nextVoter(voters, members)!);
  return voters.map(({ nodeId }) => nodeId);
}

/** Returns the first candidate among those whose zone has the fewest voters. Skips machines that have a voter (S17). */
export function nextVoter(
  voters: readonly TopologyMember[],
  candidates: readonly TopologyMember[],
): TopologyMember | undefined {
  const inZone = (zone: string): number => voters.filter((voter) => voter.zone === zone).length;
  const free = candidates.filter(({ machine }) => !voters.some((voter) => voter.machine === machine));
  return free.reduce<TopologyMember | undefined>(
    (best, member) => (best === undefined || inZone(member.zone) < inZone(best.zone) ? member : best),
    undefined,
  );
}

/** Returns why a member description is invalid, or undefined if it is valid. */
export function describeInvalidMember(description: MemberDescription): string | undefined {
  const { nodeId, storeId, name, zone, machine, weight } = description;
  const texts = { nodeId, storeId, name, zone, machine };
  for (const [field, text] of Object.entries(texts)) {
    if (text.length > TOPOLOGY_LIMITS.text)
      return `${field} has more than ${TOPOLOGY_LIMITS.text} characters`;
    if (text === "" && field !== "zone") return `${field} is empty`;
  }
  if (!(weight > 0 && weight <= TOPOLOGY_LIMITS.weight)) {
    return `weight must be above 0 and at most ${TOPOLOGY_LIMITS.weight}, not ${weight}`;
  }
  return undefined;
}

/** Members are looked up for every message and in loops over all members, so each list gets an index. */
const indexes = new WeakMap<Topology["members"], ReadonlyMap<NodeId, TopologyMember>>();

export function memberOf({ members }: Topology, nodeId: NodeId): TopologyMember | undefined {
  let index = indexes.get(members);
  if (index === undefined) indexes.set(members, (index = new Map(members.map((one) => [one.nodeId, one]))));
  return index.get(nodeId);
}

/**
 * Whether a node was removed between two topologies after handing over all its partitions, so that its data is no
 * longer needed.
 */
export function hasHandedOver(nodeId: NodeId, before: Topology, after: Topology): boolean {
  const member = memberOf(before, nodeId);
  if (member?.state !== "leaving" || memberOf(after, nodeId) !== undefined) return false;
  return !before.fenced.includes(member.storeId) && before.lineage?.id === after.lineage?.id;
}

/** Returns the members whose stores are fenced. They stay listed until their partitions have moved. */
export function fencedNodes({ members, fenced }: Topology): Set<NodeId> {
  const stores = new Set(fenced);
  return new Set(members.filter(({ storeId }) => stores.has(storeId)).map(({ nodeId }) => nodeId));
}

/** Returns the members that are not leaving and can therefore be given partitions. */
export function stayingMembers(topology: Topology): TopologyMember[] {
  return topology.members.filter(({ state }) => state !== "leaving");
}

/** Returns how many replicas each partition should have, given the machines that the staying members are on. */
export function replicaCountOf(topology: Topology): number {
  return replicaCountOn(stayingMembers(topology), topology.replicationFactor);
}

/** Whether a node is a voter or learner of a partition, and therefore keeps its data. */
export function takesPart(partition: PartitionConfiguration, nodeId: NodeId): boolean {
  return partition.replicas.includes(nodeId) || partition.next?.includes(nodeId) === true;
}

/** Returns the partitions in which a node is a voter or learner, in ascending order. */
export function partitionsOf(topology: Topology, nodeId: NodeId): PartitionId[] {
  return [...topology.partitions.keys()].filter((id) => takesPart(topology.partitions[id]!, nodeId));
}

export function sameNodes(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((nodeId, i) => nodeId === b[i]);
}

/** Returns the partitions that may have begun to split and whose cutover is not recorded, in the order of their cutovers. */
export function openParentsOf({ split, foundingCount, partitionCount }: Topology): PartitionId[] {
  const length = (split?.openTo ?? 0) - partitionCount;
  return Array.from({ length }, (_, i) => parentOf(foundingCount, partitionCount + i));
}
