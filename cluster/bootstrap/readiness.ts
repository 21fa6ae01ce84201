/**
 * Decides whether the nodes that this node can see are ready to bootstrap a cluster. There must be exactly the expected
 * number, none may already belong to a cluster, and their settings must agree. If they are not ready, the returned
 * reason tells the operator what to do.
 */
import type { ClusterId, NodeId } from "../../core/ids.js";

/** A node as seen through gossip before the cluster exists. */
export interface Candidate {
  readonly nodeId: NodeId;
  /** Unlike the id, the name survives a disk wipe. */
  readonly name: string;
  readonly clusterName: string;
  /** Number of bootstrap nodes that the node is configured to expect. */
  readonly expect: number;
  /** The cluster that the node's data directory belongs to. Absent until the directory is formatted. */
  readonly clusterId?: ClusterId | undefined;
}

export interface Seed {
  readonly address: string;
  /** The node at this address. Absent until one has responded. */
  readonly nodeId?: NodeId | undefined;
}

export interface InitialMember {
  readonly nodeId: NodeId;
  readonly name: string;
}

export type Readiness =
  /** `initialMembers` is sorted by id. The first node proposes, and the others take over in this order if it does not. */
  | { readonly kind: "ready"; readonly initialMembers: readonly InitialMember[] }
  | { readonly kind: "notReady"; readonly reason: string };

/**
 * Returns the bootstrap nodes, or the reason they are not ready. `others` are the currently reachable candidates, and
 * `seeds` are this node's configured seeds, in order.
 *
 * The first seed, if there is one, must be a bootstrap node. Nodes that share a seed list then cannot form a cluster on
 * each side of a network partition, even if there are more of them than expected.
 */
export function readinessOf(
  self: Candidate,
  others: readonly Candidate[],
  seeds: readonly Seed[],
): Readiness {
  const notReady = (reason: string): Readiness => ({ kind: "notReady", reason });
  const candidates = [self, ...others.filter(({ nodeId }) => nodeId !== self.nodeId)].sort((a, b) =>
    a.nodeId < b.nodeId ? -1 : 1,
  );
  const names = new Map<string, NodeId>();
  for (const { nodeId, name, clusterName, expect, clusterId } of candidates) {
    if (clusterName !== self.clusterName) {
      return notReady(`${name} has clusterName "${clusterName}", this node has "${self.clusterName}"`);
    }
    if (clusterId !== undefined && nodeId !== self.nodeId) {
      return notReady(`${name} is already in cluster ${clusterId}: asking whether this node belongs to it`);
    }
    if (expect !== self.expect) {
      return notReady(`${name} expects ${expect} nodes, this node expects ${self.expect}`);
    }
    const namesake = names.get(name);
    if (namesake !== undefined) {
      return notReady(`${namesake} and ${nodeId} both have the name ${name}: rename or stop one of them`);
    }
    names.set(name, nodeId);
  }
  if (self.expect === 0) {
    const asked = seeds.map(({ address }) => address).join(", ");
    return notReady(
      `waiting for a cluster to join: no member has replied yet${asked && ` (seeds: ${asked})`}; this node forms no new cluster, because it has joinOnly, or lacks expect`,
    );
  }
  const missing = self.expect - candidates.length;
  if (missing > 0) {
    const silent = seeds.filter(({ nodeId }) => nodeId === undefined).map(({ address }) => address);
    const here = `${candidates.length} of ${self.expect} expected nodes are here, waiting for ${missing} more`;
    return notReady(silent.length === 0 ? here : `${here}: no reply from ${silent.join(", ")}`);
  }
  if (missing < 0) {
    return notReady(
      `${candidates.length} nodes are here, but only ${self.expect} are expected: ${[...names.keys()].join(", ")}`,
    );
  }
  const [anchor] = seeds;
  if (anchor !== undefined && !candidates.some(({ nodeId }) => nodeId === anchor.nodeId)) {
    return notReady(`the first seed, ${anchor.address}, must be a bootstrap node and has not replied`);
  }
  return { kind: "ready", initialMembers: candidates.map(({ nodeId, name }) => ({ nodeId, name })) };
}

/** Whether two lists of bootstrap nodes are equal. Both must be sorted by id. */
export function sameInitialMembers(a: readonly InitialMember[], b: readonly InitialMember[]): boolean {
  return (
    a.length === b.length && a.every(({ nodeId, name }, i) => nodeId === b[i]!.nodeId && name === b[i]!.name)
  );
}
