/**
 * A lane is one of the two streams (exchange or bulk) between this node and a peer, and persists across reconnects. The
 * opening side retries until the stream is open. The accepting side replaces its stream when a newer one arrives.
 *
 * The node with the smaller id always opens the stream, so two nodes never dial each other simultaneously and no
 * tie-break is needed. The only possible conflict is between a new stream and a dead one that the acceptor still thinks
 * is open, and the newer stream wins. Letting both sides dial would help only if connections could be made in just one
 * direction. But nodes must be able to reach each other anyway, and one-way packet loss breaks a connection no matter
 * who opened it.
 *
 * If the node with the greater id needs a link that opens on demand, it sends only a hello, and the other dials back.
 */
import type { IssuedCertificate } from "../../access/tls/node-certificates.js";
import { backoffMs } from "../../core/async/backoff.js";
import type { NodeId } from "../../core/ids.js";
import type { PeerMessage } from "../../replication/messages.js";
import { peerTlsOptions } from "../tls/peer-tls.js";
import { OpenedCall } from "./call/opened-call.js";
import {
  compareStreams,
  validateHello,
  signHello,
  type Goodbye,
  type GoodbyeReason,
  type Hello,
} from "./hello.js";
import type { PeerAddress, PeerContext } from "./peer-context.js";
import { PROTOCOL_VERSION } from "./peer-limits.js";
import { PEER_PATHS, type StreamKind } from "./peer-service.js";
import { newCounters, PeerStream, type StreamOwner } from "./peer-stream.js";

export interface LaneOwner {
  /** The peer's current address. */
  readonly peer: PeerAddress;
  /** Called when the lane opens or closes, or the peer sends another hello. */
  onLaneChange(lane: Lane): void;
  onMessage(lane: Lane, message: PeerMessage): void;
  onBulkWanted(): void;
}

export class Lane implements StreamOwner {
  readonly kind: StreamKind;
  readonly opens: boolean;
  readonly counters = newCounters();
  /** Messages dropped on this lane. */
  dropped = 0;
  /** Number of times that the lane has opened. */
  opened = 0;
  lastGoodbye: Goodbye | undefined;

  readonly #context: PeerContext;
  readonly #owner: LaneOwner;
  #stream: PeerStream | undefined;
  /** The stream of `requestDial`, until the peer closes it. */
  #request: PeerStream | undefined;
  #attempts = 0;
  #failures = 0;
  #cancelRetry: (() => void) | undefined;
  #released = false;
  /** The certificate in our last hello. */
  #announced: IssuedCertificate | undefined;

  constructor(kind: StreamKind, context: PeerContext, owner: LaneOwner) {
    this.kind = kind;
    this.opens = context.self.nodeId < owner.peer.nodeId;
    this.#context = context;
    this.#owner = owner;
  }

  get isOpen(): boolean {
    return this.#stream?.isOpen ?? false;
  }

  get isHeard(): boolean {
    return this.#stream?.isHeard ?? false;
  }

  /** The peer's hello on the open stream. */
  get peerHello(): Hello | undefined {
    return this.isOpen ? this.#stream?.peer : undefined;
  }

  get queuedBytes(): number {
    return this.#stream?.queuedBytes ?? 0;
  }

  get roundTripMs(): number | undefined {
    return this.#stream?.roundTripMs;
  }

  /**
   * Opens the lane immediately. Does nothing if it is already open or opening, the peer is the opener, or a backoff is
   * pending.
   */
  dial(): void {
    if (!this.opens || this.#released || this.#stream !== undefined || this.#cancelRetry !== undefined)
      return;
    this.#stream = this.#call();
    this.#stream.sendHello(this.#hello(++this.#attempts));
  }

  /** Asks the peer, which is the opener, to dial. Does nothing if the lane is open, or such a request is under way. */
  requestDial(): void {
    if (this.#released || this.#stream !== undefined || this.#request !== undefined) return;
    this.#request = this.#call();
    this.#request.sendHello(this.#hello(0));
  }

  /** Cancels the backoff, because the peer is probably reachable again. */
  retryNow(): void {
    this.#stopRetrying();
    this.#failures = 0;
    if (this.#staysOpen) this.dial();
  }

  /**
   * Adopts a stream that the peer opened, after its hello has been validated. If the lane already has a stream, the
   * newer one wins.
   */
  accept(stream: PeerStream, hello: Hello): void {
    const current = this.#stream;
    if (current !== undefined) {
      if (compareStreams(current.peer!, hello) > 0) {
        stream.close("replaced", "a newer stream exists");
        return;
      }
      current.close("replaced", "the peer opened a newer stream");
    }
    this.#stream = stream;
    stream.adopt(this, this.counters);
    stream.sendHello(this.#hello(hello.attempt));
    this.#open(stream);
  }

  /** Sends a message, or drops it if the lane is closed. While the lane is opening, messages are queued. */
  send(message: PeerMessage): void {
    const stream = this.#stream;
    if (stream === undefined) {
      this.dropped++;
      return;
    }
    switch (stream.send(message)) {
      case "taken":
        return;
      case "full":
        this.dropped++;
        // Reset the stream so that both ends know that messages were lost. Continuing would hide the gap.
        stream.abandon("overflow", `${stream.queuedBytes} bytes are queued`);
        return;
      case "unfit":
        this.dropped++;
        this.#context.countOversized();
        this.#context.logger.error(
          { peer: this.#owner.peer.nodeId, kind: message.kind },
          "oversized peer message dropped",
        );
    }
  }

  /** Asks the opener to open the bulk lane. */
  wantBulk(): void {
    this.#stream?.wantBulk();
  }

  /** Sends another hello, to announce a new cluster id or certificate. */
  greetAgain(): void {
    if (this.isOpen) this.#stream!.sendHello(this.#hello(this.#attempts));
  }

  heartbeat(): void {
    if (this.#announced !== this.#context.certificates?.current) this.greetAgain();
    this.#stream?.heartbeat();
    this.#request?.heartbeat();
  }

  close(reason: GoodbyeReason, detail: string): void {
    this.#request?.close(reason, detail);
    this.#stream?.close(reason, detail);
  }

  /** Closes the lane permanently. */
  release(reason: GoodbyeReason, detail: string): void {
    this.#released = true;
    this.#stopRetrying();
    this.close(reason, detail);
  }

  onHello(stream: PeerStream, hello: Hello): void {
    if (stream === this.#request) return stream.close("protocolError", "the peer should have dialed back");
    const refusal = validateHello(hello, {
      self: this.#context.identity(),
      peer: this.#owner.peer,
      isFenced: this.#context.isFenced,
      isOutdated: this.#context.isOutdated,
    });
    if (refusal !== undefined) stream.close(refusal.reason, refusal.detail);
    else if (stream.isOpen) this.#owner.onLaneChange(this);
    else this.#open(stream);
  }

  onMessage(_stream: PeerStream, message: PeerMessage): void {
    this.#owner.onMessage(this, message);
  }

  onUnknownKind(_stream: PeerStream, kind: number): void {
    this.#context.logger.warn(
      { peer: this.#owner.peer.nodeId, stream: this.kind, kind },
      "message of unknown kind dropped; the peer may run a newer version",
    );
  }

  onBulkWanted(): void {
    this.#owner.onBulkWanted();
  }

  onClosed(stream: PeerStream, goodbye: Goodbye, by: "us" | "peer" | "network"): void {
    if (stream === this.#request) this.#request = undefined;
    if (stream !== this.#stream) return;
    this.#stream = undefined;
    this.dropped += stream.queuedMessages;
    this.#report(goodbye, by);
    this.lastGoodbye = goodbye;
    // A link that opens on demand has no backoff, which would hold up the next message.
    const isOnDemand = this.kind === "exchange" && !this.#staysOpen;
    if (this.opens && !this.#released && !isOnDemand) this.#retryLater();
    this.#owner.onLaneChange(this);
  }

  /** The bulk lane reopens only on demand. */
  get #staysOpen(): boolean {
    return this.kind === "exchange" && this.#owner.peer.isOnDemand !== true;
  }

  #call(): PeerStream {
    const { peer } = this.#owner;
    const { certificates, clock, streamLimits } = this.#context;
    const tls = certificates && peerTlsOptions(peer, certificates);
    const call = new OpenedCall({ address: peer.address, path: PEER_PATHS[this.kind], tls }, clock);
    const stream = new PeerStream(call, streamLimits[this.kind], this, this.#context);
    this.#context.track(stream);
    stream.adopt(this, this.counters);
    return stream;
  }

  #open(stream: PeerStream): void {
    this.#failures = 0;
    this.lastGoodbye = undefined;
    this.opened++;
    stream.open();
    this.#context.logger.info({ peer: this.#owner.peer.nodeId, stream: this.kind }, "peer stream opened");
    this.#owner.onLaneChange(this);
  }

  #hello(attempt: number): Hello {
    const { nodeId, storeId, clusterId, versions } = this.#context.identity();
    this.#announced = this.#context.certificates?.current;
    const hello = {
      protocolVersion: PROTOCOL_VERSION,
      clusterId,
      nodeId,
      storeId,
      bootCount: this.#context.self.bootCount,
      attempt,
      targetNodeId: this.#owner.peer.nodeId,
      targetStoreId: this.#owner.peer.storeId ?? "",
      clusterVersionMin: versions.min,
      clusterVersionMax: versions.max,
      certificate: this.#announced?.certificate.raw ?? new Uint8Array(0),
      startId: this.#context.self.startId,
      startGeneration: this.#context.self.startGeneration,
    };
    return signHello(hello, this.#context.key);
  }

  #retryLater(): void {
    const { backoffMinMs: minMs, backoffMaxMs: maxMs } = this.#context.limits;
    const pauseMs = backoffMs({ minMs, maxMs }, this.#failures++, this.#context.random);
    this.#cancelRetry = this.#context.clock.after(pauseMs, () => {
      this.#cancelRetry = undefined;
      if (this.#staysOpen) this.dial();
    });
  }

  #stopRetrying(): void {
    this.#cancelRetry?.();
    this.#cancelRetry = undefined;
  }

  /**
   * Logs that the stream closed, unless the reason is the same as last time. This keeps retries from flooding the log.
   */
  #report(goodbye: Goodbye, by: "us" | "peer" | "network"): void {
    if (this.lastGoodbye?.reason === goodbye.reason) return;
    const level = goodbye.reason === "stopping" || goodbye.reason === "released" ? "info" : "warn";
    const peer: NodeId = this.#owner.peer.nodeId;
    this.#context.logger[level]({ peer, stream: this.kind, closedBy: by, ...goodbye }, "peer stream closed");
  }
}
