/**
 * Computes the statistics in docs/adr/0004-placement.md: how even a placement is and how much moves when a node joins
 * or leaves, for various numbers of nodes, zones, partitions and replicas.
 */
import { fairShares, roundedUp } from "../../ring/fair-share.js";
import { place, type PlacementMember } from "../../ring/placement.js";

export interface Shape {
  readonly nodes: number;
  readonly zones: number;
  readonly partitionCount: number;
  readonly replicationFactor: number;
}

export interface Stats {
  /** Highest ratio of a node's load to its bound, max(1.05 * share, share rounded up). Must be at most 1. */
  readonly loadOverBound: number;
  /** Replicas moved to a node that did not hold the partition, divided by the ideal number. */
  readonly joinMoves: number;
  readonly leaveMoves: number;
  /**
   * The largest number of partitions for which one node is the first replica, divided by ceil(partitionCount / nodes).
   */
  readonly firstsOverShare: number;
  /** Number of partitions whose first replica changed in the join, divided by the new node's share rounded up. */
  readonly firstsMoved: number;
}

/** Returns members whose names spread over the ring like real ones. Node i is in zone i modulo `zones`. */
export function membersOf({ nodes, zones }: Pick<Shape, "nodes" | "zones">): PlacementMember[] {
  return Array.from({ length: nodes }, (_, i) => ({
    nodeId: `node-${String(i).padStart(3, "0")}`,
    zone: `zone-${i % zones}`,
    machine: `machine-${i}`,
    weight: 1,
  }));
}

export function countHolders(placement: readonly (readonly string[])[]): Map<string, number> {
  const loads = new Map<string, number>();
  for (const nodeId of placement.flat()) loads.set(nodeId, (loads.get(nodeId) ?? 0) + 1);
  return loads;
}

/** Counts the replicas in `after` on nodes that did not hold the partition in `before`. */
export function replicasMoved(
  before: readonly (readonly string[])[],
  after: readonly (readonly string[])[],
): number {
  return after.reduce(
    (sum, replicas, partition) =>
      sum + replicas.filter((nodeId) => !before[partition]!.includes(nodeId)).length,
    0,
  );
}

/**
 * Returns the fewest replica moves needed between two fair placements, ignoring rounding. This is the sum of the
 * increases in the nodes' shares.
 */
export function idealMoves(
  before: readonly PlacementMember[],
  after: readonly PlacementMember[],
  shape: Shape,
): number {
  const sharesOf = (members: readonly PlacementMember[]): Map<string, number> => {
    const shares = fairShares(members, {
      partitionCount: shape.partitionCount,
      replicas: Math.min(shape.replicationFactor, members.length),
    });
    return new Map(members.map(({ nodeId }, i) => [nodeId, shares[i]!]));
  };
  const old = sharesOf(before);
  return [...sharesOf(after)].reduce(
    (sum, [nodeId, share]) => sum + Math.max(0, share - (old.get(nodeId) ?? 0)),
    0,
  );
}

export function statsOf(shape: Shape): Stats {
  const { partitionCount, replicationFactor } = shape;
  const members = membersOf(shape);
  const more = membersOf({ ...shape, nodes: shape.nodes + 1 });
  const before = place({ members, partitionCount, replicationFactor });
  const joined = place({ members: more, partitionCount, replicationFactor, previous: before });
  const left = place({ members, partitionCount, replicationFactor, previous: joined });

  const shares = fairShares(members, {
    partitionCount,
    replicas: Math.min(replicationFactor, members.length),
  });
  const worst = (placement: readonly (readonly string[])[]): number => {
    const loads = countHolders(placement);
    return Math.max(
      ...members.map(
        ({ nodeId }, i) => (loads.get(nodeId) ?? 0) / Math.max(1.05 * shares[i]!, roundedUp(shares[i]!)),
      ),
    );
  };
  const firsts = countHolders(before.map((replicas) => replicas.slice(0, 1)));
  const firstsBefore = before.map((replicas) => replicas.slice(0, 1));
  const firstsJoined = joined.map((replicas) => replicas.slice(0, 1));
  return {
    loadOverBound: Math.max(worst(before), worst(left)),
    joinMoves: over(replicasMoved(before, joined), idealMoves(members, more, shape)),
    leaveMoves: over(replicasMoved(joined, left), idealMoves(more, members, shape)),
    firstsOverShare: Math.max(...firsts.values()) / Math.ceil(partitionCount / shape.nodes),
    firstsMoved: over(
      replicasMoved(firstsBefore, firstsJoined),
      Math.ceil(partitionCount / (shape.nodes + 1)),
    ),
  };
}

/** Returns moved / ideal, treating 0 / 0 as 0. */
function over(moved: number, ideal: number): number {
  return moved === 0 ? 0 : moved / ideal;
}

/** Renders the table that ADR 0004 cites. */
export function statsTable(): string {
  const rows = [3, 4, 5, 6, 10, 30, 50, 100].flatMap((nodes) =>
    [64, 256, 1024].map((partitionCount) => {
      const stats = [1, 2, 3, 5]
        .filter((zones) => zones <= nodes)
        .flatMap((zones) =>
          [2, 3, 5].map((replicationFactor) => statsOf({ nodes, zones, partitionCount, replicationFactor })),
        );
      const worst = (of: (stat: Stats) => number): string => Math.max(...stats.map(of)).toFixed(3);
      const cells = [
        nodes,
        partitionCount,
        worst(({ loadOverBound }) => loadOverBound),
        worst(({ joinMoves }) => joinMoves),
        worst(({ leaveMoves }) => leaveMoves),
        worst(({ firstsOverShare }) => firstsOverShare),
        worst(({ firstsMoved }) => firstsMoved),
      ];
      return `| ${cells.join(" | ")} |`;
    }),
  );
  return [
    "The worst result over 1, 2, 3 and 5 zones and 2, 3 and 5 replicas, for Q partitions.",
    "load / bound: the largest load over the bound of ADR 0004.",
    "moves / ideal: what moves when one node joins, and when it leaves again, over the change of the shares.",
    "firsts: the same for first positions.",
    "",
    "| nodes | Q | load / bound | join: moves / ideal | leave: moves / ideal | firsts / share | firsts moved / ideal |",
    "| --- | --- | --- | --- | --- | --- | --- |",
    ...rows,
    "",
  ].join("\n");
}
