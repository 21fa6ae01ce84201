/** The changes by which leaders and replicas follow the load (S32, S34). `load-plan.ts` chooses them. */
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import { CLUSTER_VERSION_4 } from "../../core/version.js";
import { sharingOf } from "../../ring/machines.js";
import {
  memberOf,
  planEpochOf,
  TOPOLOGY_LIMITS,
  withLeader,
  type Balancing,
  type LoadMove,
  type PartitionConfiguration,
  type Topology,
} from "../../ring/topology.js";
import { zoneBounds, zonesOf } from "../../ring/zones.js";
import { refused, type Refused } from "./refusal.js";

export type LoadChange =
  /** Begins moves that were chosen for the topology at epoch `basedOn`. */
  | {
      readonly kind: "followLoad";
      readonly basedOn: Epoch;
      readonly atMs: number;
      readonly moves: readonly LoadMove[];
    }
  /** Clears the target that a replica's move has set, so that the move is canceled. */
  | { readonly kind: "abandonCopy"; readonly partition: PartitionId }
  | { readonly kind: "pauseBalancing"; readonly isPaused: boolean };

const UNUSED: Balancing = { isPaused: false, moves: [], copying: [] };
const NEEDS_UPGRADE = `it needs cluster version ${CLUSTER_VERSION_4}, which "covey upgrade finish" sets`;

/** Applies the change and returns the new topology, without incrementing its epoch. */
export function changeByLoad(topology: Topology, change: LoadChange): Topology | Refused {
  const { balancing = UNUSED, partitions } = topology;
  if (topology.clusterVersion < CLUSTER_VERSION_4)
    return refused("unsupportedVersion", `the load is not balanced yet: ${NEEDS_UPGRADE}`);
  switch (change.kind) {
    case "pauseBalancing":
      return { ...topology, balancing: { ...balancing, isPaused: change.isPaused } };
    case "abandonCopy": {
      if (!balancing.copying.includes(change.partition))
        return refused("wrongState", `partition ${change.partition} is not moving because of its load`);
      const { target: _former, ...partition } = partitions[change.partition]!;
      return { ...topology, partitions: partitions.with(change.partition, partition) };
    }
    case "followLoad":
      return followLoad(topology, change);
  }
}

/** Says why this topology allows no move for the load, or returns undefined. */
export function obstacleToBalancing(topology: Topology): string | undefined {
  const { clusterVersion, balancing = UNUSED, split, members, partitions } = topology;
  if (clusterVersion < CLUSTER_VERSION_4) return NEEDS_UPGRADE;
  if (balancing.isPaused) return "an operator has paused it";
  if (split !== undefined) return "partitions are splitting";
  const changing = members.find(({ state }) => state !== "active");
  if (changing !== undefined) return `${changing.name} is ${changing.state}`;
  const isPlanned = ({ phase, target }: PartitionConfiguration, id: PartitionId): boolean =>
    (phase !== "stable" || target !== undefined) && !balancing.copying.includes(id);
  return partitions.some(isPlanned) ? "partitions are moving" : undefined;
}

/** Returns a test of whether replicas are on different machines (S17), and in as many zones as a plan would put them. */
export function spreadTestOf({ members }: Topology): (replicas: readonly NodeId[]) => boolean {
  const sharesMachine = sharingOf(members);
  const { zoneOf, sizes } = zonesOf(members);
  const zones = new Map(members.map(({ nodeId }, i) => [nodeId, zoneOf[i]]));
  return (replicas) =>
    !sharesMachine(replicas) &&
    zoneBounds(sizes, replicas.length).every(({ low, high }, zone) => {
      const { length } = replicas.filter((nodeId) => zones.get(nodeId) === zone);
      return low <= length && length <= high;
    });
}

/** Carries the preferred leader through a step of a move. If it has lost its replica, the node in its place succeeds it. */
export function keepingLeader(
  { leader, replicas }: PartitionConfiguration,
  after: PartitionConfiguration,
): PartitionConfiguration {
  if (leader === undefined) return after;
  return withLeader(
    after,
    after.replicas.includes(leader) ? leader : after.replicas[replicas.indexOf(leader)],
  );
}

/** Returns `after.balancing`, brought up to date with the changes that led from `before` to `after`. */
export function balancingAfter(
  before: Topology,
  changes: readonly (LoadChange | { readonly kind: string })[],
  after: Topology,
): Balancing | undefined {
  if (after.balancing === undefined) return undefined;
  const { isPaused, moves, copying } = after.balancing;
  const keepsPlans = changes.every((change) =>
    "moves" in change
      ? change.moves.every(({ kind }) => kind === "leader")
      : change.kind === "pauseBalancing",
  );
  if (keepsPlans) return { isPaused, moves, copying, planEpoch: planEpochOf(before) };
  const isReplanned = changes.some(({ kind }) => kind === "commitPlan");
  const left = copying.filter((id) => !isReplanned && after.partitions[id]?.target !== undefined);
  return { isPaused, moves, copying: left };
}

function followLoad(
  topology: Topology,
  { basedOn, atMs, moves }: Extract<LoadChange, { kind: "followLoad" }>,
): Topology | Refused {
  const { epoch, balancing = UNUSED } = topology;
  if (basedOn !== epoch) return refused("stale", `the topology is at epoch ${epoch}, not ${basedOn}`);
  const obstacle = obstacleToBalancing(topology);
  if (obstacle !== undefined) return refused("wrongState", obstacle);
  const isSpread = spreadTestOf(topology);
  const partitions = [...topology.partitions];
  for (const { kind, partition: id, from, to } of moves) {
    const partition = partitions[id];
    if (partition === undefined) return refused("unknownPartition", `partition ${id} does not exist`);
    const { replicas } = partition;
    const target = replicas.map((nodeId) => (nodeId === from ? to : nodeId));
    const fits =
      kind === "leader" ? replicas.includes(to) : memberOf(topology, to) !== undefined && isSpread(target);
    if (!fits || from === to || !replicas.includes(from) || partition.target !== undefined)
      return refused("invalidReplicas", `the ${kind} of partition ${id} cannot move from ${from} to ${to}`);
    partitions[id] = kind === "leader" ? withLeader(partition, to) : { ...partition, target };
  }
  const begun = moves.map((move) => ({ ...move, epoch: epoch + 1, atMs }));
  const copies = moves.filter(({ kind }) => kind === "replica").map(({ partition }) => partition);
  return {
    ...topology,
    partitions,
    balancing: {
      ...balancing,
      moves: [...balancing.moves, ...begun].slice(-TOPOLOGY_LIMITS.loadMoves),
      copying: [...balancing.copying, ...copies],
    },
  };
}
