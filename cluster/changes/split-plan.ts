/** Says what a split would take, or why it cannot begin. */
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import { sum } from "../../core/lists.js";
import { parentOf } from "../../core/partition-map.js";
import { stayingMembers, type Topology } from "../../ring/topology.js";
import { refused, type Refused } from "./refusal.js";
import { countAfterSplit } from "./split-change.js";
import { TWINS_MAX } from "./split-schedule.js";
import { applyChanges } from "./topology-change.js";

/** Rough figures for a cluster without clients. */
const REOPEN_MS = 1_000;
const CUTOVER_MS = 300;
const BYTES_PER_MS = 10_000;
/** A twin takes as much space as its parent, and compactions as much again. */
const ROOM_FACTOR = 2;

export interface SplitPlan {
  readonly kind: "plan";
  readonly basedOn: Epoch;
  /** The number of partitions before and after. */
  readonly from: number;
  readonly to: number;
  /** Estimates. `bytes` are copied on all nodes together, and `diskBytes` must be free on the node that needs most. */
  readonly bytes: number;
  readonly diskBytes: number;
  readonly durationMs: number;
}

export interface SplitContext {
  readonly isReachable: (nodeId: NodeId) => boolean;
  /** Estimates the size of one replica. */
  readonly bytesOf: (partition: PartitionId) => number;
  /** Returns a node's free disk space in bytes, if it is known. */
  readonly freeBytesOf: (nodeId: NodeId) => number | undefined;
}

/** Returns the free space that a node needs for twins of replicas of this size. */
export function roomForTwins(bytes: number): number {
  return ROOM_FACTOR * bytes;
}

export function planSplit(
  topology: Topology,
  { isReachable, bytesOf, freeBytesOf }: SplitContext,
): SplitPlan | Refused {
  const outcome = applyChanges(topology, [{ kind: "startSplit" }]);
  if (outcome.kind === "refused") return outcome;
  const { foundingCount, partitionCount: from, partitions, epoch } = topology;
  const to = countAfterSplit(topology);
  const parents = Array.from({ length: to - from }, (_, i) => parentOf(foundingCount, from + i));
  const members = stayingMembers(topology);
  const [copied, needed] = [[0], [0]];
  for (const { nodeId, name } of members) {
    if (!isReachable(nodeId))
      return refused(
        "unreachableMember",
        `${name} is unreachable: a split needs every node, so bring it back or remove it`,
      );
    const sizes = parents.filter((parent) => partitions[parent]!.replicas.includes(nodeId)).map(bytesOf);
    const room = roomForTwins(sum(sizes.toSorted((a, b) => b - a).slice(0, TWINS_MAX)));
    const free = freeBytesOf(nodeId) ?? Infinity;
    if (free < room)
      return refused(
        "limitReached",
        `${name} has ${megabytes(free)} of free disk space, but a split needs ${megabytes(room)} there`,
      );
    copied.push(sum(sizes));
    needed.push(room);
  }
  const durationMs =
    members.length * REOPEN_MS + parents.length * CUTOVER_MS + Math.max(...copied) / BYTES_PER_MS;
  const estimates = {
    bytes: sum(copied),
    diskBytes: Math.max(...needed),
    durationMs: Math.round(durationMs),
  };
  return { kind: "plan", basedOn: epoch, from, to, ...estimates };
}

function megabytes(bytes: number): string {
  return `${Math.ceil(bytes / 1e6)} MB`;
}
