/**
 * Picks the next steps of a split, as a pure function of the topology and the nodes' reports. So any node can continue a split at
 * any time, and two can do so at once.
 */
import type { NodeId, PartitionId } from "../../core/ids.js";
import { parentOf } from "../../core/partition-map.js";
import { openParentsOf, stayingMembers, type Split, type Topology } from "../../ring/topology.js";
import type { SplitChange } from "./split-change.js";

/** A node has at most this many twins and partitions whose halves are not swept yet. Each takes space twice. */
export const TWINS_MAX = 4;

/** What a node reports while a split is under way. */
export interface SplitReport {
  readonly id: number;
  /** The number of partitions in the node's topology. */
  readonly partitionCount: number;
  /** The number of partitions that the node's store has families for (L14). */
  readonly families: number;
  /** By parent. */
  readonly twins: readonly {
    readonly partition: PartitionId;
    readonly isComplete: boolean;
    readonly lacksRoom: boolean;
    readonly bytes: number;
  }[];
  /** The node's partitions that still have rows of their other half (L16). */
  readonly unswept: readonly PartitionId[];
}

export interface SplitSteps {
  /** The node that should reopen its store now. */
  readonly grow?: NodeId | undefined;
  /** To be sent to the logs of open partitions. Only the first of these can be cut over. */
  readonly commands: readonly {
    readonly partition: PartitionId;
    readonly step: "begin" | "cutover" | "cancel";
  }[];
  /** To be committed after the commands have succeeded. */
  readonly change?: SplitChange | undefined;
  /** What the split waits for, as the end of a sentence. */
  readonly waitingFor: string;
}

/** `reports` has those of the reachable nodes that are about this split. */
export function scheduleSplit(
  topology: Topology,
  split: Split,
  reports: ReadonlyMap<NodeId, SplitReport>,
): SplitSteps {
  const open = openParentsOf(topology);
  if (split.isCanceled) {
    const commands = open.map((partition) => ({ partition, step: "cancel" as const }));
    return { commands, change: { kind: "endSplit" }, waitingFor: "the partitions to cancel it" };
  }
  const nameOf = (id: NodeId): string => topology.members.find(({ nodeId }) => nodeId === id)!.name;
  const members = stayingMembers(topology).map(({ nodeId }) => nodeId);
  const silent = members.find((nodeId) => !reports.has(nodeId));
  const small = members.find((nodeId) => (reports.get(nodeId)?.families ?? Infinity) < split.count);
  const twinsOf = (partition: PartitionId) =>
    topology.partitions[partition]!.replicas.map((nodeId) => ({
      nodeId,
      twin: reports.get(nodeId)?.twins.find((twin) => twin.partition === partition),
    }));
  const [next] = open;
  const awaited =
    next === undefined ? undefined : twinsOf(next).find(({ twin }) => twin?.isComplete !== true);
  // The next partition is always asked, because it may have been cut over by a node that then failed to record that.
  const commands = open
    .filter((partition) => partition === next || twinsOf(partition).every(({ twin }) => twin === undefined))
    .map((partition) => ({
      partition,
      step: partition === next && !awaited ? ("cutover" as const) : ("begin" as const),
    }));
  if (silent !== undefined) return { commands, waitingFor: `${nameOf(silent)} to reply` };
  // One node at a time, so that every partition keeps its majority.
  if (small !== undefined)
    return { grow: small, commands, waitingFor: `${nameOf(small)} to reopen its store` };
  const isSwept = [...reports.values()].every(
    ({ partitionCount, unswept }) => partitionCount === split.count && unswept.length === 0,
  );
  const openTo = openedTo(topology, split, reports);
  const change: SplitChange | undefined =
    openTo > split.openTo ? { kind: "openSplits", openTo } : isSwept ? { kind: "endSplit" } : undefined;
  if (next === undefined) return { commands, change, waitingFor: "the halves to delete each other's rows" };
  if (awaited === undefined)
    return {
      commands,
      change,
      waitingFor: `the transactions and index updates of partition ${next} to pause`,
    };
  const what = awaited.twin?.lacksRoom === true ? "have disk space for a copy of" : "copy";
  return { commands, change, waitingFor: `${nameOf(awaited.nodeId)} to ${what} partition ${next}` };
}

/** Returns the number below which children may be begun, so that no node exceeds `TWINS_MAX`. */
function openedTo(topology: Topology, split: Split, reports: ReadonlyMap<NodeId, SplitReport>): number {
  const { foundingCount, partitionCount, partitions } = topology;
  const loads = new Map<NodeId, number>();
  for (const [nodeId, report] of reports) {
    // A node that has not heard of a cutover does not report its halves yet.
    const unheard = Math.max(0, partitionCount - report.partitionCount);
    loads.set(nodeId, Math.ceil(report.unswept.length / 2) + unheard);
  }
  for (let child = partitionCount; child < split.count; child++) {
    const { replicas } = partitions[parentOf(foundingCount, child)]!;
    if (child >= split.openTo && replicas.some((nodeId) => (loads.get(nodeId) ?? 0) >= TWINS_MAX))
      return child;
    for (const nodeId of replicas) loads.set(nodeId, (loads.get(nodeId) ?? 0) + 1);
  }
  return split.count;
}
