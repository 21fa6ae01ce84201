/**
 * Chooses stand-ins for unavailable voters. While a voter is down, the next node on the ring stores the writes it
 * misses, so recent writes still have the full number of copies.
 *
 * Source: DeCandia et al., "Dynamo" (SOSP 2007), section 4.6 (hinted handoff). In Dynamo a stand-in counts toward the
 * quorum (sloppy quorum). Here it never does, and it only stores committed entries (docs/protocol.md, R9 and R20).
 */
import type { NodeId } from "../core/ids.js";
import { votersOf, type Configuration } from "./configuration.js";
import type { Topology, TopologyMember } from "./topology.js";
import { walkRing } from "./walk.js";

export type RingNode = Pick<TopologyMember, "nodeId" | "machine">;

/** A topology's members in ring order, starting from each partition's point. */
export class RingOrder {
  readonly #members: readonly RingNode[];
  readonly #walks: readonly Uint16Array[];

  constructor(topology: Topology) {
    this.#members = topology.members;
    this.#walks = walkRing(topology.members, topology);
  }

  of(partition: number): RingNode[] {
    return Array.from(this.#walks[partition]!, (node) => this.#members[node]!);
  }
}

/**
 * Maps each unavailable voter, in preference order, to the next node in `ring` that is available and on a machine
 * without a replica or another stand-in (S17). Voters are omitted if no such node is left.
 */
export function standInsOf(
  configuration: Configuration,
  ring: readonly RingNode[],
  isAway: (nodeId: NodeId) => boolean,
): Map<NodeId, NodeId> {
  const replicas = [...votersOf(configuration), ...configuration.learners];
  const used = new Set(ring.filter(({ nodeId }) => replicas.includes(nodeId)).map(({ machine }) => machine));
  const standIns = new Map<NodeId, NodeId>();
  for (const voter of votersOf(configuration).filter(isAway)) {
    const standIn = ring.find(({ nodeId, machine }) => !used.has(machine) && !isAway(nodeId));
    if (standIn === undefined) break;
    standIns.set(voter, standIn.nodeId);
    used.add(standIn.machine);
  }
  return standIns;
}
