/** The view of the cluster that the gRPC services use. The composition root implements it. */
import type { ClusterId, Epoch, NodeId, PartitionId } from "../../core/ids.js";

export interface ClusterView {
  readonly nodeId: NodeId;
  /** The current topology epoch, or 0 if there is no topology yet. */
  readonly epoch: Epoch;
  /** The number of partitions now, and before the first split. Both are 0 if there is no topology yet. */
  readonly partitionCount: number;
  readonly foundingCount: number;
  /**
   * Returns the partition's leader, as far as this node knows. Must be cheap, because it runs for every routed call.
   */
  leaderOf(partition: PartitionId): NodeId | undefined;
  /** `undefined` until the cluster is formed. */
  topology(): TopologyView | undefined;
  status(): StatusView;
}

export interface TopologyView {
  readonly clusterId: ClusterId;
  readonly epoch: Epoch;
  readonly nodes: readonly NodeView[];
  /** Indexed by partition number. */
  readonly partitions: readonly PlacementView[];
}

export interface NodeView {
  readonly nodeId: NodeId;
  readonly name: string;
  /** "host:port", reachable by clients. */
  readonly grpcAddress: string;
  readonly httpAddress: string;
  /** Empty if no zone was set. */
  readonly zone: string;
  readonly state: "alive" | "suspect" | "dead" | "left";
}

export interface PlacementView {
  /** In preference order. */
  readonly replicas: readonly NodeId[];
  readonly leader: NodeId | undefined;
}

export interface StatusView {
  readonly node: NodeView;
  /** Empty until the cluster is formed. */
  readonly clusterId: ClusterId;
  readonly epoch: Epoch;
  readonly version: string;
  readonly uptimeMs: number;
  readonly ready: boolean;
  /** Empty when ready. */
  readonly waitingFor: string;
}
