/**
 * The topology's part of a split (L13, L17). The partitions' own logs say whether a cutover or a cancel came first, and these
 * changes record that.
 */
import type { PartitionId } from "../../core/ids.js";
import { PARTITIONS_MAX, parentOf } from "../../core/partition-map.js";
import { CLUSTER_VERSION_4 } from "../../core/version.js";
import type { Topology } from "../../ring/topology.js";
import { refused, type Refused } from "./refusal.js";

export type SplitChange =
  /** Starts to double the number of partitions, or goes on with a doubling that was canceled. */
  | { readonly kind: "startSplit" }
  /** Lets the parents of the children below `openTo` begin. */
  | { readonly kind: "openSplits"; readonly openTo: number }
  /** Adds the next child, after its parent's log has cut over. */
  | { readonly kind: "recordCutover"; readonly child: PartitionId; readonly cutoverAtMs: number }
  /** `atMs` is the Unix time from which automatic splits rest. */
  | { readonly kind: "cancelSplit"; readonly atMs?: number | undefined }
  /** Ends the split. Every open partition's log must have canceled it. */
  | { readonly kind: "endSplit" };

/** Returns the number of partitions after the next split. */
export function countAfterSplit({ partitionCount }: Pick<Topology, "partitionCount">): number {
  return 2 ** (Math.floor(Math.log2(partitionCount)) + 1);
}

/** Applies the change and returns the new topology, without incrementing its epoch. */
export function changeBySplit(topology: Topology, change: SplitChange): Topology | Refused {
  if (change.kind === "startSplit") return start(topology);
  const { split, ...without } = topology;
  if (split === undefined) return refused("wrongState", "no split is under way");
  switch (change.kind) {
    case "openSplits":
      if (split.isCanceled || change.openTo <= split.openTo || change.openTo > split.count)
        return refused("wrongState", `the split cannot go on to ${change.openTo} partitions`);
      return { ...topology, split: { ...split, openTo: change.openTo } };
    case "recordCutover":
      if (change.child !== topology.partitionCount || change.child >= split.openTo)
        return refused("stale", `partition ${change.child} is not the next child`);
      return withChild(topology, change.cutoverAtMs);
    case "cancelSplit":
      if (change.atMs === undefined || topology.clusterVersion < CLUSTER_VERSION_4) return canceled(topology);
      return { ...canceled(topology), splitCanceledAtMs: Math.round(change.atMs) };
    case "endSplit":
      return without;
  }
}

/** Returns the topology with its split marked as canceled, if it has one. */
export function canceled(topology: Topology): Topology {
  const { split } = topology;
  return split === undefined ? topology : { ...topology, split: { ...split, isCanceled: true } };
}

function start(topology: Topology): Topology | Refused {
  const { partitionCount, partitions, members, epoch } = topology;
  const count = countAfterSplit(topology);
  if (topology.split !== undefined) return refused("wrongState", "a split is already under way");
  if (count > PARTITIONS_MAX)
    return refused("limitReached", `a cluster has at most ${PARTITIONS_MAX} partitions`);
  const isMoving = partitions.some(({ phase, target }) => phase !== "stable" || target !== undefined);
  if (isMoving || members.some(({ state }) => state === "leaving"))
    return refused("wrongState", "partitions are moving: wait until they have arrived");
  const { splitCanceledAtMs: _former, ...rest } = topology;
  return { ...rest, split: { id: epoch + 1, count, openTo: partitionCount, isCanceled: false } };
}

/**
 * The child begins on its parent's replicas, where the twins are, and in its recovery epoch (L12). Its time is after that of the
 * last cutover, whatever the clocks say (L21).
 */
function withChild(topology: Topology, cutoverAtMs: number): Topology {
  const { foundingCount, partitionCount, partitions, cutoverTimes } = topology;
  const parent = parentOf(foundingCount, partitionCount);
  const configuration = { ...partitions[parent]!, epoch: partitions[parent]!.epoch + 1 };
  return {
    ...topology,
    partitionCount: partitionCount + 1,
    partitions: [...partitions.with(parent, configuration), configuration],
    cutoverTimes: [...cutoverTimes, Math.max(cutoverAtMs, (cutoverTimes.at(-1) ?? 0) + 1)],
  };
}
