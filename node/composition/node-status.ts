/** Reports the state of the node and its cluster to clients (for routing), operators (/status) and gossip. */
import { SYSTEM_PARTITION, type NodeId, type PartitionId } from "../../core/ids.js";
import { isLive, type Member } from "../../gossip/wire/member.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import type { Topology } from "../../ring/topology.js";
import type { RouteOutput } from "../admin/api/routes.js";
import type { ClusterView, NodeView, StatusView, TopologyView } from "../grpc/cluster-view.js";

export interface NodeStatusOptions {
  readonly nodeId: NodeId;
  readonly version: string;
  readonly startedMs: number;
  readonly monotonicMs: () => number;
  /** These getters return current values, which may be undefined until the cluster is formed. */
  readonly topology: () => Topology | undefined;
  readonly replication: () => ReplicationDriver | undefined;
  readonly members: () => readonly Member[];
  /** Returns the not-ready reason, or "" if the node is ready. */
  readonly waitingFor: () => string;
}

export class NodeStatus implements ClusterView {
  readonly #options: NodeStatusOptions;

  constructor(options: NodeStatusOptions) {
    this.#options = options;
  }

  get nodeId(): NodeId {
    return this.#options.nodeId;
  }

  get epoch(): number {
    return this.#options.topology()?.epoch ?? 0;
  }

  get partitionCount(): number {
    return this.#options.topology()?.partitionCount ?? 0;
  }

  get foundingCount(): number {
    return this.#options.topology()?.foundingCount ?? 0;
  }

  /** The not-ready reason, or "" if the node is ready. */
  get waitingFor(): string {
    return this.#options.waitingFor();
  }

  /** The addresses of all live nodes, as "host:port". The nodes of a machine share one for HTTP. */
  liveEndpoints(port: "http" | "grpc"): string[] {
    const live = this.#options.members().filter(isLive);
    return [...new Set(live.map((member) => member[`${port}Address`]))];
  }

  /** Returns true if `nodeId` is a member of the current topology. */
  isMember(nodeId: NodeId): boolean {
    return this.#options.topology()?.members.some((member) => member.nodeId === nodeId) ?? false;
  }

  leaderOf(partition: PartitionId): NodeId | undefined {
    return this.#options.replication()?.leaderOf(partition);
  }

  topology(): TopologyView | undefined {
    const topology = this.#options.topology();
    if (topology === undefined) return undefined;
    const known = new Map(this.#options.members().map((member) => [member.nodeId, member]));
    return {
      clusterId: topology.clusterId,
      epoch: topology.epoch,
      nodes: topology.members.map(({ nodeId, name, zone }) =>
        nodeViewOf(nodeId, name, zone, known.get(nodeId)),
      ),
      partitions: topology.partitions.map(({ replicas, leader }, partition) => ({
        // A client that knows no leader asks the first of these.
        replicas: leader === undefined ? replicas : [leader, ...replicas.filter((id) => id !== leader)],
        leader: this.leaderOf(partition),
      })),
    };
  }

  status(): StatusView {
    const { nodeId, version, startedMs, monotonicMs, waitingFor } = this.#options;
    const self = this.#options.members().find((member) => member.nodeId === nodeId);
    const waiting = waitingFor();
    return {
      node: nodeViewOf(nodeId, self?.name ?? "", self?.zone ?? "", self),
      clusterId: this.#options.topology()?.clusterId ?? "",
      epoch: this.epoch,
      version,
      uptimeMs: Math.round(monotonicMs() - startedMs),
      ready: waiting === "",
      waitingFor: waiting,
    };
  }

  /** Returns the body of /status on the admin port. */
  report(): RouteOutput<"status"> {
    const replication = this.#options.replication();
    // The admin API lists the system group after the last partition.
    const systemNumber = this.#options.topology()?.partitionCount ?? 0;
    const partitions = [...(replication?.replicas() ?? [])].map((replica) => ({
      partition: replica.partition === SYSTEM_PARTITION ? systemNumber : replica.partition,
      leader: replica.consensus.leader,
      leading: replica.consensus.isLeading,
      lastIndex: replica.consensus.lastIndex,
      commitIndex: replica.consensus.commitIndex,
      appliedIndex: replica.appliedIndex,
      logFirstIndex: replica.log.firstIndex,
      logBytes: replica.log.bytes,
    }));
    const members = this.#options
      .members()
      .map(({ nodeId, name, zone, state, status, grpcAddress, httpAddress, adminAddress }) => ({
        nodeId,
        name,
        zone,
        state,
        draining: status.draining,
        expect: status.expect,
        grpcAddress,
        httpAddress,
        adminAddress,
      }));
    return { ...this.status(), members, partitions };
  }
}

function nodeViewOf(nodeId: NodeId, name: string, zone: string, member: Member | undefined): NodeView {
  return {
    nodeId,
    name,
    grpcAddress: member?.grpcAddress ?? "",
    httpAddress: member?.httpAddress ?? "",
    zone,
    state: member?.state ?? "dead",
  };
}
