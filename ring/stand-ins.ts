/**
 * Chooses stand-ins for unavailable voters. While a voter is down, the next node on the ring stores the writes it
 * misses, so recent writes still have the full number of copies.
 *
 * Source: DeCandia et al., "Dynamo" (SOSP 2007), section 4.6 (hinted handoff). In Dynamo a stand-in counts toward the
 * quorum (sloppy quorum). Here it never does, and it only stores committed entries (docs/protocol.md, R9 and R20).
 */
import type { NodeId } from "../core/ids.js";
import { votersOf, type Configuration } from "./configuration.js";
import type { Topology } from "./topology.js";
import { walkRing } from "./walk.js";

/** A topology's members in ring order, starting from each partition's point. */
export class RingOrder {
  readonly #nodeIds: readonly NodeId[];
  readonly #walks: readonly Uint16Array[];

  constructor({ members, partitionCount }: Topology) {
    this.#nodeIds = members.map(({ nodeId }) => nodeId);
    this.#walks = walkRing(members, partitionCount);
  }

  of(partition: number): NodeId[] {
    return Array.from(this.#walks[partition]!, (node) => this.#nodeIds[node]!);
  }
}

/**
 * Maps each unavailable voter, in preference order, to the next node in `ring` that is available, is not a replica and
 * is not already a stand-in. Voters are omitted if no such node is left.
 */
export function standInsOf(
  configuration: Configuration,
  ring: readonly NodeId[],
  isAway: (nodeId: NodeId) => boolean,
): Map<NodeId, NodeId> {
  const replicas = [...votersOf(configuration), ...configuration.learners];
  const free = ring.filter((nodeId) => !replicas.includes(nodeId) && !isAway(nodeId));
  const standIns = new Map<NodeId, NodeId>();
  for (const voter of votersOf(configuration).filter(isAway)) {
    const standIn = free.shift();
    if (standIn !== undefined) standIns.set(voter, standIn);
  }
  return standIns;
}
