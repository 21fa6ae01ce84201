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
  readonly #members: Topology["members"];
  readonly #walks: readonly Uint16Array[];

  constructor(topology: Topology) {
    this.#members = topology.members;
    this.#walks = walkRing(topology.members, topology);
  }

  /** Returns the order for a later topology. Reuses this one if possible, because it is slow to compute for hundreds of members. */
  after(topology: Topology): RingOrder {
    const text = (members: Topology["members"]): string =>
      members.map((one) => `${one.nodeId} ${one.weight}`).join();
    const isSame =
      topology.partitionCount === this.#walks.length && text(topology.members) === text(this.#members);
    return isSame ? this : new RingOrder(topology);
  }

  /** Yields nothing for a child that this topology does not have yet. */
  *of(partition: number): Iterable<NodeId> {
    for (const node of this.#walks[partition] ?? []) yield this.#members[node]!.nodeId;
  }
}

/**
 * Maps each unavailable voter, in preference order, to the next node in `ring` that is available and on a machine
 * without a replica or another stand-in (S17). Voters are omitted if no such node is left.
 */
export function standInsOf(
  configuration: Configuration,
  ring: Iterable<NodeId>,
  {
    isAway,
    machineOf,
  }: { isAway: (nodeId: NodeId) => boolean; machineOf: (nodeId: NodeId) => string | undefined },
): Map<NodeId, NodeId> {
  const used = new Set([...votersOf(configuration), ...configuration.learners].map(machineOf));
  const away = votersOf(configuration).filter(isAway);
  const standIns = new Map<NodeId, NodeId>();
  for (const nodeId of ring) {
    if (standIns.size === away.length) break;
    if (used.has(machineOf(nodeId)) || isAway(nodeId)) continue;
    standIns.set(away[standIns.size]!, nodeId);
    used.add(machineOf(nodeId));
  }
  return standIns;
}
