/**
 * The Transport of a running node: a link to every peer, over gRPC streams (see lane.ts for who opens them, peer-link.ts
 * for what a link is, peer-stream.ts for how frames leave).
 *
 * Nothing here waits for anybody: a message is encoded into its peer's next frame, or dropped and counted when there is
 * no link or its queue is full. Replication repeats what matters.
 */
import { status } from "@grpc/grpc-js";
import type { ServerHttp2Stream } from "node:http2";
import type { Logger } from "pino";
import type { NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import type { ClusterId, NodeId, StoreId } from "../../core/ids.js";
import type { NodeKey } from "../../core/node-key.js";
import type { Random } from "../../core/random.js";
import type { PeerMessage } from "../../replication/messages.js";
import type { Transport, TransportListener } from "../../replication/transport.js";
import type { StoreStart } from "../../storage/directory/store-edition.js";
import { refuse } from "../grpc/call-screen.js";
import { remoteOf } from "../grpc/grpc-intake.js";
import type { BareMethods } from "../grpc/grpc-server.js";
import { MemoryShare } from "../memory/memory-share.js";
import { AcceptedCall } from "./call/accepted-call.js";
import { judgeHello, type Goodbye, type Hello } from "./hello.js";
import type { PeerAddress, PeerContext, PeerSelf } from "./peer-context.js";
import { PeerLink, type LinkStatistics } from "./peer-link.js";
import { bulkLimits, DEFAULT_PEER_LIMITS, type PeerLimits } from "./peer-limits.js";
import { PEER_PATHS, type StreamKind } from "./peer-service.js";
import { PeerStream, type StreamOwner } from "./peer-stream.js";

export interface PeerTransportOptions {
  /** What changes in it is told with the next stream. */
  readonly self: PeerSelf;
  /** Whether a peer's start found less than is remembered of its store: then it is not heard. Default: nothing is. */
  readonly isOutdated?: (start: StoreStart) => boolean;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly listener: TransportListener;
  readonly limits?: Partial<PeerLimits> | undefined;
  /** What all that waits to leave is taken from. Default: no bound but each stream's. */
  readonly queueMemory?: MemoryShare | undefined;
  /** The one that this node's id is made of, if it is made of one. */
  readonly key?: NodeKey | undefined;
  /** For mutual TLS (C2). Absent: plaintext. */
  readonly certificates?: NodeCertificates | undefined;
}

/** Streams that were accepted and have not said hello. More than a cluster could have at once come from elsewhere. */
const STRANGERS_MAX = 256;

export class PeerTransport implements Transport {
  /** For the node's gRPC server. */
  readonly methods: BareMethods = new Map([
    [PEER_PATHS.exchange, (stream) => this.#meet("exchange", stream)],
    [PEER_PATHS.bulk, (stream) => this.#meet("bulk", stream)],
  ]);

  readonly #context: PeerContext;
  readonly #listener: TransportListener;
  readonly #links = new Map<NodeId, PeerLink>();
  readonly #strangers = new Set<PeerStream>();
  readonly #unfinished = new Set<PeerStream>();
  /** Streams that others opened, by the connection that carries them: their openers give each one of its own. */
  readonly #accepted = new Map<string, PeerStream>();
  #fenced: ReadonlySet<StoreId> = new Set();
  #clusterId: ClusterId = "";
  #cancelHeartbeat: (() => void) | undefined;
  #stopped = false;
  #lastRefusal = "";
  #oversizedMessages = 0;

  constructor(options: PeerTransportOptions) {
    const { self, isOutdated = () => false, clock, random, logger, listener } = options;
    const queueMemory = options.queueMemory ?? new MemoryShare("peer queues", Infinity);
    const limits = { ...DEFAULT_PEER_LIMITS, ...options.limits };
    this.#listener = listener;
    this.#context = {
      self,
      clock,
      random,
      logger,
      limits,
      streamLimits: { exchange: limits, bulk: bulkLimits(limits) },
      queueMemory,
      key: options.key,
      certificates: options.certificates,
      identity: () => ({ nodeId: self.nodeId, storeId: self.storeId, clusterId: this.#clusterId }),
      isFenced: (storeId) => this.#fenced.has(storeId),
      isOutdated,
      countOversized: () => this.#oversizedMessages++,
      track: (stream) => this.#track(stream),
    };
  }

  /** Begins the heartbeats. Peers may be set before or after. */
  start(): void {
    const { clock, limits } = this.#context;
    this.#cancelHeartbeat = clock.every(limits.heartbeatMs, () => this.#heartbeat());
  }

  /** The cluster this node belongs to, once it is known; until then only control messages pass. Never changes again. */
  setClusterId(clusterId: ClusterId): void {
    if (clusterId === this.#clusterId) return;
    if (this.#clusterId !== "") throw new Error(`this node already belongs to cluster ${this.#clusterId}`);
    this.#clusterId = clusterId;
    for (const link of this.#links.values()) link.greetAgain();
  }

  /** Store ids that were replaced or removed (R16). Streams of such a store are closed and refused. */
  setFencedStores(fenced: ReadonlySet<StoreId>): void {
    this.#fenced = fenced;
    for (const [nodeId, link] of this.#links) {
      const storeId = link.storeId;
      if (storeId === undefined || !fenced.has(storeId)) continue;
      this.#links.delete(nodeId);
      link.release("fencedStore", `store ${storeId} is fenced`);
    }
  }

  /**
   * The nodes to be linked to, all of them; this node among them is left out. A peer that is gone, or that has another
   * store, loses its link; another address is used when the link is made next.
   */
  setPeers(
    peers: ReadonlyMap<NodeId, { readonly storeId?: StoreId | undefined; readonly address: string }>,
  ): void {
    if (this.#stopped) return;
    for (const [nodeId, link] of this.#links) {
      if (peers.has(nodeId)) continue;
      this.#links.delete(nodeId);
      link.release("released", "the node is no longer a peer");
    }
    for (const [nodeId, { storeId, address }] of peers) {
      if (nodeId !== this.#context.self.nodeId) this.#setPeer({ nodeId, storeId, address });
    }
  }

  /** Gossip sees the peer again: try now instead of after the pause. */
  peerAlive(nodeId: NodeId): void {
    this.#links.get(nodeId)?.retryNow();
  }

  send(to: NodeId, message: PeerMessage): void {
    this.#linkTo(to)?.send(message);
  }

  sendBulk(to: NodeId, message: PeerMessage): void {
    this.#linkTo(to)?.sendBulk(message);
  }

  isLinked(to: NodeId): boolean {
    return this.#links.get(to)?.isLinked ?? false;
  }

  waitingBytes(to: NodeId): number {
    return this.#links.get(to)?.waitingBytes ?? 0;
  }

  /** The node that has an open stream to this one on the connection from `remote` ("address:port"). */
  peerFrom(remote: string): NodeId | undefined {
    const stream = this.#accepted.get(remote);
    return stream?.isOpen === true ? stream.peer?.nodeId : undefined;
  }

  /** Messages dropped since the start because no frame can carry them. Each is a bug of its sender. */
  get oversizedMessages(): number {
    return this.#oversizedMessages;
  }

  /** One for every peer, for metrics. */
  links(): LinkStatistics[] {
    return [...this.#links.values()].map((link) => link.statistics());
  }

  /**
   * Says goodbye to all peers and resolves when every stream has ended, which is at most `stopTimeoutMs` later. The
   * server that serves `methods` is stopped afterwards, by its owner.
   */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#cancelHeartbeat?.();
    for (const link of this.#links.values()) link.release("stopping", "the node is stopping");
    for (const stream of this.#strangers) stream.close("stopping", "the node is stopping");
    const { clock, limits } = this.#context;
    const cancelTimeout = clock.after(limits.stopTimeoutMs, () => {
      for (const stream of this.#unfinished) stream.cancel();
    });
    await Promise.all([...this.#unfinished].map((stream) => stream.finished));
    cancelTimeout();
    this.#links.clear();
  }

  #linkTo(nodeId: NodeId): PeerLink | undefined {
    if (nodeId === this.#context.self.nodeId) throw new Error("a node cannot send messages to itself");
    return this.#links.get(nodeId);
  }

  #setPeer(peer: PeerAddress): void {
    const before = this.#links.get(peer.nodeId);
    if (before?.moveTo(peer)) return;
    before?.release("released", "the peer has a different store");
    const link = new PeerLink(peer, this.#context, this.#listener);
    this.#links.set(peer.nodeId, link);
    link.start();
  }

  /** A stream that somebody opened: its first frame must say who. */
  #meet(kind: StreamKind, http2Stream: ServerHttp2Stream): void {
    const call = new AcceptedCall(http2Stream, this.#context.clock);
    // No goodbye: by not taking it, a stranger could keep the call open and send into the clients' memory.
    if (this.#context.certificates !== undefined && call.getAuthContext() === null)
      return refuse(http2Stream, status.UNAUTHENTICATED, "the caller has no certificate of this cluster");
    const door: StreamOwner = {
      onHello: (stream, hello) => this.#admit(kind, stream, hello),
      onMessage: () => undefined,
      onUnknownKind: () => undefined,
      onBulkWanted: () => undefined,
      onClosed: (stream, goodbye, by) => {
        this.#strangers.delete(stream);
        this.#reportRefusal(kind, stream.peer?.nodeId, goodbye, by);
      },
    };
    const stream = new PeerStream(call, this.#context.streamLimits[kind], door, this.#context);
    this.#track(stream);
    const remote = remoteOf(http2Stream.session);
    this.#accepted.set(remote, stream);
    void stream.finished.then(() => {
      if (this.#accepted.get(remote) === stream) this.#accepted.delete(remote);
    });
    this.#strangers.add(stream);
    if (this.#stopped) stream.close("stopping", "the node is stopping");
    else if (this.#strangers.size > STRANGERS_MAX)
      stream.close("overflow", "too many streams without a hello");
    else stream.checkCertificate();
  }

  #admit(kind: StreamKind, stream: PeerStream, hello: Hello): void {
    this.#strangers.delete(stream);
    const link = this.#links.get(hello.nodeId);
    if (link !== undefined) {
      link.accept(kind, stream, hello);
      return;
    }
    const { identity, isFenced, isOutdated } = this.#context;
    const refusal = judgeHello(hello, { self: identity(), peer: undefined, isFenced, isOutdated })!;
    stream.close(refusal.reason, refusal.detail);
  }

  /** Once for the same refusals in a row: an opener keeps trying. */
  #reportRefusal(
    kind: StreamKind,
    peer: NodeId | undefined,
    goodbye: Goodbye,
    by: "us" | "peer" | "network",
  ): void {
    const refusal = `${kind} ${peer} ${goodbye.reason}`;
    if (refusal === this.#lastRefusal) return;
    this.#lastRefusal = refusal;
    this.#context.logger.warn({ peer, stream: kind, closedBy: by, ...goodbye }, "peer stream refused");
  }

  #heartbeat(): void {
    for (const link of this.#links.values()) link.heartbeat();
    for (const stream of this.#strangers) stream.heartbeat();
  }

  #track(stream: PeerStream): void {
    this.#unfinished.add(stream);
    void stream.finished.then(() => this.#unfinished.delete(stream));
  }
}
