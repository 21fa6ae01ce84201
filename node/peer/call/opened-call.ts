/**
 * The client's end of a call. Each call has its own connection, which closes with it, so neither the bulk stream nor a
 * hung connection can block the exchange stream.
 */
import {
  connect,
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type IncomingHttpHeaders,
} from "node:http2";
import { connect as connectTcp, type Socket, type TcpNetConnectOpts } from "node:net";
import { unescape } from "node:querystring";
import { connect as connectTls, type ConnectionOptions } from "node:tls";
import { ANY_NODE_NAME } from "../../../access/tls/authority.js";
import type { Clock } from "../../../core/clock.js";
import { CONTENT_TYPE, FrameCall, type CallListener } from "./frame-call.js";

const ADDRESS = /^(?:\[([\w:.%-]+)\]|([\w.-]+)):(\d+)$/;
const PORT_MAX = 65_535;
/**
 * Memory limit for an HTTP/2 session. A single frame can exceed Node.js's default of 10 MB, and `PeerLimits` already
 * bounds a session's memory.
 */
const SESSION_MEGABYTES_MAX = 1_024;

export interface CallTarget {
  /** `host:port` or `[v6]:port`. */
  readonly address: string;
  readonly path: string;
  /** If undefined, the call uses plaintext. */
  readonly tls: ConnectionOptions | undefined;
}

export class OpenedCall extends FrameCall {
  readonly isOpener = true;
  readonly #socket: Socket;
  readonly #session: ClientHttp2Session;
  readonly #stream: ClientHttp2Stream;

  /** Never throws. Every failure, including a malformed address, is reported to the listener. */
  constructor({ address, path, tls }: CallTarget, clock: Clock) {
    const endpoint = endpointOf(address);
    const socket = tls ? connectTls({ ...endpoint, ...tls, ALPNProtocols: ["h2"] }) : connectTcp(endpoint);
    const session = connect(`${tls ? "https" : "http"}://${ANY_NODE_NAME}`, {
      createConnection: () => socket,
      maxSessionMemory: SESSION_MEGABYTES_MAX,
      settings: { enablePush: false },
    });
    const stream = session.request({
      ":method": "POST",
      ":authority": tls ? ANY_NODE_NAME : address,
      ":path": path,
      "content-type": CONTENT_TYPE,
      te: "trailers",
    });
    super(stream, clock);
    this.#socket = socket;
    this.#session = session;
    this.#stream = stream;
    stream.once("close", () => this.cancel());
  }

  override listen(frameBytesMax: number, listener: CallListener): void {
    super.listen(frameBytesMax, listener);
    const checkStatus = (headers: IncomingHttpHeaders): void => {
      const { ":status": http = 200, "grpc-status": grpc = "0", "grpc-message": message = "" } = headers;
      if (http !== 200) listener.onLost(`HTTP status ${String(http)}`);
      else if (grpc !== "0") listener.onLost(`gRPC status ${String(grpc)}: ${unescape(String(message))}`);
    };
    this.#stream.on("response", checkStatus).on("trailers", checkStatus);
    this.#session.on("error", (error: Error) => listener.onLost(error.message));
  }

  cancel(): void {
    this.#session.destroy();
    // Destroy the socket too, because the session would wait for it to flush.
    this.#socket.destroy();
  }
}

/**
 * Converts an address from gossip to connect options. For a malformed address, returns options that make the connection
 * fail asynchronously, as an unknown host would.
 */
function endpointOf(address: string): TcpNetConnectOpts {
  const [, v6, host = v6, port] = ADDRESS.exec(address) ?? [];
  if (host !== undefined && Number(port) <= PORT_MAX) return { host, port: Number(port) };
  const error = new Error(`"${address}" is not host:port`);
  return { host: "invalid", port: 0, lookup: (_host, _options, done) => process.nextTick(done, error) };
}
