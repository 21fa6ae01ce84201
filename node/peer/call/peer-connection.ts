/** A connection that this node opens to the gRPC port of another. */
import { connect, type ClientHttp2Session, type ClientHttp2Stream } from "node:http2";
import { connect as connectTcp, type Socket, type TcpNetConnectOpts } from "node:net";
import { connect as connectTls, type ConnectionOptions } from "node:tls";
import { ANY_NODE_NAME } from "../../../access/tls/authority.js";
import { CONTENT_TYPE } from "./frame-call.js";

const ADDRESS = /^(?:\[([\w:.%-]+)\]|([\w.-]+)):(\d+)$/;
const PORT_MAX = 65_535;
/**
 * Memory limit for an HTTP/2 session. A single frame can exceed Node.js's default of 10 MB, and `PeerLimits` already
 * bounds a session's memory.
 */
const SESSION_MEGABYTES_MAX = 1_024;

export class PeerConnection {
  /** The caller must listen for its errors. */
  readonly session: ClientHttp2Session;
  readonly #socket: Socket;
  readonly #authority: string;

  /**
   * `address` is `host:port` or `[v6]:port`. Without `tls`, the connection uses plaintext. Never throws: every failure,
   * including a malformed address, is an error of the session.
   */
  constructor(address: string, tls: ConnectionOptions | undefined) {
    const endpoint = endpointOf(address);
    this.#socket = tls ? connectTls({ ...endpoint, ...tls, ALPNProtocols: ["h2"] }) : connectTcp(endpoint);
    this.#authority = tls ? ANY_NODE_NAME : address;
    this.session = connect(`${tls ? "https" : "http"}://${ANY_NODE_NAME}`, {
      createConnection: () => this.#socket,
      maxSessionMemory: SESSION_MEGABYTES_MAX,
      settings: { enablePush: false },
    });
  }

  /** False once the connection has failed, or either end has begun to close it. */
  get isUsable(): boolean {
    return !this.session.closed && !this.session.destroyed;
  }

  /** Starts a call of the gRPC method at `path`. The connection must be usable. */
  call(path: string): ClientHttp2Stream {
    return this.session.request({
      ":method": "POST",
      ":authority": this.#authority,
      ":path": path,
      "content-type": CONTENT_TYPE,
      te: "trailers",
    });
  }

  destroy(): void {
    this.session.destroy();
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
