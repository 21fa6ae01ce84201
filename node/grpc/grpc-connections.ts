/**
 * Limits connections to the gRPC port. When few slots are left, a new connection evicts the oldest connection that has
 * no open call, so idle connections cannot lock anyone out. Some slots are off limits to client calls, so other nodes
 * can always connect, no matter how many calls clients leave open.
 *
 * Only authenticated connections count toward this limit. Unauthenticated ones are evicted separately (W5).
 */
import type { ServerHttp2Session, ServerHttp2Stream } from "node:http2";
import type { UnauthenticatedConnections } from "../../core/connections/unauthenticated-connections.js";

/** Determines the fraction of connection slots (one eighth) that connections with client calls cannot use. */
const RESERVED_SLOTS_DIVISOR = 8;
/**
 * Open calls allowed per connection slot; each call uses about 8 KB. A single connection may have more, as long as the
 * node's total is below this number times the number of slots.
 */
const CALLS_PER_SLOT = 4;
/** Lower bound on the node's call limit, regardless of the number of slots. */
const CALLS_MIN = 1_000;

export interface ConnectionsOptions {
  readonly connectionsMax: number;
  readonly unauthenticated: UnauthenticatedConnections;
  /** Returns true if a cluster member has an open peer stream on the connection. */
  readonly isMemberSession: (session: ServerHttp2Session) => boolean;
}

interface Calls {
  clients: number;
  peers: number;
}

export class GrpcConnections {
  readonly #options: ConnectionsOptions;
  readonly #slotsMax: number;
  /** Open call counts for each connection, oldest connection first. */
  readonly #connections = new Map<ServerHttp2Session, Calls>();
  /** Number of connections with open client calls. */
  #clients = 0;
  #calls = 0;

  constructor(options: ConnectionsOptions) {
    this.#options = options;
    const { connectionsMax } = options;
    this.#slotsMax = Math.max(1, connectionsMax - Math.ceil(connectionsMax / RESERVED_SLOTS_DIVISOR));
  }

  add(session: ServerHttp2Session): void {
    if (this.#isCrowded()) {
      this.#closeOne();
      if (this.#connections.size >= this.#options.connectionsMax) return session.destroy();
    }
    this.#connections.set(session, { clients: 0, peers: 0 });
    session.once("close", () => this.#connections.delete(session));
  }

  /** Returns true if a new client call would exceed the call limit (W8). */
  hasTooManyCalls({ session }: ServerHttp2Stream): boolean {
    if (this.#calls < Math.max(CALLS_MIN, CALLS_PER_SLOT * this.#options.connectionsMax)) return false;
    return (this.#connections.get(session as ServerHttp2Session)?.clients ?? 0) >= CALLS_PER_SLOT;
  }

  /**
   * Registers a call until its stream closes. Returns false if it is the connection's first client call and no slot is
   * left for clients.
   */
  begin(stream: ServerHttp2Stream, from: keyof Calls): boolean {
    const calls = this.#connections.get(stream.session as ServerHttp2Session);
    if (calls === undefined) return true;
    const isFirst = from === "clients" && calls.clients === 0;
    if (isFirst && this.#clients >= this.#slotsMax && this.#isCrowded()) return false;
    if (isFirst) this.#clients++;
    calls[from]++;
    this.#calls++;
    stream.once("close", () => {
      calls[from]--;
      this.#calls--;
      if (from === "clients" && calls.clients === 0) this.#clients--;
    });
    return true;
  }

  #isCrowded(): boolean {
    return this.#options.unauthenticated.trusted >= this.#slotsMax;
  }

  /**
   * Closes the oldest connection that has no open call. If there is none, closes the oldest one that has only peer
   * calls from a non-member node.
   */
  #closeOne(): void {
    let anonymous: ServerHttp2Session | undefined;
    for (const [session, { clients, peers }] of this.#connections) {
      if (clients > 0) continue;
      if (peers === 0) return this.#close(session);
      if (anonymous === undefined && !this.#options.isMemberSession(session)) anonymous = session;
    }
    if (anonymous !== undefined) this.#close(anonymous);
  }

  #close(session: ServerHttp2Session): void {
    this.#connections.delete(session);
    session.destroy();
  }
}
