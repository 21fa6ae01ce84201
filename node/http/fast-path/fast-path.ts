/**
 * Manages the connections on the fast path (see fast-connection.ts). Every connection starts here, and moves to
 * `node:http` if it sends a request that does not look like an SDK's.
 */
import type { Server } from "node:http";
import type { Socket } from "node:net";
import { FastConnection, type FastPathOptions } from "./fast-connection.js";
import { RequestBatcher } from "./request-batcher.js";

export class FastPath {
  readonly #options: FastPathOptions;
  readonly #connections = new Set<FastConnection>();
  #stopSweeping: (() => void) | undefined;

  /**
   * Installs the fast path in front of the connection listener of `server`, which must not be listening yet.
   * `onHandOver` is called for each connection that moves to `node:http`.
   */
  static before(
    server: Server,
    options: Omit<FastPathOptions, "handOver" | "gather">,
    onHandOver: () => void,
  ): FastPath {
    const [accept, ...others] = server.listeners("connection");
    if (accept === undefined || others.length > 0)
      throw new Error("node:http no longer has exactly one connection listener");
    const handOver = (socket: Socket): void => {
      onHandOver();
      accept.call(server, socket);
    };
    const path = new FastPath({ ...options, handOver, gather: new RequestBatcher(options.clock) });
    server.removeAllListeners("connection");
    server.on("connection", (socket: Socket) => path.#add(socket));
    server.on("listening", () => path.#sweepRegularly());
    server.on("close", () => path.#stopSweeping?.());
    return path;
  }

  private constructor(options: FastPathOptions) {
    this.#options = options;
  }

  /** Closes idle connections now, and the others after their next response. */
  drain(): void {
    for (const connection of this.#connections) connection.drain();
  }

  /** Closes all remaining connections immediately. */
  close(): void {
    for (const connection of this.#connections) connection.close();
  }

  #add(socket: Socket): void {
    const left = (connection: FastConnection): void => void this.#connections.delete(connection);
    this.#connections.add(new FastConnection(socket, this.#options, left));
  }

  #sweepRegularly(): void {
    const { clock, limits } = this.#options;
    this.#stopSweeping = clock.every(Math.min(1_000, limits.httpHeadersTimeoutMs), () => {
      const nowMs = clock.monotonicMs();
      for (const connection of this.#connections) connection.expire(nowMs);
    });
  }
}
