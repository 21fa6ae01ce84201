/**
 * Sends store queries to other nodes (cluster/peer-store-tracker.ts). The querying node opens its own connection to the
 * peer's known address, because it could not be sure who was replying on a connection that the other side had opened.
 *
 * While a cluster is written, each node queries each peer once a second. The calls therefore bypass grpc-js, as peer
 * streams do (docs/adr/0039).
 */
import { status } from "@grpc/grpc-js";
import { constants, type IncomingHttpHeaders } from "node:http2";
import type { IssuedCertificate, NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import type { NodeId, StoreId } from "../../core/ids.js";
import type { covey } from "../../proto/generated/peer.js";
import { storesService } from "../../proto/peer-services.js";
import type { AskStore, StorePeer, StoreReport } from "../../cluster/peer-store-tracker.js";
import { peerTlsOptions } from "../tls/peer-tls.js";
import { MessageReader, withPrefix } from "./call/grpc-messages.js";
import { PeerConnection } from "./call/peer-connection.js";
import { STORE_QUERY_BYTES_MAX } from "./peer-limits.js";

const REPLY_MS = 1_000;
/** A channel is replaced after this many timeouts in a row, because TCP would keep an unresponsive connection for minutes. */
const TIMEOUTS_MAX = 5;

interface Channel {
  readonly address: string;
  /** The certificate that the channel was opened with. */
  readonly issued: IssuedCertificate | undefined;
  readonly connection: PeerConnection;
  /** Number of consecutive timeouts. */
  timeouts: number;
}

export class StoreQueryClient {
  readonly #self: StoreId;
  readonly #clock: Clock;
  readonly #channels = new Map<NodeId, Channel>();
  readonly #certificates: NodeCertificates | undefined;

  /** `self` is this node's store id. Without `certificates`, queries use plaintext. */
  constructor(self: StoreId, clock: Clock, certificates?: NodeCertificates) {
    this.#certificates = certificates;
    this.#self = self;
    this.#clock = clock;
  }

  readonly ask: AskStore = (peer) =>
    new Promise((resolve) => {
      const { path, requestSerialize } = storesService.Compare;
      const channel = this.#channelOf(peer);
      const stream = channel.connection.call(path);
      const cancelTimeout = this.#clock.after(REPLY_MS, () => {
        channel.timeouts++;
        resolve("later");
        stream.close(constants.NGHTTP2_CANCEL);
      });
      let code: status | undefined;
      let reply: Buffer | undefined;
      const noteStatus = ({ "grpc-status": text }: IncomingHttpHeaders): void => {
        channel.timeouts = 0;
        if (text !== undefined) code = Number(text);
      };
      const reader = new MessageReader(STORE_QUERY_BYTES_MAX, (message) => (reply = message));
      stream.on("response", noteStatus).on("trailers", noteStatus);
      stream.on("data", (chunk: Buffer) => {
        if (!stream.destroyed && reader.read(chunk) !== undefined) stream.destroy();
      });
      // After an error, `close` follows without a status, and the peer counts as unreachable.
      stream.on("error", ignore).on("close", () => {
        cancelTimeout();
        if (code === status.OK && reply !== undefined) resolve(reportOf(reply));
        else resolve(code === status.FAILED_PRECONDITION ? "later" : "unreachable");
      });
      stream.end(withPrefix(requestSerialize({ storeId: this.#self, targetNodeId: peer.nodeId })));
    });

  close(): void {
    for (const { connection } of this.#channels.values()) connection.destroy();
    this.#channels.clear();
  }

  #channelOf(peer: StorePeer): Channel {
    const { nodeId, address } = peer;
    const issued = this.#certificates?.current;
    const known = this.#channels.get(nodeId);
    const isCurrent = known?.address === address && known.issued === issued;
    if (isCurrent && known.connection.isUsable && known.timeouts < TIMEOUTS_MAX) return known;
    known?.connection.destroy();
    const connection = new PeerConnection(
      address,
      this.#certificates && peerTlsOptions(peer, this.#certificates),
    );
    // The error also ends the connection's calls. The link to the same peer logs why it cannot connect.
    connection.session.on("error", ignore).unref();
    const channel = { address, issued, connection, timeouts: 0 };
    this.#channels.set(nodeId, channel);
    return channel;
  }
}

/** A peer whose reply is malformed counts as unreachable. */
function reportOf(reply: Buffer): StoreReport | "unreachable" {
  try {
    const { own, yours } = storesService.Compare.responseDeserialize(reply);
    return { own: stateOf(own ?? {}), yours: yours ? stateOf(yours) : undefined };
  } catch {
    return "unreachable";
  }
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

function ignore(): void {}
