/**
 * Tracks the unauthenticated connections to one port (W5, W6). They may use spare capacity, but are evicted when the
 * port runs out of connection slots or they use too much memory. Eviction picks the remote address that uses the most
 * slots or memory and closes its oldest connection.
 *
 * Authenticated principals cannot take all the slots either. When together they exceed `PRINCIPALS_SHARE`, the
 * principal with the most connections has its oldest connection treated as unauthenticated again.
 */
import { UsageTracker } from "./usage-tracker.js";

/** Identifies a connection. A TCP socket and the TLS socket that wraps it have the same values. */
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
  state: "unauthenticated" | "trusted" | "closed";
  /** The authenticated principal. Undefined before authentication, and empty if the caller is not a principal. */
  owner: string | undefined;
}

/** Fraction of all connection slots that principals may use. */
const PRINCIPALS_SHARE = 3 / 4;

export class UnauthenticatedConnections {
  readonly #connectionsMax: number;
  readonly #bytesMax: (heldBytes: number) => number;
  readonly #defaultOwner: string;
  /** Keyed by `connectionKey`. */
  readonly #byKey = new Map<string, Place>();
  /** Caches lookups, so that only a connection's first request has to build a key. */
  readonly #byObject = new WeakMap<ConnectionEnds, Place>();
  readonly #places = new UsageTracker<Place>(({ address }) => address);
  readonly #bytes = new UsageTracker<Place>(({ address }) => address);
  readonly #owned = new UsageTracker<Place>(({ owner = "" }) => owner);
  #trusted = 0;

  /**
   * `connectionsMax` limits all connections to the port. `bytesMax` returns the memory limit for unauthenticated
   * connections, given their current usage. With a `defaultOwner`, callers that are no principal count as that one.
   */
  constructor(
    connectionsMax: number,
    bytesMax: (heldBytes: number) => number = () => Infinity,
    defaultOwner = "",
  ) {
    this.#defaultOwner = defaultOwner;
    this.#connectionsMax = connectionsMax;
    this.#bytesMax = bytesMax;
  }

  /** The number of open connections that are exempt from eviction. */
  get trusted(): number {
    return this.#trusted;
  }

  /**
   * Sets the server's connection limit and starts tracking its connections. Call it before the first connection, and
   * after any code that replaces the server's listeners.
   */
  watch(server: Server): void {
    server.maxConnections = this.#connectionsMax;
    server.prependListener("connection", (socket) => this.#accept(socket));
  }

  /**
   * Registers `socket` as the wrapper of an accepted socket. From now on the connection is closed through the wrapper.
   */
  wrap(socket: Socket): void {
    const place = this.#find(socket);
    if (place !== undefined) place.socket = socket;
  }

  /**
   * Marks the connection as authenticated, which exempts it from eviction. `owner` is the principal, if there is one.
   */
  trust(connection: ConnectionEnds, owner: string = this.#defaultOwner): void {
    const place = this.#find(connection);
    if (place?.state !== "unauthenticated") return;
    place.owner = owner;
    this.#move(place, "trusted");
    if (this.#owned.total > PRINCIPALS_SHARE * this.#connectionsMax)
      this.#move(this.#owned.nextVictim()!, "unauthenticated");
  }

  /** Whether the connection has ever authenticated, even if it is no longer trusted. */
  hasAuthenticated(connection: ConnectionEnds): boolean {
    return this.#find(connection)?.owner !== undefined;
  }

  /** Returns the owner passed to `trust`, or undefined if the connection has not authenticated. */
  ownerOf(connection: ConnectionEnds): string | undefined {
    return this.#find(connection)?.owner;
  }

  /**
   * Charges buffered bytes to a connection, or releases them if `bytes` is negative. May close this connection or
   * others.
   */
  hold(connection: ConnectionEnds, bytes: number): void {
    const place = this.#find(connection);
    if (place?.state !== "unauthenticated") return;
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
    // Keep the last slot free, because a full server drops new connections before we can evict one.
    if (this.#trusted + this.#places.total + 1 >= this.#connectionsMax) this.#closeOne(this.#places);
    const key = connectionKey(socket);
    const place: Place = {
      address: socket.remoteAddress ?? "",
      socket,
      state: "unauthenticated",
      owner: undefined,
    };
    this.#byKey.set(key, place);
    this.#places.add(place, 1);
    socket.once("close", () => {
      if (this.#byKey.get(key) === place) this.#byKey.delete(key);
      this.#move(place, "closed");
    });
  }

  #closeOne(holdings: UsageTracker<Place>): void {
    const place = holdings.nextVictim();
    if (place === undefined) return;
    this.#move(place, "closed");
    place.socket.destroy();
  }

  #move(place: Place, state: Place["state"]): void {
    for (const holdings of [this.#places, this.#bytes, this.#owned]) holdings.delete(place);
    if (place.state === "trusted") this.#trusted--;
    place.state = state;
    if (state === "unauthenticated") this.#places.add(place, 1);
    if (state !== "trusted") return;
    this.#trusted++;
    if (place.owner !== "") this.#owned.add(place, 1);
  }
}

export function connectionKey({ localAddress, remoteAddress, remotePort }: ConnectionEnds): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
