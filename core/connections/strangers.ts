/**
 * The connections to one port that have not authenticated yet (W5, W6). They may use what is free, but are closed when the
 * port runs out of places or they hold too much memory: the oldest of the address that holds most goes first.
 *
 * Principals cannot keep all places either: beyond their part, the one with most has its oldest treated as a stranger again.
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
  readonly address: string;
  socket: Socket;
  state: "stranger" | "trusted" | "closed";
  /** Who has authenticated on it: undefined if nobody has, empty if it was no principal. */
  owner: string | undefined;
}

/** Of all places. */
const PRINCIPALS_PART = 3 / 4;

export class Strangers {
  readonly #connectionsMax: number;
  readonly #bytesMax: (heldBytes: number) => number;
  /** By `connectionKey`. */
  readonly #byKey = new Map<string, Place>();
  /** Spares every request but the first the building of a key. */
  readonly #byObject = new WeakMap<ConnectionEnds, Place>();
  readonly #places = new Holdings<Place>(({ address }) => address);
  readonly #bytes = new Holdings<Place>(({ address }) => address);
  readonly #owned = new Holdings<Place>(({ owner = "" }) => owner);
  #trusted = 0;

  /** `connectionsMax` is for all connections to the port, `bytesMax` for the strangers among them, given what they hold. */
  constructor(connectionsMax: number, bytesMax: (heldBytes: number) => number = () => Infinity) {
    this.#connectionsMax = connectionsMax;
    this.#bytesMax = bytesMax;
  }

  /** The number of open connections that do not give way. */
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

  /** The connection has authenticated, and no longer gives way. `owner` names the principal, if it is one. */
  trust(connection: ConnectionEnds, owner: string = ""): void {
    const place = this.#find(connection);
    if (place?.state !== "stranger") return;
    place.owner = owner;
    this.#move(place, "trusted");
    if (this.#owned.total > PRINCIPALS_PART * this.#connectionsMax)
      this.#move(this.#owned.firstToGo()!, "stranger");
  }

  /** Whether it ever has. */
  hasAuthenticated(connection: ConnectionEnds): boolean {
    return this.#find(connection)?.owner !== undefined;
  }

  /** As given to `trust`; undefined if the connection has not authenticated. */
  ownerOf(connection: ConnectionEnds): string | undefined {
    return this.#find(connection)?.owner;
  }

  /** Counts bytes that are kept for a connection; negative ones are given back. May close this connection or others. */
  hold(connection: ConnectionEnds, bytes: number): void {
    const place = this.#find(connection);
    if (place?.state !== "stranger") return;
    this.#bytes.add(place, bytes);
    if (bytes <= 0) return;
    const bytesMax = this.#bytesMax(this.#bytes.total);
    while (this.#bytes.total > bytesMax) this.#closeOne(this.#bytes);
  }

  /** Closes every connection, authenticated or not. */
  closeAll(): void {
    for (const { socket } of this.#byKey.values()) socket.destroy();
  }

  #find(connection: ConnectionEnds): Place | undefined {
    const known = this.#byObject.get(connection);
    if (known !== undefined) return known;
    const place = this.#byKey.get(connectionKey(connection));
    if (place !== undefined) this.#byObject.set(connection, place);
    return place;
  }

  #accept(socket: Socket): void {
    // The last place stays free: a full server drops new connections without asking.
    if (this.#trusted + this.#places.total + 1 >= this.#connectionsMax) this.#closeOne(this.#places);
    const key = connectionKey(socket);
    const place: Place = { address: socket.remoteAddress ?? "", socket, state: "stranger", owner: undefined };
    this.#byKey.set(key, place);
    this.#places.add(place, 1);
    socket.once("close", () => {
      if (this.#byKey.get(key) === place) this.#byKey.delete(key);
      this.#move(place, "closed");
    });
  }

  #closeOne(holdings: Holdings<Place>): void {
    const place = holdings.firstToGo();
    if (place === undefined) return;
    this.#move(place, "closed");
    place.socket.destroy();
  }

  #move(place: Place, state: Place["state"]): void {
    for (const holdings of [this.#places, this.#bytes, this.#owned]) holdings.delete(place);
    if (place.state === "trusted") this.#trusted--;
    place.state = state;
    if (state === "stranger") this.#places.add(place, 1);
    if (state !== "trusted") return;
    this.#trusted++;
    if (place.owner !== "") this.#owned.add(place, 1);
  }
}

export function connectionKey({ localAddress, remoteAddress, remotePort }: ConnectionEnds): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
