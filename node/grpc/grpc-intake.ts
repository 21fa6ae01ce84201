/**
 * Limits the memory that gRPC clients can tie up outside the handlers. grpc-js buffers a message of up to 32 MiB until
 * its last byte arrives, and buffers a response until the client reads it, both without a time limit. This module
 * monitors every stream at the HTTP/2 level. It charges partial messages to the memory share for messages, and closes
 * streams that stall while receiving or sending.
 *
 * Streams from cluster members are exempt, because node/peer has its own limits. Anyone can open a peer stream, so each
 * one is monitored until its hello message proves that it comes from a member.
 */
import type { Server } from "@grpc/grpc-js";
import {
  constants,
  type Http2Server,
  type Http2Session,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
import type { Clock } from "../../core/clock.js";
import { UnauthenticatedConnections } from "../../core/connections/unauthenticated-connections.js";
import { throttled } from "../../core/errors.js";
import { OPERATION_ID_METADATA } from "../../proto/services.js";
import { errorOfAttempt, type RequestAttempt } from "../attempt.js";
import type { MemoryShare } from "../memory/memory-share.js";
import { cpuBudgetOn } from "./grpc-gate.js";
import { screenCalls } from "./call-screen.js";
import { GrpcConnections } from "./grpc-connections.js";
import { MessageFraming } from "./message-framing.js";
import { serviceError } from "./status.js";

export interface IntakeOptions {
  readonly clock: Clock;
  /** The memory share that incoming messages are charged to. */
  readonly memory: MemoryShare;
  /** Time limits for receiving a message and for delivering a response. */
  readonly receiveTimeoutMs: number;
  readonly sendTimeoutMs: number;
  readonly connectionsMax: number;
  /**
   * True if a gate reports authenticated connections to `unauthenticated`. Otherwise every connection counts as
   * authenticated.
   */
  readonly hasGate: boolean;
  /** Whether a member of the cluster has an open peer stream on the connection from `remote` ("address:port"). */
  readonly isMember: (remote: string) => boolean;
}

/** The only client method that receives more than one message per call. */
const PIPELINE_PATH = "/covey.v1.Database/Pipeline";
const PEER_STREAM_PATHS = "/covey.peer.v1.Peer/";
/** Prefix of all node-to-node methods, including the peer streams. */
const PEER_PATHS = "/covey.peer.v1.";
/** Maximum size of the hello, the first message on a peer stream. */
const PEER_FIRST_BYTES_MAX = 64 * 1024;

/**
 * Each message fragment shorter than this is charged `PIECE_MS` of CPU time, because tiny fragments cost mostly fixed
 * overhead (W9).
 */
const PIECE_BYTES_MIN = 64;
const PIECE_MS = 0.01;

const SWEEP_MS = 1_000;

export class GrpcIntake {
  readonly unauthenticated: UnauthenticatedConnections;
  readonly #options: IntakeOptions;
  readonly #connections: GrpcConnections;
  readonly #streams = new Set<WatchedStream>();
  #stopSweeping: (() => void) | undefined;

  constructor(options: IntakeOptions) {
    this.#options = options;
    const { connectionsMax, isMember } = options;
    const isMemberSession = (session: Http2Session): boolean => isMember(remoteOf(session));
    // Allow one connection over the limit, so that a new connection can be accepted and then evict an old one.
    this.unauthenticated = new UnauthenticatedConnections(connectionsMax + 1);
    this.#connections = new GrpcConnections({
      connectionsMax,
      isMemberSession,
      unauthenticated: this.unauthenticated,
    });
  }

  /** Starts monitoring a server. Call it immediately after the server starts listening. */
  start(server: Server): void {
    for (const http2Server of http2ServersOf(server)) {
      this.unauthenticated.watch(http2Server);
      http2Server.on("session", (session) => {
        this.#connections.add(session);
        if (!this.#options.hasGate && !session.destroyed) this.unauthenticated.trust(session.socket);
      });
      http2Server.on("stream", (stream, headers) => this.#watch(stream, headers));
      screenCalls(http2Server, this.unauthenticated, this.#options.clock);
    }
    const { clock, receiveTimeoutMs, sendTimeoutMs } = this.#options;
    const sweepMs = Math.min(SWEEP_MS, receiveTimeoutMs, sendTimeoutMs);
    this.#stopSweeping = clock.every(sweepMs, () => {
      const nowMs = clock.monotonicMs();
      for (const stream of this.#streams) stream.expire(nowMs);
    });
  }

  stop(): void {
    this.#stopSweeping?.();
  }

  #watch(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void {
    // grpc-js has already refused the call, for example for an unknown method. Close the stream to free its slot and
    // memory.
    if (stream.headersSent && stream.writableEnded) return stream.resume().close();
    const { ":path": path = "" } = headers;
    const attempt = attemptOf(path, headers);
    const from = path.startsWith(PEER_PATHS) ? "peers" : "clients";
    // Without TLS, nodes have no certificate to authenticate with, so treat any connection with a peer call as
    // authenticated.
    if (from === "peers" && stream.session?.encrypted === false)
      this.unauthenticated.trust(stream.session.socket);
    if (from === "clients" && this.#connections.hasTooManyCalls(stream))
      return refuse(stream, attempt, "open calls");
    if (!this.#connections.begin(stream, from)) return refuse(stream, attempt, "open connections");
    const owner = (): string | undefined =>
      stream.session && this.unauthenticated.ownerOf(stream.session.socket ?? {});
    const watched = new WatchedStream(stream, { kind: kindOf(path), attempt, owner }, this.#options);
    this.#streams.add(watched);
    stream.once("close", () => {
      this.#streams.delete(watched);
      watched.closed();
    });
  }
}

/**
 * Determines how a stream's memory is charged. A unary stream's single message stays charged until the response is
 * delivered. Other streams are charged only for incomplete messages.
 */
type StreamKind = "unary" | "pipeline" | "peer";

function kindOf(path: string): StreamKind {
  if (path.startsWith(PEER_STREAM_PATHS)) return "peer";
  return path === PIPELINE_PATH ? "pipeline" : "unary";
}

/**
 * Builds a `RequestAttempt` from a call's headers. Unary calls have no retry flag, so they are assumed to be retries.
 * Pipeline calls carry the flag in their messages instead.
 */
function attemptOf(path: string, headers: IncomingHttpHeaders): RequestAttempt {
  const operationId = headers[OPERATION_ID_METADATA];
  return {
    operation: path.slice(path.lastIndexOf("/") + 1),
    operationId: typeof operationId === "string" && operationId !== "" ? operationId : undefined,
    retry: true,
  };
}

interface WatchedCall {
  readonly kind: StreamKind;
  readonly attempt: RequestAttempt;
  /**
   * Returns the principal that authenticated the connection. It is known by the time data is read, because the gate
   * runs first.
   */
  readonly owner: () => string | undefined;
}

class WatchedStream {
  readonly #owner: WatchedCall["owner"];
  readonly #stream: ServerHttp2Stream;
  readonly #attempt: RequestAttempt;
  readonly #kind: StreamKind;
  readonly #options: IntakeOptions;
  readonly #remote: string;
  readonly #onData = (bytes: Buffer): void => this.#received(bytes);
  #isMember = false;
  readonly #framing = new MessageFraming();
  #memory: MemoryShare | undefined;
  #heldBytes = 0;
  /** Start time of the message being received, or undefined if there is none. */
  #receivingMs: number | undefined;
  /** Time when the client stopped reading pending data, or undefined if sending is not stalled. */
  #sendingMs: number | undefined;

  constructor(stream: ServerHttp2Stream, { kind, attempt, owner }: WatchedCall, options: IntakeOptions) {
    this.#stream = stream;
    this.#attempt = attempt;
    this.#kind = kind;
    this.#owner = owner;
    this.#options = options;
    this.#remote = remoteOf(stream.session);
    if (kind === "unary") this.#receivingMs = options.clock.monotonicMs();
    stream.on("data", this.#onData);
    stream.on("drain", () => (this.#sendingMs = undefined));
    if (kind === "unary") stream.once("end", () => (this.#receivingMs = undefined));
  }

  expire(nowMs: number): void {
    if (this.#isExempt()) return;
    const { receiveTimeoutMs, sendTimeoutMs } = this.#options;
    if (!this.#stream.writableNeedDrain) this.#sendingMs = undefined;
    else this.#sendingMs ??= nowMs;
    if (nowMs - (this.#receivingMs ?? nowMs) >= receiveTimeoutMs)
      refuse(this.#stream, this.#attempt, "unfinished messages");
    else if (nowMs - (this.#sendingMs ?? nowMs) >= sendTimeoutMs)
      this.#stream.close(constants.NGHTTP2_CANCEL);
  }

  closed(): void {
    this.#hold(0);
  }

  #received(bytes: Buffer): void {
    if (this.#stream.closed || this.#isExempt()) return;
    const { finished } = this.#framing;
    this.#framing.read(bytes);
    const { unfinishedBytes } = this.#framing;
    const isUnary = this.#kind === "unary";
    if (!isUnary) {
      // Restart the receive timer whenever a message completes. Any remaining bytes belong to the next message.
      if (this.#framing.finished > finished) this.#receivingMs = undefined;
      if (unfinishedBytes > 0) this.#receivingMs ??= this.#options.clock.monotonicMs();
    }
    if (this.#kind === "peer" && this.#framing.finished === 0 && unfinishedBytes > PEER_FIRST_BYTES_MAX)
      refuse(this.#stream, this.#attempt, "bytes before a hello");
    else if (!this.#hold(isUnary ? this.#heldBytes + bytes.length : unfinishedBytes))
      refuse(this.#stream, this.#attempt, "unfinished messages");
    else if (bytes.length < PIECE_BYTES_MIN && unfinishedBytes > 0) this.#chargePiece();
  }

  #chargePiece(): void {
    const { session } = this.#stream;
    const cpuBudget = session && cpuBudgetOn(session);
    cpuBudget?.charge(PIECE_MS);
    if (cpuBudget?.isExhausted === true) session?.destroy();
  }

  /** Returns true once the stream is known to come from a cluster member. */
  #isExempt(): boolean {
    if (this.#kind !== "peer" || this.#isMember) return this.#isMember;
    this.#isMember = this.#options.isMember(this.#remote);
    if (this.#isMember) {
      this.#stream.off("data", this.#onData);
      this.#hold(0);
    }
    return this.#isMember;
  }

  /**
   * Sets the memory charged for this stream to `bytes`. Returns false if the memory share has no room for the increase.
   */
  #hold(bytes: number): boolean {
    const more = bytes - this.#heldBytes;
    if (more === 0) return true;
    const memory = (this.#memory ??= this.#options.memory.of(this.#owner()));
    if (more > 0 && !memory.fits(more, this.#heldBytes)) return false;
    memory.add(more);
    this.#heldBytes = bytes;
    return true;
  }
}

/** Returns the remote end of a connection as "address:port". */
export function remoteOf(session: Http2Session | undefined): string {
  const { remoteAddress, remotePort } = session?.socket ?? {};
  return `${remoteAddress}:${remotePort}`;
}

/** Ends a call with a ThrottlingException, as a handler would. Any further data is discarded. */
function refuse(stream: ServerHttp2Stream, attempt: RequestAttempt, what: string): void {
  if (stream.closed) return;
  const hasResponded = stream.headersSent;
  if (!hasResponded) {
    const { code, details, metadata } = serviceError(errorOfAttempt(attempt, throttled(what)));
    stream.respond(
      {
        ":status": 200,
        "content-type": "application/grpc+proto",
        "grpc-status": code,
        "grpc-message": encodeURI(details),
        ...metadata?.toHttp2Headers(),
      },
      { endStream: true },
    );
  }
  stream.close(hasResponded ? constants.NGHTTP2_ENHANCE_YOUR_CALM : constants.NGHTTP2_NO_ERROR);
}

/** Returns the internal HTTP/2 servers of grpc-js, which has no public way to observe an incomplete message. */
export function http2ServersOf(server: Server): Http2Server[] {
  const { http2Servers } = server as unknown as { http2Servers?: ReadonlyMap<Http2Server, unknown> };
  const servers = [...(http2Servers?.keys() ?? [])];
  if (servers.length === 0) throw new Error("grpc-js no longer exposes its HTTP/2 servers");
  return servers;
}
