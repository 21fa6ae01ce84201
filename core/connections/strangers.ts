/**
 * The connections to one port that have not authenticated yet (W5, W6). They may use what is free, but are closed when the
 * port runs out of places or they hold too much memory: the oldest of the address that holds most goes first.
 */
import { Holdings } from "./holdings.js";

/** Names a connection. The same for a TCP socket and the TLS socket around it. */
export interface ConnectionEnds {
  readonly localAddress?: string | undefined;
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
}

interface Socket extends ConnectionEnds {
  destroy(): unknown;
  once(event: "close", listener: () => void): unknown;
}

interface Server {
  maxConnections: number;
  prependListener(event: "connection", listener: (socket: Socket) => void): unknown;
}

interface Place {
  readonly key: string;
  readonly address: string;
  socket: Socket;
  isTrusted: boolean;
}

export class Strangers {
  readonly #connectionsMax: number;
  readonly #bytesMax: number;
  /** By `connectionKey`. */
  readonly #strangers = new Map<string, Place>();
  readonly #places = new Holdings<Place>();
  readonly #bytes = new Holdings<Place>();
  /** Spares every request but the first the building of a key. */
  readonly #known = new WeakSet<ConnectionEnds>();
  #trusted = 0;

  /** `connectionsMax` is for all connections to the port, `bytesMax` for the strangers among them. */
  constructor(connectionsMax: number, bytesMax: number = Infinity) {
    this.#connectionsMax = connectionsMax;
    this.#bytesMax = bytesMax;
  }

  /** The number of open connections that have authenticated. */
  get trusted(): number {
    return this.#trusted;
  }

  /** Sets the server's limit. Call it before the first connection, and after anything that takes over its listeners. */
  watch(server: Server): void {
    server.maxConnections = this.#connectionsMax;
    server.prependListener("connection", (socket) => this.#accept(socket));
  }

  /** From now on the connection is closed through `socket`, which wraps the one that was accepted. */
  wrap(socket: Socket): void {
    const place = this.#find(socket);
    if (place !== undefined) place.socket = socket;
  }

  /** The connection has authenticated, and no longer gives way. */
  trust(connection: ConnectionEnds): void {
    const place = this.#find(connection);
    if (place === undefined) return;
    this.#known.add(connection);
    this.#forget(place);
    place.isTrusted = true;
    this.#trusted++;
  }

  /** Counts bytes that are kept for a connection; negative ones are given back. May close this connection or others. */
  hold(connection: ConnectionEnds, bytes: number): void {
    const place = this.#find(connection);
    if (place === undefined) return;
    this.#bytes.add(place, bytes);
    while (this.#bytes.total > this.#bytesMax) this.#closeOne(this.#bytes);
  }

  #find(connection: ConnectionEnds): Place | undefined {
    return this.#known.has(connection) ? undefined : this.#strangers.get(connectionKey(connection));
  }

  #accept(socket: Socket): void {
    // The last place stays free: a full server drops new connections without asking.
    if (this.#trusted + this.#places.total + 1 >= this.#connectionsMax) this.#closeOne(this.#places);
    const place = {
      key: connectionKey(socket),
      address: socket.remoteAddress ?? "",
      socket,
      isTrusted: false,
    };
    this.#strangers.set(place.key, place);
    this.#places.add(place, 1);
    socket.once("close", () => {
      if (place.isTrusted) this.#trusted--;
      else this.#forget(place);
    });
  }

  #closeOne(holdings: Holdings<Place>): void {
    const place = holdings.firstToGo();
    if (place === undefined) return;
    this.#forget(place);
    place.socket.destroy();
  }

  #forget(place: Place): void {
    if (this.#strangers.get(place.key) === place) this.#strangers.delete(place.key);
    this.#places.delete(place);
    this.#bytes.delete(place);
  }
}

export function connectionKey({ localAddress, remoteAddress, remotePort }: ConnectionEnds): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
