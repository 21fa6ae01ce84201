/**
 * Plans the recovery of the system group or of partitions that have permanently lost their majority, and reports what
 * may be lost (R33). The plan is a pure function of the survivors' reports and the nodes that an operator has declared
 * lost.
 *
 * In each group that has lost its majority, the survivor with the greatest (last ballot, last index) becomes the only
 * voter, and the others copy from it.
 *
 * This keeps every entry that any survivor knows to be committed. Suppose `x` was committed under ballot b, and the
 * chosen log ends with ballot c. A survivor that knows about `x` has a log that reaches at least (b, index of x), so c
 * >= b. If c = b, both logs are prefixes of the same leader's log, and the chosen one is at least as long. If c > b,
 * the chosen log has an entry from the leader of c, which had adopted every entry committed before its OPEN, including
 * `x` (R2, R3). Logs that share an entry also share everything before it (R4). Logs are never merged, for the reason
 * given in R2.
 *
 * An entry can be lost if the majority that acknowledged it includes no survivor, or only one whose copy is behind.
 *
 * Every member must either be declared lost or report its state. So no unfenced store can come back later with a newer
 * topology than the one the recovery starts from, or a longer log than the chosen one.
 */
import { compareBallots, type Ballot } from "../../core/ballot.js";
import type { Epoch, LogIndex, NodeId, PartitionId } from "../../core/ids.js";
import { parentOf } from "../../core/partition-map.js";
import { FailedAssertion } from "../../replication/consensus/assertion.js";
import { configurationOf, isQuorum, systemConfigurationOf } from "../../ring/configuration.js";
import { planMoves } from "./move-plan.js";
import { refused, type Refused } from "./refusal.js";
import { continues } from "./topology-judge.js";
import { applyChanges, type MoveTarget, type TopologyChange } from "./topology-change.js";
import {
  lastRecoveryOf,
  memberOf,
  takesPart,
  type PartitionConfiguration,
  type Topology,
  type TopologyMember,
} from "../../ring/topology.js";

/** The state of one replica's log. */
export interface CopyState {
  readonly lastBallot: Ballot;
  readonly lastIndex: LogIndex;
  readonly commitIndex: LogIndex;
  /** False during a transfer or if the data cannot be trusted. An incomplete copy is useless for recovery (R16). */
  readonly complete: boolean;
}

export interface SurvivorState {
  readonly topology: Topology;
  /** Upper bound on the epoch of any topology in this node's system group log, committed or not. */
  readonly epochBound: Epoch;
  readonly system: CopyState;
  /** The node's copies of the partitions that it belongs to. */
  readonly copies: ReadonlyMap<PartitionId, CopyState>;
  /** The highest child whose cutover is in one of the node's logs, applied or not, or 0. */
  readonly lastChild: PartitionId;
  /** Partitions for which the node still has data but is no longer a replica. */
  readonly leftovers: readonly PartitionId[];
}

/** A group that has lost its majority, and the surviving copy that it will be restored from. */
export interface RecoveredGroup {
  readonly survivor: NodeId;
  readonly lastIndex: LogIndex;
  /** Every acknowledged write up to this index is preserved. */
  readonly commitIndex: LogIndex;
  /** The group's former voters that were declared lost. */
  readonly lost: readonly NodeId[];
}

export interface RecoveredPartition extends RecoveredGroup {
  readonly partition: PartitionId;
}

export interface RecoveryPlan {
  readonly kind: "recovery";
  /** Epoch of the newest topology among the survivors. */
  readonly basedOn: Epoch;
  readonly epochMin: Epoch;
  readonly lost: readonly TopologyMember[];
  readonly survivors: readonly TopologyMember[];
  /** Undefined if the system group still has its majority, in which case the recovery is a normal entry in its log. */
  readonly system: RecoveredGroup | undefined;
  readonly partitions: readonly RecoveredPartition[];
  /** Partitions with no complete copy left. They lose all their items and restart empty. */
  readonly emptied: readonly { readonly partition: PartitionId; readonly survivor: NodeId }[];
  /**
   * Children that are cut over but not yet in the topology, and whose parent has lost its majority. They count as lost, although
   * one keeps its items if the parent's survivor has the cutover and a complete twin (L19).
   */
  readonly unrecorded: readonly PartitionId[];
  /**
   * Partitions that have no complete copy left and no node on which they could restart empty. They are left unchanged.
   */
  readonly stuck: readonly PartitionId[];
  /** Changes to apply to the topology at `basedOn`, excluding the one that starts the new lineage. */
  readonly changes: readonly TopologyChange[];
  /** The follow-up moves that restore each partition's replica count. */
  readonly targets: readonly MoveTarget[];
}

/**
 * Plans a recovery without the members in `lost`. Returns a refusal if recovery is unnecessary or impossible, or if
 * information is missing.
 */
export function planRecovery(
  states: ReadonlyMap<NodeId, SurvivorState>,
  lost: readonly NodeId[],
  bytesOf: (partition: PartitionId) => number,
): RecoveryPlan | Refused {
  const topology = newestOf(states);
  if (topology === undefined) return refused("tooFewMembers", "no survivor has reported its copies");
  const diverged = refuseIfDiverged(states, topology);
  if (diverged !== undefined) return diverged;
  const isLost = (nodeId: NodeId): boolean => lost.includes(nodeId);
  const nonMember = lost.find((nodeId) => memberOf(topology, nodeId) === undefined);
  if (nonMember !== undefined) return refused("unknownMember", `${nonMember} is not a member`);
  const survivors = topology.members.filter(({ nodeId }) => !isLost(nodeId));
  const silent = survivors.filter(({ nodeId }) => !states.has(nodeId));
  if (silent.length > 0) {
    return refused(
      "unreachableMember",
      `${silent.map(nameOf).join(", ")} is unreachable but not declared lost: bring it back, or declare it lost too`,
    );
  }
  const staying = survivors.filter(({ state }) => state !== "leaving");
  if (staying.length === 0) return refused("tooFewMembers", "no member would remain");

  const systemLost = !isQuorum(systemConfigurationOf(topology), (nodeId) => !isLost(nodeId));
  const system = systemLost ? recoverSystem(topology, states, isLost) : undefined;
  if (systemLost && system === undefined)
    return refused("lostMajority", "no survivor has a complete copy of the system group");

  const hasMajority = (configuration: PartitionConfiguration | undefined): boolean =>
    configuration !== undefined && isQuorum(configurationOf(configuration), (nodeId) => !isLost(nodeId));
  const placeFor = placerFor(topology, states, staying);
  const partitions: RecoveredPartition[] = [];
  const emptied: RecoveryPlan["emptied"][number][] = [];
  const stuck: PartitionId[] = [];
  const followers = new Map<PartitionId, readonly NodeId[]>();
  for (const [partition, configuration] of topology.partitions.entries()) {
    if (hasMajority(configuration)) continue;
    // A child's log begins with its cutover. Release 0.2.0 reports one that it could make from the parent with an empty log.
    const [best, ...others] = copiesOf(partition, configuration, states, isLost).filter(
      ({ lastIndex }) => lastIndex > 0 || partition < topology.foundingCount,
    );
    if (best !== undefined) {
      const voters = configurationOf(configuration).voters.flat();
      partitions.push({ partition, ...best, lost: [...new Set(voters.filter(isLost))] });
      followers.set(
        partition,
        others.map(({ survivor }) => survivor).filter((nodeId) => staying.some((m) => m.nodeId === nodeId)),
      );
      continue;
    }
    const survivor = placeFor(partition);
    if (survivor === undefined) stuck.push(partition);
    else emptied.push({ partition, survivor });
  }
  if (system === undefined && partitions.length + emptied.length + stuck.length === 0) {
    return refused(
      "wrongState",
      "every partition keeps its majority without these nodes: use removeDead, which loses no data",
    );
  }

  const changesWith = (learnersOf: (partition: PartitionId) => readonly NodeId[]): TopologyChange[] => [
    ...(system === undefined ? [] : [{ kind: "recoverVoters", nodeId: system.survivor } as const]),
    ...[...partitions, ...emptied].map(({ partition, survivor }) => {
      const { epoch } = topology.partitions[partition]!;
      return {
        kind: "recoverPartition",
        partition,
        epoch,
        survivor,
        learners: learnersOf(partition),
      } as const;
    }),
    ...lost
      .filter((nodeId) => !topology.fenced.includes(memberOf(topology, nodeId)!.storeId))
      .map((nodeId) => ({ kind: "removeDead", nodeId }) as const),
  ];
  // Apply the changes once as a dry run, to find out where each partition will be placed. The real changes then add
  // those nodes as learners.
  const recovered = applyChanges(
    topology,
    changesWith((partition) => followers.get(partition) ?? []),
  );
  if (recovered.kind === "refused") return recovered;
  const forgotten = recovered.topology.partitions.findIndex(
    (one, id) => !hasMajority(one) && !stuck.includes(id),
  );
  if (forgotten !== -1) throw new FailedAssertion("R33", "the plan leaves it without a majority", forgotten);
  const plan = planMoves(recovered.topology, [], bytesOf);
  if (plan.kind === "refused") return plan;
  const targets = new Map(plan.targets.map(({ partition, replicas }) => [partition, replicas]));
  const learnersOf = (partition: PartitionId): readonly NodeId[] => {
    const there = followers.get(partition) ?? [];
    return there.length === 0 ? there : (targets.get(partition) ?? there);
  };
  return {
    kind: "recovery",
    basedOn: topology.epoch,
    epochMin: Math.max(...[...states.values()].map(({ epochBound }) => epochBound)) + 1,
    lost: lost.map((nodeId) => memberOf(topology, nodeId)!),
    survivors,
    system,
    partitions,
    emptied,
    unrecorded: unrecordedChildren(topology, states).filter(
      (child) => !hasMajority(topology.partitions[parentOf(topology.foundingCount, child)]),
    ),
    stuck,
    changes: changesWith(learnersOf),
    targets: plan.targets,
  };
}

/** Returns the changes that carry out the plan, to be applied together. `id` identifies the new lineage. */
export function recoveryOf(plan: RecoveryPlan, id: string): TopologyChange[] {
  const { changes, targets, basedOn, epochMin, lost } = plan;
  return [
    ...changes,
    { kind: "commitPlan", basedOn, targets },
    { kind: "beginLineage", id, epochMin, lost: lost.map(({ nodeId }) => nodeId) },
  ];
}

/** Returns the topology with the highest epoch among the survivors. */
export function newestOf(states: ReadonlyMap<NodeId, SurvivorState>): Topology | undefined {
  let newest: Topology | undefined;
  for (const { topology } of states.values())
    if (newest === undefined || topology.epoch > newest.epoch) newest = topology;
  return newest;
}

/** Every survivor must be able to adopt the result. And a plan based on the old lineage would discard the last recovery. */
function refuseIfDiverged(states: ReadonlyMap<NodeId, SurvivorState>, newest: Topology): Refused | undefined {
  const all = [...states].map(([nodeId, { topology }]) => ({ nodeId, topology }));
  const other = all.find(({ topology }) => !continues(topology, newest));
  if (other === undefined) return undefined;
  const isNewestOld = lastRecoveryOf(newest) < lastRecoveryOf(other.topology);
  const { nodeId, topology } = isNewestOld ? all.find((one) => one.topology === newest)! : other;
  const member = memberOf(topology, nodeId);
  return refused(
    "wrongState",
    `${member ? nameOf(member) : nodeId} missed an earlier recovery and cannot catch up: stop it and declare it lost too`,
  );
}

type Copy = Omit<RecoveredGroup, "lost">;

function recoverSystem(
  topology: Topology,
  states: ReadonlyMap<NodeId, SurvivorState>,
  isLost: (nodeId: NodeId) => boolean,
): RecoveredGroup | undefined {
  // Consider non-voters too. Every member replicates the system group's log, and a non-voter's copy may be ahead of a
  // voter's.
  const staying = topology.members.filter(({ nodeId, state }) => !isLost(nodeId) && state !== "leaving");
  const [best] = byLog(staying.map(({ nodeId }) => ({ survivor: nodeId, ...states.get(nodeId)!.system })));
  return best && { ...best, lost: topology.voters.filter(isLost) };
}

/**
 * Returns the voters' complete copies, most advanced log first. Falls back to the learners' copies if the voters have
 * none.
 */
function copiesOf(
  partition: PartitionId,
  configuration: PartitionConfiguration,
  states: ReadonlyMap<NodeId, SurvivorState>,
  isLost: (nodeId: NodeId) => boolean,
): Copy[] {
  const { voters, learners } = configurationOf(configuration);
  for (const nodes of [[...new Set(voters.flat())], learners]) {
    const there = nodes
      .filter((nodeId) => !isLost(nodeId))
      .flatMap((nodeId) => {
        const copy = states.get(nodeId)!.copies.get(partition);
        return copy === undefined ? [] : [{ survivor: nodeId, ...copy }];
      });
    const copies = byLog(there);
    if (copies.length > 0) return copies;
  }
  return [];
}

/** Cutovers come in order (L13). So one cutover in any log proves all earlier ones, even those that no survivor has. */
function unrecordedChildren(
  { partitionCount }: Topology,
  states: ReadonlyMap<NodeId, SurvivorState>,
): PartitionId[] {
  const last = Math.max(...[...states.values()].map(({ lastChild }) => lastChild));
  return Array.from({ length: last + 1 - partitionCount }, (_, i) => partitionCount + i);
}

function byLog(copies: readonly (CopyState & { readonly survivor: NodeId })[]): Copy[] {
  return copies
    .filter(({ complete }) => complete)
    .sort((a, b) => compareBallots(b.lastBallot, a.lastBallot) || b.lastIndex - a.lastIndex)
    .map(({ survivor, lastIndex, commitIndex }) => ({ survivor, lastIndex, commitIndex }));
}

/**
 * Returns a function that picks the least loaded node on which a partition can restart empty. The node must have no
 * rows of that partition, not even an incomplete copy. A replica of a child that has never had a copy of it will do (L19).
 */
function placerFor(
  topology: Topology,
  states: ReadonlyMap<NodeId, SurvivorState>,
  staying: readonly TopologyMember[],
): (partition: PartitionId) => NodeId | undefined {
  const loads = new Map(staying.map(({ nodeId }) => [nodeId, states.get(nodeId)!.copies.size]));
  const isBlank = (nodeId: NodeId, partition: PartitionId): boolean => {
    const { copies, leftovers } = states.get(nodeId)!;
    if (!takesPart(topology.partitions[partition]!, nodeId)) return !leftovers.includes(partition);
    return partition >= topology.foundingCount && (copies.get(partition)?.lastIndex ?? 0) === 0;
  };
  return (partition) => {
    // A replica of a child comes first, and best one that has the cutover, because it may still have a complete twin.
    const rankOf = ([nodeId, load]: [NodeId, number]): number =>
      takesPart(topology.partitions[partition]!, nodeId) ? -1 - states.get(nodeId)!.lastChild : load;
    const [best] = [...loads]
      .filter(([nodeId]) => isBlank(nodeId, partition))
      .sort((a, b) => rankOf(a) - rankOf(b));
    if (best === undefined) return undefined;
    const [nodeId, load] = best;
    loads.set(nodeId, load + 1);
    return nodeId;
  };
}

function nameOf({ name, nodeId }: TopologyMember): string {
  return `${name} (${nodeId})`;
}
