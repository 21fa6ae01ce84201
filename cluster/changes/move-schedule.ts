/**
 * Picks the next step of each move as a pure function of the topology and the nodes' reports, so any node can take over
 * scheduling at any time. If two nodes schedule concurrently, they request the same steps, and `partition-change.ts`
 * applies each only once.
 *
 * To prevent two disjoint majorities (R30), step k+1 starts only when a majority of every voter set in step k has
 * persisted epoch k. Those nodes reject lower epochs, so no quorum from step k-1 can still commit.
 */
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import { configurationOf, isQuorum, majorityOf, sourceFor } from "../../ring/configuration.js";
import type { MembershipChange } from "./membership-change.js";
import { sameSet, type PartitionChange } from "./partition-change.js";
import {
  fencedNodes,
  sameNodes,
  takesPart,
  type PartitionConfiguration,
  type Topology,
  openParentsOf,
} from "../../ring/topology.js";

/**
 * Limits on concurrent moves. A move counts toward `total` until it finishes, but toward `perSource` and `perTarget`
 * only while it is copying.
 */
export interface MoveLimits {
  readonly total: number;
  /** Maximum concurrent copies from one node. */
  readonly perSource: number;
  /** Maximum concurrent copies to one node. */
  readonly perTarget: number;
}

export interface MoveObservation {
  /** The highest partition epoch that each node is known to have persisted, by node and partition. */
  readonly persisted: ReadonlyMap<NodeId, Readonly<Record<PartitionId, Epoch>>>;
  /** For each partition, the learners that have a full copy and an up-to-date log in the current epoch. */
  readonly matched: ReadonlyMap<PartitionId, ReadonlySet<NodeId>>;
  /**
   * For each partition, the latest epoch in which its leader has committed an OPEN, the entry that starts a leader's
   * ballot (R3, R30).
   */
  readonly opened: ReadonlyMap<PartitionId, Epoch>;
  readonly reachable: ReadonlySet<NodeId>;
  /** The nodes whose disk is almost full (S31). */
  readonly full?: ReadonlySet<NodeId>;
  /**
   * Whether a majority of the system group has persisted the last voter change. If not, a restart could bring back the
   * old voter set, so a removed voter must keep running.
   */
  readonly votersSettled: boolean;
}

export interface Transfer {
  readonly partition: PartitionId;
  readonly source: NodeId;
  readonly target: NodeId;
}

export interface MoveSchedule {
  /** Steps that can all be taken now, in any order. */
  readonly changes: readonly (PartitionChange | MembershipChange)[];
  /** Copies that should be running now. */
  readonly transfers: readonly Transfer[];
  /** Human-readable reasons why the other moves are blocked. */
  readonly waiting: readonly { readonly partition: PartitionId; readonly reason: string }[];
}

export function scheduleMoves(
  topology: Topology,
  observation: MoveObservation,
  limits: MoveLimits,
): MoveSchedule {
  const changes: (PartitionChange | MembershipChange)[] = [];
  const waiting: { partition: PartitionId; reason: string }[] = [];
  const running = new RunningMoves(limits);
  const splitting = openParentsOf(topology);
  const moves: Move[] = [];
  for (const [partition, configuration] of topology.partitions.entries()) {
    // A partition that may have begun to split does not move (L17).
    if (!splitting.includes(partition)) moves.push({ partition, configuration });
    else if (configuration.target !== undefined)
      waiting.push({ partition, reason: "its split is being canceled" });
  }

  for (const move of moves.filter(({ configuration }) => configuration.phase !== "stable")) {
    running.add(transfersOf(move, observation));
    const step = stepUnderWay(move, observation);
    if (typeof step === "string") waiting.push({ partition: move.partition, reason: step });
    else changes.push(step);
  }
  const transfers = [...running.transfers];
  const fenced = fencedNodes(topology);
  const missing = ({ configuration }: Move): number =>
    configuration.replicas.filter((nodeId) => fenced.has(nodeId) || !observation.reachable.has(nodeId))
      .length;
  const toBegin = moves
    .filter(({ configuration }) => configuration.phase === "stable" && configuration.target !== undefined)
    // Start with the partitions that have lost the most replicas.
    .sort((a, b) => missing(b) - missing(a) || a.partition - b.partition);
  for (const move of toBegin) {
    const step = firstStep(move, observation, running);
    if (typeof step === "string") waiting.push({ partition: move.partition, reason: step });
    else changes.push(step);
  }
  return {
    changes: [...changes, ...membershipSteps(topology, observation)],
    transfers,
    waiting,
  };
}

/**
 * Whether a node may delete its copy of a partition. The node must no longer be in the partition's configuration, and a
 * majority of the replicas must have persisted that configuration, so that no request can still be served from the copy
 * (R30).
 */
export function mayDropData(
  partition: PartitionId,
  nodeId: NodeId,
  { partitions }: Topology,
  { persisted }: Pick<MoveObservation, "persisted">,
): boolean {
  const configuration = partitions[partition]!;
  return (
    configuration.phase === "stable" &&
    !takesPart(configuration, nodeId) &&
    isSettled({ partition, configuration }, persisted)
  );
}

interface Move {
  readonly partition: PartitionId;
  readonly configuration: PartitionConfiguration;
}

/** Prefix of the status message of a move that is still copying data. */
export const WAITING_FOR_COPY = "waiting for the copy to";

/** Returns the next step of a move in progress, or the reason it is waiting. */
function stepUnderWay(
  move: Move,
  { persisted, matched, opened, reachable, full }: MoveObservation,
): PartitionChange | string {
  const { partition, configuration } = move;
  const { epoch, next = [], target, phase } = configuration;
  if (target === undefined || !sameNodes(target, next)) return { kind: "cancelMove", partition, epoch };
  if (!isSettled(move, persisted)) return `waiting for a majority to store epoch ${epoch} (${phase})`;
  if (phase === "learners") {
    const behind = addedNodes(configuration).filter((nodeId) => matched.get(partition)?.has(nodeId) !== true);
    const crowded = behind.find((nodeId) => full?.has(nodeId));
    if (crowded !== undefined) return `the disk of ${crowded} is almost full`;
    if (behind.length > 0) return `${WAITING_FOR_COPY} ${behind.join(", ")}`;
    // Nodes may have failed during the copy, and from here on every write needs a majority of the new replicas too.
    const absent = next.filter((nodeId) => !reachable.has(nodeId));
    if (next.length - absent.length < majorityOf(next.length))
      return `waiting for ${absent.join(", ")} to come back`;
    return { kind: "enterJoint", partition, epoch };
  }
  if ((opened.get(partition) ?? 0) < epoch) return `waiting for a leader in epoch ${epoch}`;
  return { kind: "finishMove", partition, epoch };
}

function firstStep(
  move: Move,
  observation: MoveObservation,
  running: RunningMoves,
): PartitionChange | string {
  const { partition, configuration } = move;
  const { epoch, replicas, target = [] } = configuration;
  if (!isSettled(move, observation.persisted)) return `waiting for a majority to store epoch ${epoch}`;
  if (sameSet(replicas, target)) return { kind: "reorder", partition, epoch };
  const absent = target.filter((nodeId) => !observation.reachable.has(nodeId));
  if (absent.length > 0) return `${absent.join(", ")} is unreachable`;
  const moving: Move = { partition, configuration: { ...configuration, phase: "learners", next: target } };
  if (!replicas.some((nodeId) => observation.reachable.has(nodeId))) {
    return "no replica to copy from is reachable";
  }
  const crowded = addedNodes(moving.configuration).find((nodeId) => observation.full?.has(nodeId));
  if (crowded !== undefined) return `the disk of ${crowded} is almost full`;
  const transfers = transfersOf(moving, observation);
  const full = running.obstacleTo(transfers);
  if (full !== undefined) return full;
  running.add(transfers);
  return { kind: "addLearners", partition, epoch };
}

/** Whether a majority of each voter set has persisted the configuration. */
function isSettled({ partition, configuration }: Move, persisted: MoveObservation["persisted"]): boolean {
  return isQuorum(
    configurationOf(configuration),
    (nodeId) => (persisted.get(nodeId)?.[partition] ?? 0) >= configuration.epoch,
  );
}

/** Returns the nodes that the move adds. */
function addedNodes({ replicas, next = [] }: PartitionConfiguration): NodeId[] {
  return next.filter((nodeId) => !replicas.includes(nodeId));
}

/** The copies that a move still needs. */
function transfersOf(
  { partition, configuration }: Move,
  { matched, reachable }: MoveObservation,
): Transfer[] {
  const known = configurationOf(configuration);
  return known.learners
    .filter((nodeId) => matched.get(partition)?.has(nodeId) !== true)
    .flatMap((target) => {
      const source = sourceFor(target, known, (nodeId) => reachable.has(nodeId));
      return source === undefined ? [] : [{ partition, source, target }];
    });
}

/** Activates joining members that have all their partitions, and drops leaving members that have none left. */
function membershipSteps(topology: Topology, { votersSettled }: MoveObservation): MembershipChange[] {
  const holding = new Set<NodeId>();
  const awaiting = new Set<NodeId>();
  for (const { replicas, next = [], target = [] } of topology.partitions) {
    for (const nodeId of replicas) holding.add(nodeId);
    for (const nodeId of [...next, ...target]) if (!replicas.includes(nodeId)) awaiting.add(nodeId);
  }
  return topology.members.flatMap(({ nodeId, state }): MembershipChange[] => {
    if (awaiting.has(nodeId)) return [];
    if (state === "joining" && holding.has(nodeId)) return [{ kind: "activate", nodeId }];
    const idle = !holding.has(nodeId) && !topology.voters.includes(nodeId);
    return state === "leaving" && idle && votersSettled ? [{ kind: "drop", nodeId }] : [];
  });
}

/** Tracks moves in progress against the limits. */
class RunningMoves {
  readonly transfers: Transfer[] = [];
  readonly #limits: MoveLimits;
  #count = 0;

  constructor(limits: MoveLimits) {
    this.#limits = limits;
  }

  add(transfers: readonly Transfer[]): void {
    this.#count++;
    this.transfers.push(...transfers);
  }

  /** Returns why a new move with these copies must wait, or undefined if it can start. */
  obstacleTo(transfers: readonly Transfer[]): string | undefined {
    const { total, perSource, perTarget } = this.#limits;
    if (this.#count >= total) return `${total} moves are already in progress`;
    for (const { source, target } of transfers) {
      if (this.transfers.filter((other) => other.source === source).length >= perSource) {
        return `${source} is already the source of ${perSource} copies`;
      }
      if (this.transfers.filter((other) => other.target === target).length >= perTarget) {
        return `${target} is already the target of ${perTarget} copies`;
      }
    }
    return undefined;
  }
}
