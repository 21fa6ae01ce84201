/**
 * Manages the client's connections and its cached topology. The topology is fetched on first use, when a node reports a
 * newer epoch, when a node fails, and when it gets old. Requests keep using the cached copy during a refresh.
 */
import type { ChannelCredentials } from "@grpc/grpc-js";
import { singleFlight } from "../core/async/single-flight.js";
import type { Clock } from "../core/clock.js";
import { CoveyError, isAccessRefusal } from "../core/errors.js";
import type { NodeId } from "../core/ids.js";
import { shuffle, type Random } from "../core/random.js";
import { ZonePreference } from "../core/zone-preference.js";
import { covey } from "../proto/generated/covey.js";
import { clusterService } from "../proto/services.js";
import type { CredentialsSource } from "./call-signer.js";
import { NodeConnection } from "./node-connection.js";
import { RouteTable, type Route, type Topology } from "./route-table.js";
import { Session } from "./session.js";

export interface ClusterConnectionsOptions {
  /** Seed addresses ("host:port") of any nodes in the cluster. At least one is required. */
  readonly endpoints: readonly string[];
  readonly zone?: string | undefined;
  readonly credentials: ChannelCredentials;
  /** If omitted, calls are not signed. */
  readonly signWith?: CredentialsSource | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly connectTimeoutMs: number;
  /** Maximum calls in flight to one node. */
  readonly callsInFlightMax: number;
}

/**
 * Maximum age of the cached topology. It needs periodic refreshing because node states and leaders can change without a
 * new epoch.
 */
const TOPOLOGY_OLD_MS = 10_000;

/** Minimum interval between background refreshes, no matter how many requests fail. */
const REFRESH_INTERVAL_MS = 200;

const TOPOLOGY_TIMEOUT_MS = 1_000;

export class ClusterConnections {
  readonly routes = new RouteTable();
  readonly session = new Session();
  /** Undefined if the client has no zone. */
  readonly zonePreference: ZonePreference | undefined;
  /** Fetches the topology. Concurrent callers share one fetch. Rejects with CoveyError if no node responds. */
  readonly refresh = singleFlight(() => this.#fetch());
  readonly #options: ClusterConnectionsOptions;
  readonly #connections = new Map<string, NodeConnection>();
  #refreshedMs = -Infinity;
  /** The node or seed address that most recently returned this cluster's topology. */
  #topologySource: string | undefined;
  /** Why the topology could not be fetched. A request that runs out of time during the next fetch reports this. */
  #fetchFailure: unknown;
  #closed = false;

  constructor(options: ClusterConnectionsOptions) {
    this.#options = options;
    const { clock, zone } = options;
    if (zone)
      this.zonePreference = new ZonePreference(clock, (nodeId) => this.routes.zoneOf(nodeId) === zone);
  }

  get closed(): boolean {
    return this.#closed;
  }

  /**
   * Returns a node's pending request count, or `undefined` if it is considered unreachable. Also probes suspect nodes.
   */
  readonly #loadOf = (nodeId: NodeId): number | undefined => {
    const address = this.routes.addressOf(nodeId);
    if (address === undefined) return undefined;
    const connection = this.connectionTo(address);
    connection.probe();
    return connection.load;
  };

  /**
   * Chooses the connection for a request, or returns `undefined` if no topology is known yet. If the chosen node seems
   * unreachable at its advertised address, falls back to the address that last returned the topology and omits
   * `nodeId`.
   */
  choose(
    route: Route,
    avoid: ReadonlySet<NodeId>,
  ): { connection: NodeConnection; nodeId?: NodeId } | undefined {
    const node = this.routes.choose(route, this.#loadOf, avoid);
    if (node === undefined) return undefined;
    const connection = this.connectionTo(node.address);
    if (connection.isSuspect && this.#topologySource !== undefined) {
      this.refreshSoon();
      const fallback = this.connectionTo(this.#topologySource);
      if (!fallback.isSuspect) return { connection: fallback };
    }
    return { connection, nodeId: node.nodeId };
  }

  /** Returns the connection to `address`, creating it if needed. */
  connectionTo(address: string): NodeConnection {
    let connection = this.#connections.get(address);
    if (!connection) {
      connection = new NodeConnection({
        ...this.#options,
        address,
        onEpoch: (epoch) => {
          if (epoch > this.routes.epoch) this.refreshSoon();
        },
        onLeader: (partition, leader) => this.routes.learnLeader(partition, leader),
        onWritten: (written) => this.session.wrote(written),
      });
      this.#connections.set(address, connection);
    }
    return connection;
  }

  /**
   * Returns a connection to the least busy healthy node. A retry may go to any zone, because the nodes of the client's
   * zone may keep refusing. Rejects with CoveyError.
   */
  async anyConnection(isRetry: boolean): Promise<NodeConnection> {
    if (this.routes.epoch === 0) await this.refresh();
    else this.refreshWhenOld();
    const route = { purpose: "replica", zonePreference: isRetry ? undefined : this.zonePreference } as const;
    const chosen = this.#closed ? undefined : this.choose(route, new Set());
    if (chosen === undefined) throw new CoveyError("ServiceUnavailable", "there is no node to ask");
    return chosen.connection;
  }

  /** Refreshes the topology in the background, unless it was just refreshed. */
  refreshSoon(): void {
    const nowMs = this.#options.clock.monotonicMs();
    if (this.#closed || this.refresh.running || nowMs < this.#refreshedMs + REFRESH_INTERVAL_MS) return;
    // If the refresh fails, keep the old topology. If all nodes are unreachable, the requests will fail with their own
    // errors.
    this.refresh().catch(() => undefined);
  }

  refreshWhenOld(): void {
    if (this.#options.clock.monotonicMs() > this.#refreshedMs + TOPOLOGY_OLD_MS) this.refreshSoon();
  }

  /** Builds the error for a request that cannot get the topology from any node. */
  unreachableError(): CoveyError {
    const asked = this.#options.endpoints.join(", ");
    const cause = this.#fetchFailure;
    const reason = cause instanceof Error ? ` (${cause.message.trim()})` : "";
    return new CoveyError("ServiceUnavailable", `no node responds at ${asked}${reason}`, { cause });
  }

  close(): void {
    this.#closed = true;
    for (const connection of this.#connections.values()) connection.close("the client is closed");
    this.#connections.clear();
  }

  async #fetch(): Promise<void> {
    this.#refreshedMs = this.#options.clock.monotonicMs();
    let cause: unknown;
    for (const address of this.#topologyCandidates()) {
      if (this.#closed) break;
      const connection = this.connectionTo(address);
      connection.probe();
      try {
        const response = await connection.callUnary(clusterService.GetTopology, {}, TOPOLOGY_TIMEOUT_MS);
        if (this.#closed) break;
        this.routes.update(topologyOf(response.topology ?? {}));
        this.#topologySource = address;
        this.#fetchFailure = undefined;
        this.#closeRemovedNodes();
        return;
      } catch (error) {
        if (this.#topologySource === address) this.#topologySource = undefined;
        if (!isAccessRefusal(cause)) this.#fetchFailure = cause = error;
      }
    }
    if (this.#closed) throw new CoveyError("ServiceUnavailable", "the client is closed", { cause });
    throw isAccessRefusal(cause) ? cause : this.unreachableError();
  }

  /**
   * Returns the addresses to try, healthy nodes first. The order is shuffled so that clients do not all hit the same
   * node.
   */
  #topologyCandidates(): Set<string> {
    const { random, endpoints } = this.#options;
    const nodes = this.routes.nodes.filter(({ alive }) => alive).map(({ address }) => address);
    const known = shuffle(random, nodes);
    const isResting = (address: string) => this.#connections.get(address)?.load === undefined;
    return new Set([
      ...known.filter((address) => !isResting(address)),
      ...shuffle(random, [...endpoints]),
      ...known,
    ]);
  }

  /** Closes idle or unresponsive connections to addresses that are not in the topology. */
  #closeRemovedNodes(): void {
    const addresses = new Set(this.routes.nodes.map(({ address }) => address));
    for (const [address, connection] of this.#connections) {
      if (addresses.has(address) || address === this.#topologySource || connection.load) continue;
      connection.close(`${address} has stopped responding`);
      this.#connections.delete(address);
    }
  }
}

function topologyOf(message: covey.v1.Topology.$Properties): Topology {
  const { NODE_STATE_DEAD, NODE_STATE_LEFT } = covey.v1.NodeState;
  return {
    clusterId: message.clusterId ?? "",
    epoch: message.epoch ?? 0,
    nodes: (message.nodes ?? []).map((node) => ({
      nodeId: node.nodeId ?? "",
      address: node.grpcAddress ?? "",
      zone: node.zone ?? "",
      alive: node.grpcAddress !== "" && node.state !== NODE_STATE_DEAD && node.state !== NODE_STATE_LEFT,
    })),
    partitions: (message.partitions ?? []).map((partition, i) => ({
      number: partition.number ?? i,
      replicas: partition.replicaNodeIds ?? [],
      leader: partition.leaderNodeId || undefined,
    })),
  };
}
