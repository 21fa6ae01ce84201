/**
 * Says which members a node of a large cluster stays in touch with (S19). Both relations are symmetric, so two nodes with the
 * same topology agree on them.
 */
import type { NodeId } from "../core/ids.js";
import { takesPart, type Topology } from "./topology.js";

/** Up to this many members are a full mesh: each is linked to every other. */
const MESH_NODES_MAX = 16;

export interface Neighbors {
  /** The nodes that share a partition with this one, or vote with it in the system group. */
  readonly replicas: ReadonlySet<NodeId>;
  /** The nodes above plus the system group's voters. For a voter, all other members. */
  readonly all: ReadonlySet<NodeId>;
}

/** Returns the node's neighbors, or undefined in a full mesh. */
export function neighborsOf(
  { members, partitions, voters }: Topology,
  self: NodeId,
  meshNodesMax = MESH_NODES_MAX,
): Neighbors | undefined {
  if (members.length <= meshNodesMax) return undefined;
  const sharing = partitions
    .filter((partition) => takesPart(partition, self))
    .flatMap(({ replicas, next = [] }) => [...replicas, ...next]);
  const others = (nodes: NodeId[]) => new Set(nodes.filter((nodeId) => nodeId !== self));
  const withVoters = others([...sharing, ...voters]);
  if (!voters.includes(self)) return { replicas: others(sharing), all: withVoters };
  return { replicas: withVoters, all: others(members.map(({ nodeId }) => nodeId)) };
}
