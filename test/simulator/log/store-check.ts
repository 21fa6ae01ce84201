/** Runs a real node's check for a missing or outdated store, with a simplified network. */
import { PeerStoreTracker, type AskStore, type StorePeer } from "../../../cluster/peer-store-tracker.js";
import { admitStore } from "../../../storage/directory/store-admission.js";
import type { Store } from "../../../storage/store.js";
import type { ReplicaCluster } from "./replica-cluster.js";
import type { ReplicaNode } from "./replica-node.js";

const CONSULT_MS = 2_000;
const REPLY_MS = 2;

/**
 * Opens the node's `PeerStoreTracker` and asks the peers what they remember about the node's store. Resolves once the
 * node knows whether its replicas may vote.
 */
export async function openStores(
  cluster: ReplicaCluster,
  node: ReplicaNode,
  store: Store,
  fail: (error: unknown) => void,
): Promise<PeerStoreTracker> {
  const { clock, identity: generationRecord } = node;
  const ask: AskStore = async ({ nodeId }) => {
    const peer = cluster.nodeOf(nodeId);
    if (!peer.isRunning || cluster.network.isCut(node.nodeId, nodeId)) return "unreachable";
    const report = peer.isUp ? peer.stores.report(generationRecord.storeId) : "later";
    await clock.sleep(REPLY_MS);
    return report;
  };
  const tell = ({ nodeId }: StorePeer): void => {
    const peer = cluster.nodeOf(nodeId);
    if (peer.isUp && !cluster.network.isCut(node.nodeId, nodeId)) peer.stores.markChanged(node.nodeId);
  };
  await admitStore(store, generationRecord);
  const stores = await PeerStoreTracker.open({ store, generationRecord, clock, ask, tell, fail });
  await stores.consult(storePeersOf(cluster, node), CONSULT_MS);
  return stores;
}

export function storePeersOf(cluster: ReplicaCluster, self: ReplicaNode): StorePeer[] {
  const others = cluster.nodes.filter((node) => node !== self);
  return others.map(({ nodeId, identity }) => ({ nodeId, storeId: identity.storeId, address: nodeId }));
}
