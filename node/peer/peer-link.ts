/**
 * The link between this node and one peer. It consists of the exchange lane and a bulk lane, which opens on first use
 * and closes with the exchange lane.
 *
 * The link is up when the exchange lane is open and both ends have announced the same cluster id. Until both belong to
 * a cluster, it carries only control messages, which nodes use to bootstrap or join (R34).
 */
import type { NodeId, StoreId } from "../../core/ids.js";
import type { PeerMessage } from "../../replication/messages.js";
import type { TransportListener } from "../../replication/transport.js";
import { validateHello, type GoodbyeReason, type Hello } from "./hello.js";
import { Lane, type LaneOwner } from "./lane.js";
import type { PeerAddress, PeerContext } from "./peer-context.js";
import type { StreamKind } from "./peer-service.js";
import type { PeerStream, StreamCounters } from "./peer-stream.js";

/** Maximum number of messages waiting for the peer to open the bulk lane. A transfer requests one chunk at a time. */
const PARKED_MAX = 64;

export interface LaneStatistics extends Readonly<StreamCounters> {
  readonly open: boolean;
  readonly dropped: number;
  readonly reconnects: number;
  readonly queuedBytes: number;
  readonly roundTripMs: number | undefined;
  /** Why the lane closed. `undefined` while it is open, or if it has never closed. */
  readonly lastGoodbye: GoodbyeReason | undefined;
}

export interface LinkStatistics {
  readonly nodeId: NodeId;
  readonly up: boolean;
  readonly exchange: LaneStatistics;
  readonly bulk: LaneStatistics;
}

export class PeerLink implements LaneOwner {
  #peer: PeerAddress;
  readonly #context: PeerContext;
  readonly #listener: TransportListener;
  readonly #exchange: Lane;
  readonly #bulk: Lane;
  #parked: PeerMessage[] = [];
  #up = false;

  constructor(peer: PeerAddress, context: PeerContext, listener: TransportListener) {
    this.#peer = peer;
    this.#context = context;
    this.#listener = listener;
    this.#exchange = new Lane("exchange", context, this);
    this.#bulk = new Lane("bulk", context, this);
  }

  get peer(): PeerAddress {
    return this.#peer;
  }

  /** The store id that the peer is expected to have or, if that is unknown, the id from its hello. */
  get storeId(): StoreId | undefined {
    return this.#peer.storeId ?? this.#exchange.peerHello?.storeId;
  }

  get isLinked(): boolean {
    return this.#up && this.#exchange.isHeard;
  }

  /** Bytes queued on the exchange lane. */
  get waitingBytes(): number {
    return this.#exchange.queuedBytes;
  }

  /**
   * Updates the address for the next connection attempt. Returns false if `peer` has a different store, in which case
   * the link must be replaced.
   */
  moveTo(peer: PeerAddress): boolean {
    if (peer.storeId !== undefined && this.storeId !== undefined && peer.storeId !== this.storeId)
      return false;
    const moved = peer.address !== this.#peer.address || peer.isOnDemand !== this.#peer.isOnDemand;
    this.#peer = { ...peer, storeId: peer.storeId ?? this.#peer.storeId };
    if (moved) this.retryNow();
    return true;
  }

  start(): void {
    this.#exchange.retryNow();
  }

  connect(): void {
    if (this.#exchange.opens) this.#exchange.dial();
    else this.#exchange.requestDial();
  }

  disconnect(): void {
    this.#exchange.close("released", "the link is idle");
  }

  send(message: PeerMessage): void {
    if (this.#up || (message.kind === "control" && this.#exchange.isOpen)) this.#exchange.send(message);
    else this.#exchange.dropped++;
  }

  sendBulk(message: PeerMessage): void {
    if (!this.#up) {
      this.#bulk.dropped++;
      return;
    }
    this.#bulk.dial();
    if (this.#bulk.opens || this.#bulk.isOpen) this.#bulk.send(message);
    else this.#park(message);
  }

  /** Accepts or rejects a stream that the peer opened. */
  accept(kind: StreamKind, stream: PeerStream, hello: Hello): void {
    const refusal = validateHello(hello, {
      self: this.#context.identity(),
      peer: this.peer,
      isFenced: this.#context.isFenced,
      isOutdated: this.#context.isOutdated,
    });
    if (refusal !== undefined) {
      // The node reports this reason in `/readyz`, whichever end opens the streams.
      if (refusal.reason === "protocolVersion" && !this.#up) this.#exchange.lastGoodbye = refusal;
      stream.close(refusal.reason, refusal.detail);
    } else if (this.#exchange.opens) {
      stream.close("released", "the node with the smaller id opens the streams, and does so now");
      this.#exchange.retryNow();
      this.#exchange.dial();
    } else if (kind === "exchange") {
      this.#exchange.accept(stream, hello);
    } else if (!this.#up) {
      stream.close("protocolError", "the exchange stream is closed");
    } else {
      this.#bulk.accept(stream, hello);
      this.#sendParked();
    }
  }

  retryNow(): void {
    this.#exchange.retryNow();
    this.#bulk.retryNow();
  }

  /** Announces this node's cluster id once it is known. */
  greetAgain(): void {
    this.#exchange.greetAgain();
    this.onLaneChange(this.#exchange);
  }

  heartbeat(): void {
    this.#exchange.heartbeat();
    this.#bulk.heartbeat();
    if (this.#parked.length > 0) this.#exchange.wantBulk();
  }

  release(reason: GoodbyeReason, detail: string): void {
    this.#bulk.release(reason, detail);
    this.#exchange.release(reason, detail);
  }

  statistics(): LinkStatistics {
    return {
      nodeId: this.peer.nodeId,
      up: this.#up,
      exchange: laneStatistics(this.#exchange),
      bulk: laneStatistics(this.#bulk),
    };
  }

  onLaneChange(lane: Lane): void {
    if (lane !== this.#exchange) return;
    const { clusterId } = this.#context.identity();
    const hello = this.#exchange.peerHello;
    if (hello !== undefined && this.#closeIfForeign(hello, clusterId)) return;
    const up = hello !== undefined && clusterId !== "" && hello.clusterId === clusterId;
    if (up === this.#up) return;
    this.#up = up;
    if (!up) this.#dropBulk();
    this.#listener.onLink(this.peer.nodeId, up);
  }

  onMessage(lane: Lane, message: PeerMessage): void {
    if (this.#up || (message.kind === "control" && lane === this.#exchange)) {
      this.#listener.onMessage(this.peer.nodeId, message);
    } else {
      lane.close("protocolError", `${message.kind} message before both nodes know their common cluster`);
    }
  }

  onBulkWanted(): void {
    if (this.#up) this.#bulk.dial();
  }

  /** Closes the exchange lane and returns true if the two nodes have joined different clusters since they connected. */
  #closeIfForeign(hello: Hello, clusterId: string): boolean {
    if (hello.clusterId === "" || clusterId === "" || hello.clusterId === clusterId) return false;
    this.#exchange.close(
      "foreignCluster",
      `the peer belongs to cluster ${hello.clusterId}, this node to ${clusterId}`,
    );
    return true;
  }

  #park(message: PeerMessage): void {
    if (this.#parked.length >= PARKED_MAX) {
      this.#bulk.dropped++;
      return;
    }
    this.#parked.push(message);
    if (this.#parked.length === 1) this.#exchange.wantBulk();
  }

  #sendParked(): void {
    const parked = this.#parked;
    this.#parked = [];
    for (const message of parked) this.#bulk.send(message);
  }

  #dropBulk(): void {
    this.#bulk.dropped += this.#parked.length;
    this.#parked = [];
    this.#bulk.close("released", "the exchange stream is closed");
  }
}

function laneStatistics(lane: Lane): LaneStatistics {
  return {
    ...lane.counters,
    open: lane.isOpen,
    dropped: lane.dropped,
    reconnects: Math.max(0, lane.opened - 1),
    queuedBytes: lane.queuedBytes,
    roundTripMs: lane.roundTripMs,
    lastGoodbye: lane.lastGoodbye?.reason,
  };
}
