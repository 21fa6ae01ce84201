/**
 * The connections to the gRPC port. When few places are left, the oldest connection without a call makes room for the next,
 * so that connections that only stay open lock nobody out. Clients' calls get no more than their part of the places: the
 * other nodes of the cluster find one however many calls clients leave open.
 *
 * Only connections that have authenticated can make places scarce. The others give way by themselves (W5).
 */
import type { ServerHttp2Session, ServerHttp2Stream } from "node:http2";
import type { Strangers } from "../../core/connections/strangers.js";

/** One in so many places stays free of clients' calls. */
const NEWCOMERS_PART = 8;
/** An open call takes about 8 KB. A connection gets more than this only while the node has fewer for each of its places. */
const CALLS_PER_PLACE = 4;
/** However few places there are. */
const CALLS_MIN = 1_000;

export interface ConnectionsOptions {
  readonly connectionsMax: number;
  readonly strangers: Strangers;
  /** Whether a member of the cluster has an open peer stream on the connection. */
  readonly isMembers: (session: ServerHttp2Session) => boolean;
}

interface Calls {
  clients: number;
  peers: number;
}

export class GrpcConnections {
  readonly #options: ConnectionsOptions;
  readonly #placesMax: number;
  /** Oldest first. */
  readonly #connections = new Map<ServerHttp2Session, Calls>();
  /** Connections with calls of clients. */
  #clients = 0;
  #calls = 0;

  constructor(options: ConnectionsOptions) {
    this.#options = options;
    const { connectionsMax } = options;
    this.#placesMax = Math.max(1, connectionsMax - Math.ceil(connectionsMax / NEWCOMERS_PART));
  }

  add(session: ServerHttp2Session): void {
    if (this.#isCrowded()) {
      this.#closeOne();
      if (this.#connections.size >= this.#options.connectionsMax) return session.destroy();
    }
    this.#connections.set(session, { clients: 0, peers: 0 });
    session.once("close", () => this.#connections.delete(session));
  }

  /** Whether a client's new call is one too many (W8). */
  hasTooManyCalls({ session }: ServerHttp2Stream): boolean {
    if (this.#calls < Math.max(CALLS_MIN, CALLS_PER_PLACE * this.#options.connectionsMax)) return false;
    return (this.#connections.get(session as ServerHttp2Session)?.clients ?? 0) >= CALLS_PER_PLACE;
  }

  /** Counts a call until its stream closes. False when clients' calls have all the places that they may have. */
  begin(stream: ServerHttp2Stream, from: keyof Calls): boolean {
    const calls = this.#connections.get(stream.session as ServerHttp2Session);
    if (calls === undefined) return true;
    const isFirst = from === "clients" && calls.clients === 0;
    if (isFirst && this.#clients >= this.#placesMax && this.#isCrowded()) return false;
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
    return this.#options.strangers.trusted >= this.#placesMax;
  }

  /** The oldest without a call; where there is none, the oldest of a node that is no member. */
  #closeOne(): void {
    let stranger: ServerHttp2Session | undefined;
    for (const [session, { clients, peers }] of this.#connections) {
      if (clients > 0) continue;
      if (peers === 0) return this.#close(session);
      if (stranger === undefined && !this.#options.isMembers(session)) stranger = session;
    }
    if (stranger !== undefined) this.#close(stranger);
  }

  #close(session: ServerHttp2Session): void {
    this.#connections.delete(session);
    session.destroy();
  }
}
