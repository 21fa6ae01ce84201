/**
 * Implements covey.v1.Cluster, which exposes this node's view of the cluster to operators and to clients that route
 * their own requests.
 */
import type { handleUnaryCall } from "@grpc/grpc-js";
import { CoveyError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { PartitionMap, tokensOf } from "../../core/partition-map.js";
import { covey } from "../../proto/generated/covey.js";
import { clusterService } from "../../proto/services.js";
import type { ClusterView, NodeView, TopologyView } from "./cluster-view.js";
import type { GrpcService } from "./grpc-server.js";
import { serviceError } from "./status.js";

const v1 = covey.v1;

const STATES: Readonly<Record<NodeView["state"], covey.v1.NodeState>> = {
  alive: v1.NodeState.NODE_STATE_ALIVE,
  suspect: v1.NodeState.NODE_STATE_SUSPECT,
  dead: v1.NodeState.NODE_STATE_DEAD,
  left: v1.NodeState.NODE_STATE_LEFT,
};

export function createClusterService(cluster: ClusterView): GrpcService {
  const getTopology: handleUnaryCall<object, covey.v1.GetTopologyResponse.$Properties> = (
    _call,
    callback,
  ) => {
    const view = cluster.topology();
    if (view) callback(null, { topology: topologyMessage(view, cluster.foundingCount) });
    else
      callback(
        serviceError(new CoveyError("ServiceUnavailable", "this node does not belong to a cluster yet")),
      );
  };
  const getStatus: handleUnaryCall<object, covey.v1.GetStatusResponse.$Properties> = (_call, callback) => {
    const { node, ...status } = cluster.status();
    callback(null, { ...status, node: nodeMessage(node) });
  };
  return {
    definition: clusterService,
    implementation: { GetTopology: getTopology, GetStatus: getStatus },
  };
}

function topologyMessage(topology: TopologyView, foundingCount: number): covey.v1.Topology.$Properties {
  return {
    clusterId: topology.clusterId,
    epoch: topology.epoch,
    nodes: topology.nodes.map(nodeMessage),
    partitions: equalRanges(PartitionMap.of(foundingCount, topology.partitions.length)).map((number) => {
      const { replicas, leader } = topology.partitions[number]!;
      return { number, replicaNodeIds: [...replicas], leaderNodeId: leader ?? "" };
    }),
  };
}

/** Cuts the tokens into ranges as small as the smallest partition, and returns the partition of each (L13). */
function equalRanges(map: PartitionMap): PartitionId[] {
  // Partition 0 splits first, so none is deeper.
  const length = map.foundingCount * 2 ** map.depthOf(0);
  return Array.from({ length }, (_, i) => map.of(tokensOf(length, i, 0).firstToken));
}

function nodeMessage(node: NodeView): covey.v1.Node.$Properties {
  return { ...node, state: STATES[node.state] };
}
