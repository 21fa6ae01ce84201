/**
 * Chooses a replica for a request from this node's local knowledge. A wrong guess costs an extra hop but never causes a
 * wrong result.
 */
import type { NodeId } from "../../core/ids.js";
import { nextInteger, type Random } from "../../core/random.js";
import type { ZonePreference } from "../../core/zone-preference.js";
import { isVoter } from "../consensus/quorum.js";
import { votersOf, type Configuration } from "../../ring/configuration.js";
import type { Transport } from "../transport.js";

export interface RoutingView {
  readonly self: NodeId;
  readonly transport: Pick<Transport, "isLinked">;
  readonly zonePreference: Pick<ZonePreference, "narrow">;
}

/**
 * Returns the target for a write or strong read: the leader if it is reachable, otherwise the preferred leader, or else the
 * first reachable voter.
 */
export function leaderOf(
  configuration: Configuration,
  leader: NodeId | undefined,
  { self, transport }: RoutingView,
): NodeId | undefined {
  // Ignore a remembered leader that is no longer a voter. It may date from an older configuration.
  const isLeader = leader !== undefined && isVoter(configuration, leader);
  if (isLeader && (leader === self || transport.isLinked(leader))) return leader;
  const preferred = configuration.leader;
  if (preferred !== undefined && (preferred === self || transport.isLinked(preferred))) return preferred;
  return votersOf(configuration).find((nodeId) => nodeId === self || transport.isLinked(nodeId));
}

/**
 * Returns the target for an eventual read: this node if it is a voter, otherwise a random reachable voter, preferably
 * in this zone.
 */
export function anyReplicaOf(
  configuration: Configuration,
  { self, transport, zonePreference }: RoutingView,
  random: Random,
  avoid: ReadonlySet<NodeId>,
): NodeId | undefined {
  const replicas = votersOf(configuration);
  if (replicas.includes(self) && !avoid.has(self)) return self;
  const reachable = replicas.filter((nodeId) => !avoid.has(nodeId) && transport.isLinked(nodeId));
  const there = zonePreference.narrow(reachable);
  return there.length === 0 ? undefined : there[nextInteger(random, there.length)];
}
