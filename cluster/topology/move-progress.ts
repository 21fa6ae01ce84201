/**
 * Tracks the progress of the committed plan by watching topology updates. The counts reset when moves start after an
 * idle period.
 */
import type { NodeId, PartitionId } from "../../core/ids.js";
import { sameNodes, type PartitionConfiguration, type Topology } from "../../ring/topology.js";

export type MoveView = ReturnType<typeof viewOf>;

interface Move {
  readonly bytes: number;
  /** When copying started. Undefined until then. */
  readonly sinceMs: number | undefined;
  readonly configuration: PartitionConfiguration;
}

export class MoveProgress {
  #sinceMs = 0;
  #done = 0;
  #bytesDone = 0;
  /** Moves that have not finished yet. */
  #left = new Map<PartitionId, Move>();

  /** Updates the progress. Call this with every new topology, in order. */
  observe(topology: Topology, bytesOf: (partition: PartitionId) => number, nowMs: number): void {
    const left = new Map<PartitionId, Move>();
    for (const [partition, configuration] of topology.partitions.entries()) {
      if (!isToMove(configuration)) continue;
      const known = this.#left.get(partition);
      const bytes = known?.bytes ?? addedNodes(configuration).length * bytesOf(partition);
      const sinceMs = configuration.phase === "stable" ? undefined : (known?.sinceMs ?? nowMs);
      left.set(partition, { bytes, sinceMs, configuration });
    }
    if (this.#left.size === 0 && left.size > 0) {
      this.#sinceMs = nowMs;
      this.#done = 0;
      this.#bytesDone = 0;
    }
    for (const [partition, { bytes, configuration }] of this.#left) {
      if (left.has(partition)) continue;
      // If the partition did not end up on its target, the move was canceled.
      const { next = [], target = next } = configuration;
      if (!sameNodes(topology.partitions[partition]!.replicas, target)) continue;
      this.#done++;
      this.#bytesDone += bytes;
    }
    this.#left = left;
  }

  /**
   * Returns the current progress. `copiedOf` gives the number of bytes that a partition's learners are known to have
   * received.
   */
  view(nowMs: number, copiedOf: (partition: PartitionId) => number) {
    const moves = [...this.#left].map(([partition, move]) =>
      viewOf(partition, move, { nowMs, copied: copiedOf(partition) }),
    );
    const copied = moves.reduce((sum, { bytesDone }) => sum + bytesDone, 0);
    const bytes = moves.reduce((sum, move) => sum + move.bytes, 0);
    // Count each move in progress as a fraction, according to how much has been copied.
    const begun = moves.reduce((sum, move) => sum + (move.bytes > 0 ? move.bytesDone / move.bytes : 0), 0);
    const done = this.#done + begun;
    const left = moves.length - begun;
    const isKnown = moves.length > 0 && done > 0;
    return {
      partitionsDone: this.#done,
      partitionsLeft: moves.length,
      /** Estimated bytes copied and remaining. */
      bytesDone: this.#bytesDone + copied,
      bytesLeft: bytes - copied,
      /**
       * Time remaining, estimated from the rate so far. Undefined if there has been no progress yet or nothing is left
       * to move.
       */
      msLeft: isKnown ? Math.round(((nowMs - this.#sinceMs) * left) / done) : undefined,
      moves,
    };
  }
}

function viewOf(
  partition: PartitionId,
  { bytes, sinceMs, configuration }: Move,
  { nowMs, copied }: { nowMs: number; copied: number },
) {
  const { phase, replicas } = configuration;
  const after = configuration.next ?? configuration.target ?? replicas;
  const bytesDone = phase === "joint" ? bytes : Math.min(bytes, copied);
  return {
    partition,
    /**
     * `waiting`: the move has not started. `learners`: data is being copied. `joint`: a quorum needs majorities of both
     * the old and the new replicas.
     */
    phase: phase === "stable" ? ("waiting" as const) : phase,
    /** The replicas being removed and added. */
    from: replicas.filter((nodeId) => !after.includes(nodeId)),
    to: addedNodes(configuration),
    /** Estimated total bytes, and bytes copied so far. */
    bytes,
    bytesDone,
    /** Time remaining, estimated from the rate so far. Undefined until something has been copied. */
    msLeft:
      bytesDone === 0 || sinceMs === undefined
        ? undefined
        : Math.round(((nowMs - sinceMs) * (bytes - bytesDone)) / bytesDone),
  };
}

/** Whether `topology` has a move that `before` lacks. */
export function hasNewMoves(topology: Topology, before: Topology): boolean {
  return topology.partitions.some((each, i) => isToMove(each) && !isToMove(before.partitions[i] ?? each));
}

function isToMove({ phase, target }: PartitionConfiguration): boolean {
  return phase !== "stable" || target !== undefined;
}

function addedNodes({ replicas, next, target }: PartitionConfiguration): NodeId[] {
  return (target ?? next ?? []).filter((nodeId) => !replicas.includes(nodeId));
}
