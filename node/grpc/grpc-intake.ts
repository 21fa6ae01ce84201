/**
 * What gRPC clients make a node hold before anybody hears of it. The library collects a message of up to 32 MiB until its
 * last byte is there, and an answer waits until its client has taken it, both for as long as the client likes. Here every
 * stream is watched below the library: what has come of a message is taken from the memory for messages, and a stream
 * that does not get on with receiving or sending is closed.
 *
 * Streams of the cluster's other nodes are left alone: they look after themselves (node/peer). Anybody can open a stream as
 * a peer does, so each is watched until its hello has shown that a member opened it.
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
import { Strangers } from "../../core/connections/strangers.js";
import { throttled } from "../../core/errors.js";
import { OPERATION_ID_METADATA } from "../../proto/services.js";
import { errorOfAttempt, type RequestAttempt } from "../attempt.js";
import type { MemoryShare } from "../memory/memory-share.js";
import { allowanceOn } from "./grpc-gate.js";
import { screenCalls } from "./call-screen.js";
import { GrpcConnections } from "./grpc-connections.js";
import { MessageFraming } from "./message-framing.js";
import { serviceError } from "./status.js";

export interface IntakeOptions {
  readonly clock: Clock;
  /** What messages are taken from. */
  readonly memory: MemoryShare;
  /** How long a message may take to arrive, and an answer to be taken. Milliseconds. */
  readonly receiveTimeoutMs: number;
  readonly sendTimeoutMs: number;
  readonly connectionsMax: number;
  /** Whether a gate tells `strangers` which connections have authenticated. Otherwise all count as such. */
  readonly hasGate: boolean;
  /** Whether a member of the cluster has an open peer stream on the connection from `remote` ("address:port"). */
  readonly isMember: (remote: string) => boolean;
}

/** Calls are many messages long there; on all other paths one message comes. */
const PIPELINE_PATH = "/covey.v1.Database/Pipeline";
const PEER_STREAM_PATHS = "/covey.peer.v1.Peer/";
/** Of all that nodes ask each other, their streams included. */
const PEER_PATHS = "/covey.peer.v1.";
/** Longer than any hello. */
const PEER_FIRST_BYTES_MAX = 64 * 1024;

/** A shorter piece of a message costs more than its bytes do: about so much (W9). */
const PIECE_BYTES_MIN = 64;
const PIECE_MS = 0.01;

const SWEEP_MS = 1_000;

export class GrpcIntake {
  readonly strangers: Strangers;
  readonly #options: IntakeOptions;
  readonly #connections: GrpcConnections;
  readonly #streams = new Set<WatchedStream>();
  #stopSweeping: (() => void) | undefined;

  constructor(options: IntakeOptions) {
    this.#options = options;
    const { connectionsMax, isMember } = options;
    const isMembers = (session: Http2Session): boolean => isMember(remoteOf(session));
    // One more than are kept: the one for which another makes room.
    this.strangers = new Strangers(connectionsMax + 1);
    this.#connections = new GrpcConnections({ connectionsMax, isMembers, strangers: this.strangers });
  }

  /** Begins to watch a server that has just begun to listen. */
  start(server: Server): void {
    for (const http2Server of http2ServersOf(server)) {
      this.strangers.watch(http2Server);
      http2Server.on("session", (session) => {
        this.#connections.add(session);
        if (!this.#options.hasGate && !session.destroyed) this.strangers.trust(session.socket);
      });
      http2Server.on("stream", (stream, headers) => this.#watch(stream, headers));
      screenCalls(http2Server, this.strangers, this.#options.clock);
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
    // The library has refused it, as it does an unknown method. Left open, it would hold a place and memory.
    if (stream.headersSent && stream.writableEnded) return stream.resume().close();
    const { ":path": path = "" } = headers;
    const attempt = attemptOf(path, headers);
    const from = path.startsWith(PEER_PATHS) ? "peers" : "clients";
    // Without TLS, nodes have no certificate to show.
    if (from === "peers" && stream.session?.encrypted === false) this.strangers.trust(stream.session.socket);
    if (from === "clients" && this.#connections.hasTooManyCalls(stream))
      return refuse(stream, attempt, "open calls");
    if (!this.#connections.begin(stream, from)) return refuse(stream, attempt, "open connections");
    const owner = (): string | undefined =>
      stream.session && this.strangers.ownerOf(stream.session.socket ?? {});
    const watched = new WatchedStream(stream, { kind: kindOf(path), attempt, owner }, this.#options);
    this.#streams.add(watched);
    stream.once("close", () => {
      this.#streams.delete(watched);
      watched.closed();
    });
  }
}

/** On a unary stream one message comes, and is held until its answer is taken. */
type StreamKind = "unary" | "pipeline" | "peer";

function kindOf(path: string): StreamKind {
  if (path.startsWith(PEER_STREAM_PATHS)) return "peer";
  return path === PIPELINE_PATH ? "pipeline" : "unary";
}

/** Of a unary call, which does not say whether it is a retry. The calls of a pipeline are in its messages. */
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
  /** Who has authenticated its connection. Known once data is read, which is after the gate. */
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
  #isMembers = false;
  readonly #framing = new MessageFraming();
  #memory: MemoryShare | undefined;
  #heldBytes = 0;
  /** Since when a message has been on its way; undefined while none is. */
  #receivingMs: number | undefined;
  /** Since when the client has taken nothing of what waits for it. */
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
    if (this.#isLeftAlone()) return;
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
    if (this.#stream.closed || this.#isLeftAlone()) return;
    const { finished } = this.#framing;
    this.#framing.read(bytes);
    const { unfinishedBytes } = this.#framing;
    const isUnary = this.#kind === "unary";
    if (!isUnary) {
      // What is left after the end of a message belongs to the next one, which has just begun.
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
    const allowance = session && allowanceOn(session);
    allowance?.charge(PIECE_MS);
    if (allowance?.isExhausted === true) session?.destroy();
  }

  /** True from when a member of the cluster is known to have opened the stream. */
  #isLeftAlone(): boolean {
    if (this.#kind !== "peer" || this.#isMembers) return this.#isMembers;
    this.#isMembers = this.#options.isMember(this.#remote);
    if (this.#isMembers) {
      this.#stream.off("data", this.#onData);
      this.#hold(0);
    }
    return this.#isMembers;
  }

  /** False when so much does not fit. */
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

/** The other end of a connection, as "address:port". */
export function remoteOf(session: Http2Session | undefined): string {
  const { remoteAddress, remotePort } = session?.socket ?? {};
  return `${remoteAddress}:${remotePort}`;
}

/** Ends a call as a handler would that throws a ThrottlingException. What still comes is thrown away. */
function refuse(stream: ServerHttp2Stream, attempt: RequestAttempt, what: string): void {
  if (stream.closed) return;
  const isAnswered = stream.headersSent;
  if (!isAnswered) {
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
  stream.close(isAnswered ? constants.NGHTTP2_ENHANCE_YOUR_CALM : constants.NGHTTP2_NO_ERROR);
}

/** The library keeps them to itself, and offers no other way to see a message before it is complete. */
export function http2ServersOf(server: Server): Http2Server[] {
  const { http2Servers } = server as unknown as { http2Servers?: ReadonlyMap<Http2Server, unknown> };
  const servers = [...(http2Servers?.keys() ?? [])];
  if (servers.length === 0) throw new Error("grpc-js no longer exposes its HTTP/2 servers");
  return servers;
}
