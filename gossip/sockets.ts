/**
 * UDP and TCP on one port. Each TCP connection carries one request and one reply.
 *
 * We ask the kernel for a large receive buffer, so that datagrams that arrive during a pause are not dropped.
 */
import { createSocket, type Socket as DatagramSocket } from "node:dgram";
import { connect, createServer, isIPv6, type Server, type Socket } from "node:net";
import type { Clock } from "../core/clock.js";
import { UnauthenticatedConnections } from "../core/connections/unauthenticated-connections.js";
import { advertisedHost, systemResolve, type Resolve } from "./resolver.js";
import type { Address } from "./wire/member.js";
import { FrameReader, frameLength } from "./wire/stream-frame.js";

const RECEIVE_BUFFER_BYTES = 1_048_576;
const CONNECTIONS_MAX = 64;
const EXCHANGES_MAX = 32;
/** Limit on inbound and outbound TCP connections combined. */
export const GOSSIP_CONNECTIONS_MAX = CONNECTIONS_MAX + EXCHANGES_MAX;
/** Maximum bind attempts for port 0. The port that the OS picks for UDP may already be taken for TCP. */
const PORT_ATTEMPTS_MAX = 10;

export interface SocketHandlers {
  datagram(bytes: Uint8Array, from: Address): void;
  /** Returns the reply packet, if any. */
  request(bytes: Uint8Array, from: Address): Uint8Array | undefined;
}

interface SocketOptions {
  readonly bind: Address;
  readonly handlers: SocketHandlers;
  readonly requestTimeoutMs: number;
}

export type GossipSockets = Pick<Sockets, keyof Sockets>;

/** What gossip needs from the operating system. The simulator has its own. */
export interface GossipNetwork {
  readonly createSockets: (clock: Clock, options: SocketOptions) => GossipSockets;
  readonly resolve: Resolve;
  /** See `advertisedHost`. */
  readonly advertisedHost: (hosts: Parameters<typeof advertisedHost>[1]) => Promise<string>;
}

export const SYSTEM_NETWORK: GossipNetwork = {
  createSockets: (clock, options) => new Sockets(clock, options),
  resolve: systemResolve,
  advertisedHost: (hosts) => advertisedHost(systemResolve, hosts),
};

export class Sockets {
  readonly #clock: Clock;
  readonly #bind: Address;
  readonly #handlers: SocketHandlers;
  readonly #requestTimeoutMs: number;
  readonly #connections = new Set<Socket>();
  #datagrams: DatagramSocket | undefined;
  #server: Server | undefined;
  #exchangesOpen = 0;

  constructor(clock: Clock, options: SocketOptions) {
    this.#clock = clock;
    this.#bind = options.bind;
    this.#handlers = options.handlers;
    this.#requestTimeoutMs = options.requestTimeoutMs;
  }

  /**
   * Binds UDP and TCP and returns the port. If the port is taken, rejects with an Error that names the address and
   * protocol.
   */
  async start(): Promise<number> {
    for (let attempt = 1; ; attempt++) {
      const datagrams = await this.#bindDatagrams();
      const { port } = datagrams.address();
      try {
        this.#server = await this.#listen(port);
        this.#datagrams = datagrams;
        return port;
      } catch (error) {
        await closed(datagrams);
        if (this.#bind.port !== 0 || attempt === PORT_ATTEMPTS_MAX) throw error;
      }
    }
  }

  /** Closes both sockets and all open connections, and waits until they are closed. */
  async stop(): Promise<void> {
    const datagrams = this.#datagrams;
    const server = this.#server;
    this.#datagrams = undefined;
    this.#server = undefined;
    for (const connection of this.#connections) connection.destroy();
    await Promise.all([datagrams && closed(datagrams), server && closed(server)]);
  }

  send(to: Address, bytes: Uint8Array): void {
    // Never send to port 0, which would make Node.js throw. A forged datagram can have 0 as its source port.
    if (to.port !== 0) this.#datagrams?.send(bytes, to.port, to.host);
  }

  /** Sends one packet over TCP and returns the reply, or `undefined` on any failure. Never rejects. */
  async exchange(to: Address, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array | undefined> {
    if (this.#server === undefined || this.#exchangesOpen >= EXCHANGES_MAX) return undefined;
    this.#exchangesOpen++;
    const connection = connect({ host: to.host, port: to.port });
    connection.write(frameLength(bytes));
    connection.write(bytes);
    const reply = await this.#readOne(connection, timeoutMs);
    connection.destroy();
    this.#exchangesOpen--;
    return reply;
  }

  async #bindDatagrams(): Promise<DatagramSocket> {
    const { host, port } = this.#bind;
    const socket = createSocket({
      type: isIPv6(host) ? "udp6" : "udp4",
      recvBufferSize: RECEIVE_BUFFER_BYTES,
    });
    await new Promise<void>((resolve, reject) => {
      socket.once("error", (error) => reject(bindError("UDP", this.#bind, error)));
      socket.bind({ address: host, port, exclusive: true }, resolve);
    });
    socket.removeAllListeners("error");
    // After binding, errors affect only single datagrams (an unreachable address, for example) and can be ignored.
    socket.on("error", () => undefined);
    socket.on("message", (bytes, from) =>
      this.#handlers.datagram(bytes, { host: from.address, port: from.port }),
    );
    return socket;
  }

  async #listen(port: number): Promise<Server> {
    const server = createServer((connection) => void this.#serve(connection));
    // No connection is ever marked as trusted, because even a valid packet could be a replay.
    new UnauthenticatedConnections(CONNECTIONS_MAX).watch(server);
    await new Promise<void>((resolve, reject) => {
      server.once("error", (error) => reject(bindError("TCP", { host: this.#bind.host, port }, error)));
      server.listen({ host: this.#bind.host, port, exclusive: true }, resolve);
    });
    return server;
  }

  async #serve(connection: Socket): Promise<void> {
    const from = { host: connection.remoteAddress ?? "", port: connection.remotePort ?? 0 };
    const request = await this.#readOne(connection, this.#requestTimeoutMs);
    const reply = request && this.#server && this.#handlers.request(request, from);
    if (reply === undefined) {
      connection.destroy();
      return;
    }
    connection.write(frameLength(reply));
    connection.end(reply);
    // The sender should close the connection after reading the reply. Close it ourselves if it does not.
    const cancel = this.#clock.after(this.#requestTimeoutMs, () => connection.destroy());
    connection.once("close", cancel);
  }

  /**
   * Reads the first packet. Returns `undefined` if the connection closes, fails or times out, or if the packet is too
   * large.
   */
  #readOne(connection: Socket, timeoutMs: number): Promise<Uint8Array | undefined> {
    this.#connections.add(connection);
    return new Promise((resolve) => {
      const reader = new FrameReader();
      const cancel = this.#clock.after(timeoutMs, () => connection.destroy());
      const finish = (bytes: Uint8Array | undefined): void => {
        cancel();
        connection.off("data", onData);
        resolve(bytes);
      };
      const onData = (chunk: Buffer): void => {
        const frame = reader.push(chunk);
        if (frame.kind === "packet") finish(frame.bytes);
        else if (frame.kind === "oversized") connection.destroy();
      };
      connection.on("data", onData);
      // An error is always followed by "close", which resolves the promise.
      connection.on("error", () => connection.destroy());
      connection.once("close", () => {
        this.#connections.delete(connection);
        finish(undefined);
      });
    });
  }
}

function closed(socket: DatagramSocket | Server): Promise<void> {
  return new Promise((resolve) => {
    socket.close(() => resolve());
  });
}

function bindError(protocol: string, { host, port }: Address, cause: NodeJS.ErrnoException): Error {
  const why = cause.code === "EADDRINUSE" ? "the port is in use" : cause.message;
  return new Error(`gossip cannot bind ${protocol} ${host}:${port}: ${why}`, { cause });
}
