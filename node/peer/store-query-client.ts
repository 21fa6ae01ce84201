/**
 * Sends and serves store queries between nodes (cluster/peer-store-tracker.ts). The querying node opens its own
 * connection to the peer's known address, because it could not be sure who was replying on a connection that the other
 * side had opened.
 */
import { status, type Client, type handleUnaryCall, type ServiceError } from "@grpc/grpc-js";
import type { IssuedCertificate, NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import type { NodeId, StoreId } from "../../core/ids.js";
import { covey } from "../../proto/generated/peer.js";
import { storesService } from "../../proto/peer-services.js";
import type { AskStore, StorePeer, StoreReport } from "../../cluster/peer-store-tracker.js";
import type { GrpcService } from "../grpc/grpc-server.js";
import { dialPeer, PeerIdentity } from "../tls/peer-tls.js";

const REPLY_MS = 1_000;
/**
 * A channel is replaced after this many timeouts in a row, because gRPC would otherwise keep using an unresponsive
 * connection for minutes.
 */
const TIMEOUTS_MAX = 5;

/** gRPC statuses after which a query is worth retrying later. */
const RETRYABLE_STATUSES: ReadonlySet<status> = new Set([
  status.FAILED_PRECONDITION,
  status.DEADLINE_EXCEEDED,
]);

const CHANNEL_OPTIONS = {
  "grpc.use_local_subchannel_pool": 1,
  "grpc.enable_channelz": 0,
  "grpc.enable_retries": 0,
  "grpc.enable_http_proxy": 0,
  "grpc.service_config_disable_resolution": 1,
  "grpc.initial_reconnect_backoff_ms": 500,
  "grpc.max_reconnect_backoff_ms": 1_000,
};

interface Channel {
  readonly address: string;
  /** The certificate that the channel was opened with. */
  readonly issued: IssuedCertificate | undefined;
  readonly client: Client;
  /** Number of consecutive timeouts. */
  timeouts: number;
}

export class StoreQueryClient {
  readonly #self: StoreId;
  readonly #clock: Clock;
  readonly #clients = new Map<NodeId, Channel>();
  readonly #certificates: NodeCertificates | undefined;

  /** `self` is this node's store id. Without `certificates`, queries use plaintext. */
  constructor(self: StoreId, clock: Clock, certificates?: NodeCertificates) {
    this.#certificates = certificates;
    this.#self = self;
    this.#clock = clock;
  }

  readonly ask: AskStore = (peer) =>
    new Promise((resolve) => {
      const { path, requestSerialize, responseDeserialize } = storesService.Compare;
      const request = { storeId: this.#self, targetNodeId: peer.nodeId };
      const channel = this.#channelOf(peer);
      const replied = (
        error: ServiceError | null,
        response?: covey.peer.v1.CompareStoresResponse.$Properties,
      ): void => {
        channel.timeouts = error?.code === status.DEADLINE_EXCEEDED ? channel.timeouts + 1 : 0;
        if (error === null) resolve(reportOf(response!));
        else resolve(RETRYABLE_STATUSES.has(error.code) ? "later" : "unreachable");
      };
      const deadline = this.#clock.wallMs() + REPLY_MS;
      channel.client.makeUnaryRequest(
        path,
        requestSerialize,
        responseDeserialize,
        request,
        { deadline },
        replied,
      );
    });

  close(): void {
    for (const { client } of this.#clients.values()) client.close();
    this.#clients.clear();
  }

  #channelOf(peer: StorePeer): Channel {
    const { nodeId, address } = peer;
    const issued = this.#certificates?.current;
    const known = this.#clients.get(nodeId);
    if (known?.address === address && known.issued === issued && known.timeouts < TIMEOUTS_MAX) return known;
    known?.client.close();
    const client = dialPeer(peer, this.#certificates, CHANNEL_OPTIONS);
    const channel = { address, issued, client, timeouts: 0 };
    this.#clients.set(nodeId, channel);
    return channel;
  }
}

/**
 * Creates the service that replies to store queries. `report` returns undefined until the node has opened its store. If
 * `certificates` is given, a caller may ask only about its own store (C2).
 */
export function createStoresService(
  self: NodeId,
  report: (asker: StoreId) => StoreReport | undefined,
  certificates?: NodeCertificates,
): GrpcService {
  const compare: handleUnaryCall<
    covey.peer.v1.CompareStoresRequest.$Properties,
    covey.peer.v1.CompareStoresResponse.$Properties
  > = (call, callback) => {
    const { request } = call;
    const problem =
      certificates && new PeerIdentity(call, certificates).problem({ storeId: request.storeId ?? "" });
    if (problem !== undefined) {
      callback({ code: status.UNAUTHENTICATED, details: problem });
      return;
    }
    if (request.targetNodeId !== self) {
      callback({ code: status.NOT_FOUND, details: `this node is ${self}` });
      return;
    }
    const found = report(request.storeId ?? "");
    if (found === undefined)
      callback({ code: status.FAILED_PRECONDITION, details: "the store is not open yet" });
    else callback(null, { own: found.own, yours: found.yours ?? null });
  };
  return { definition: storesService, implementation: { Compare: compare } };
}

function reportOf({ own, yours }: covey.peer.v1.CompareStoresResponse.$Properties): StoreReport {
  return { own: stateOf(own ?? {}), yours: yours ? stateOf(yours) : undefined };
}

function stateOf(state: covey.peer.v1.StoreState.$Properties): StoreReport["own"] {
  const { storeId, generation, bootCount, startId, startGeneration } = state;
  return {
    storeId: storeId ?? "",
    generation: generation ?? 0,
    bootCount: bootCount ?? 0,
    startId: startId ?? "",
    startGeneration: startGeneration ?? 0,
  };
}
