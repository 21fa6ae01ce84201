/**
 * Terminates TLS in front of a plain HTTP/1.1 or HTTP/2 server. The server still listens and counts connections, but
 * its handlers get a socket only after the handshake. This class tracks sockets during the handshake and closes them at
 * shutdown (C6), which Node.js TLS servers do not do.
 */
import type { Server, Socket } from "node:net";
import { createSecureContext, createServer, type TLSSocket } from "node:tls";
import { TLS_SETTINGS } from "../../core/connections/tls-settings.js";
import {
  connectionKey,
  type UnauthenticatedConnections,
} from "../../core/connections/unauthenticated-connections.js";
import type { TimeSlice } from "../../core/scheduler.js";
import { ANY_NODE_NAME } from "../../access/tls/authority.js";
import { describeCertificate, type IssuedCertificate } from "../../access/tls/node-certificates.js";
import type { NodeTls } from "./node-tls.js";
import type { KeyPair } from "./operator-certificate.js";

/** The first byte of every TLS connection. */
const HANDSHAKE_RECORD = 0x16;
/** Minimum interval between logged refusals, because anyone can trigger one. */
const REFUSAL_LOG_MS = 1_000;
/** About how long a handshake takes. Node.js does that work in later ticks, where it cannot be measured. */
const HANDSHAKE_MS = 1;
/** A handshake waits no longer for its turn. Otherwise anyone could keep clients out with a long queue. */
const WAIT_MS_MAX = 1_500;

const HINT = 'This port uses TLS: use https://, and trust the certificates that "covey ca" prints';
/** Error body sent to plaintext clients. SDKs read `__type` and `message`, and admin clients read `error`. */
const HINT_BODY = JSON.stringify({
  __type: "com.amazon.coral.service#AccessDeniedException",
  message: HINT,
  error: { code: "tls-required", message: HINT },
});
const PLAIN_HTTP_RESPONSE = `HTTP/1.1 400 Bad Request\r\nContent-Type: application/json\r\nContent-Length: ${HINT_BODY.length}\r\nConnection: close\r\n\r\n${HINT_BODY}`;

/** ALPN protocol name. `h2` is used on the gRPC port, where peers present their certificates. */
type Protocol = "http/1.1" | "h2";

interface Handshake {
  readonly socket: Socket;
  readonly cancelTimeout: () => void;
}

export class TlsAcceptor {
  readonly #unauthenticated: UnauthenticatedConnections | undefined;
  readonly #tls: NodeTls;
  readonly #protocol: Protocol;
  readonly #slice: TimeSlice | undefined;
  readonly #handOver: (socket: TLSSocket) => void;
  /** Keyed by `connectionKey`, oldest first. */
  readonly #handshakes = new Map<string, Handshake>();
  #terminator: { own: IssuedCertificate; operator: KeyPair | undefined; server: Server } | undefined;
  #refusalLoggedMs = -Infinity;

  /**
   * Takes over the current `connection` listeners of `server`, which must not have accepted a connection yet. With `slice`,
   * handshakes wait for its time. Give none to a port that peers or probes use.
   */
  constructor(
    server: Server,
    tls: NodeTls,
    protocol: Protocol,
    unauthenticated?: UnauthenticatedConnections,
    slice?: TimeSlice,
  ) {
    this.#unauthenticated = unauthenticated;
    this.#tls = tls;
    this.#protocol = protocol;
    this.#slice = slice;
    const listeners = server.listeners("connection");
    this.#handOver = (socket) => listeners.forEach((listener) => listener.call(server, socket));
    server.removeAllListeners("connection");
    server.on("connection", (socket) => this.#accept(socket));
  }

  /** Closes the connections whose handshake is unfinished. */
  close(): void {
    for (const { socket } of this.#handshakes.values()) socket.destroy();
  }

  #accept(socket: Socket): void {
    // The client has already reset the connection.
    if (socket.remotePort === undefined) return void socket.destroy();
    const key = connectionKey(socket);
    const cancelTimeout = this.#tls.clock.after(this.#tls.handshakeTimeoutMs, () => socket.destroy());
    this.#handshakes.set(key, { socket, cancelTimeout });
    // Ignore errors, because `close` follows and the client is gone.
    socket.on("error", () => undefined);
    socket.once("close", () => {
      cancelTimeout();
      if (this.#handshakes.get(key)?.socket === socket) this.#handshakes.delete(key);
    });
    socket.once("readable", () => this.#beginInTurn(socket));
  }

  #beginInTurn(socket: Socket): void {
    const slice = this.#slice;
    if (slice === undefined) return this.#begin(socket);
    let isDue = true;
    const begin = (): void => {
      if (!isDue) return;
      isDue = false;
      cancel();
      slice.spend(HANDSHAKE_MS);
      this.#begin(socket);
    };
    const cancel = this.#tls.clock.after(WAIT_MS_MAX, begin);
    void slice.run(begin);
  }

  #begin(socket: Socket): void {
    if (socket.destroyed) return;
    const bytes = socket.read() as Buffer | null;
    if (bytes?.[0] === HANDSHAKE_RECORD) {
      socket.unshift(bytes);
      this.#currentTerminator().emit("connection", socket);
    } else if (bytes === null) {
      socket.destroy();
    } else {
      if (this.#protocol === "h2") this.#logRefusal(socket, "the other end does not use TLS");
      // Discard further input, because closing with unread bytes would reset the connection and lose the response.
      socket.on("data", () => undefined).end(PLAIN_HTTP_RESPONSE);
    }
  }

  /**
   * Returns a TLS server that only performs handshakes and never listens. It is replaced when the certificates change,
   * so that TLS sessions from before the change cannot be resumed.
   */
  #currentTerminator(): Server {
    const own = this.#tls.certificates.current;
    const operator = this.#tls.operator?.current;
    if (this.#terminator?.own !== own || this.#terminator.operator !== operator)
      this.#terminator = { own, operator, server: this.#createTerminator(own, operator) };
    return this.#terminator.server;
  }

  #createTerminator({ pem }: IssuedCertificate, operator: KeyPair | undefined): Server {
    const hasPeers = this.#protocol === "h2";
    const own = hasPeers ? pem : { cert: pem.cert, key: pem.key };
    const ownContext = createSecureContext({ ...own, ...TLS_SETTINGS });
    const server = createServer({
      ...own,
      ...operator,
      SNICallback: (name, choose) => choose(null, name === ANY_NODE_NAME ? ownContext : undefined),
      ...TLS_SETTINGS,
      ALPNProtocols: [this.#protocol],
      // Request a certificate but do not require one, because clients have none. The peer services check for it
      // themselves (C2).
      requestCert: hasPeers,
      rejectUnauthorized: false,
    });
    server.on("tlsClientError", (_error, socket) => socket.destroy());
    return server.on("secureConnection", (socket) => this.#finish(socket));
  }

  #finish(socket: TLSSocket): void {
    socket.on("error", () => socket.destroy());
    socket.disableRenegotiation();
    const foreign = socket.authorized ? undefined : socket.getPeerX509Certificate();
    if (foreign !== undefined)
      this.#logRefusal(
        socket,
        `${describeCertificate(foreign)} is not trusted: ${socket.authorizationError}`,
      );
    const key = connectionKey(socket);
    const handshake = this.#handshakes.get(key);
    const lacksHttp2 = this.#protocol === "h2" && socket.alpnProtocol !== "h2";
    if (handshake === undefined || foreign !== undefined || lacksHttp2) return void socket.destroy();
    handshake.cancelTimeout();
    this.#handshakes.delete(key);
    this.#unauthenticated?.wrap(socket);
    // Check that a certificate is present, because Node.js reports a resumed TLS 1.3 session as authorized even if it
    // never had one.
    if (socket.authorized && socket.getPeerCertificate().raw !== undefined)
      this.#unauthenticated?.trust(socket);
    this.#handOver(socket);
  }

  #logRefusal({ remoteAddress }: Socket, reason: string): void {
    const nowMs = this.#tls.clock.monotonicMs();
    if (nowMs - this.#refusalLoggedMs < REFUSAL_LOG_MS) return;
    this.#refusalLoggedMs = nowMs;
    this.#tls.logger.warn({ remoteAddress, reason }, "connection refused");
  }
}
