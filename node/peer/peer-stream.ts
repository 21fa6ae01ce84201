/**
 * One gRPC stream to a peer, from either end: hellos, frames out and in, heartbeats, the end.
 *
 * A stream is `greeting` until both hellos were accepted, then `open`, then `closed` for ever. Frames leave at the end of
 * the turn in which something was sent. While a frame is on its way to the socket, what comes gathers in the outbox:
 * a slow peer makes frames bigger, not more.
 *
 * Established connections hang rather than close when the network is cut, so an end counts its own heartbeats since it
 * last heard anything and gives up after a few. It counts heartbeats, not time: a process that was paused fires one late
 * heartbeat, then reads what had waited, and does not blame its peers for its own sleep.
 */
import type { NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import type { PeerMessage } from "../../replication/messages.js";
import type { MemoryShare } from "../memory/memory-share.js";
import { PeerIdentity } from "../tls/peer-tls.js";
import type { FrameCall } from "./call/frame-call.js";
import { readFrame, type Frame } from "./frame-reader.js";
import { FrameWriter } from "./frame-writer.js";
import type { Goodbye, GoodbyeReason, Hello } from "./hello.js";
import { Outbox, type Offer } from "./outbox.js";
import type { PeerLimits } from "./peer-limits.js";
import { RememberedStrings } from "./remembered-strings.js";

/**
 * One heartbeat in so many asks for an answer, which tells the round trip. The others are empty frames: each end sends its
 * own, so answers would only wake both ends once more.
 */
const PING_EVERY = 4;
const EMPTY_FRAME = Buffer.alloc(0);
/** Room for a hello, a goodbye and heartbeats in a frame. */
const FRAME_SIGNALS_BYTES = 65_536;

/** Whoever answers for a stream. Called synchronously; may close the stream within any call. */
export interface StreamOwner {
  /** The first hello of the peer, or one that tells its cluster id or certificate. The owner closes the stream or opens it. */
  onHello(stream: PeerStream, hello: Hello): void;
  onMessage(stream: PeerStream, message: PeerMessage): void;
  /** The first message of a kind that this version does not know; `kind` is its number in Record. Later ones are counted. */
  onUnknownKind(stream: PeerStream, kind: number): void;
  onBulkWanted(stream: PeerStream): void;
  /** Once. `by` tells who ended the stream. */
  onClosed(stream: PeerStream, goodbye: Goodbye, by: "us" | "peer" | "network"): void;
}

export interface StreamCounters {
  framesSent: number;
  bytesSent: number;
  /** Messages taken for sending. */
  messagesSent: number;
  framesReceived: number;
  bytesReceived: number;
  messagesReceived: number;
  /** Received messages of kinds that this version does not know. */
  messagesUnknown: number;
}

export function newCounters(): StreamCounters {
  return {
    framesSent: 0,
    bytesSent: 0,
    messagesSent: 0,
    framesReceived: 0,
    bytesReceived: 0,
    messagesReceived: 0,
    messagesUnknown: 0,
  };
}

interface StreamContext {
  readonly clock: Clock;
  readonly queueMemory: MemoryShare;
  /** Absent: plaintext. */
  readonly certificates?: NodeCertificates | undefined;
}

export class PeerStream {
  /** Resolves when the call is over. */
  readonly finished: Promise<void>;

  readonly #call: FrameCall;
  readonly #clock: Clock;
  readonly #limits: PeerLimits;
  readonly #strings = new RememberedStrings();
  readonly #outbox: Outbox;
  readonly #identity: PeerIdentity | undefined;
  #owner: StreamOwner;
  #counters = newCounters();

  #state: "greeting" | "open" | "closed" = "greeting";
  #peer: Hello | undefined;
  #flushScheduled = false;
  #backlogged = false;
  #silentHeartbeats = 0;
  #heartbeats = 0;
  #pings = 0;
  #pingedAtMs = 0;
  #roundTripMs: number | undefined;
  #unknownKindMet = false;

  constructor(
    call: FrameCall,
    limits: PeerLimits,
    owner: StreamOwner,
    { clock, queueMemory, certificates }: StreamContext,
  ) {
    this.#call = call;
    this.#identity = certificates && new PeerIdentity(call, certificates);
    this.#clock = clock;
    this.#limits = limits;
    this.#owner = owner;
    this.#outbox = new Outbox(limits, queueMemory);
    this.finished = call.finished;
    call.listen(limits.frameBytes + limits.messageBytesMax + FRAME_SIGNALS_BYTES, {
      onFrame: (frame) => this.#receive(frame),
      onWritten: () => {
        if (this.#backlogged) this.#scheduleFlush();
      },
      onMalformed: (why) => this.close("protocolError", why),
      onLost: (why) => this.#lost(why),
    });
  }

  get isOpen(): boolean {
    return this.#state === "open";
  }

  /** The peer's last hello. */
  get peer(): Hello | undefined {
    return this.#peer;
  }

  get queuedBytes(): number {
    return this.#outbox.bytes + this.#call.inFlightBytes;
  }

  /** Messages that wait here; when the stream closes they are lost. */
  get queuedMessages(): number {
    return this.#outbox.messages;
  }

  get roundTripMs(): number | undefined {
    return this.#roundTripMs;
  }

  /** True when the peer was heard within the last heartbeat or two. */
  get isHeard(): boolean {
    return this.#state === "open" && this.#silentHeartbeats < this.#limits.silentHeartbeatsMax;
  }

  /** Hands the stream to a new owner, who counts its traffic from now on. */
  adopt(owner: StreamOwner, counters: StreamCounters): void {
    this.#owner = owner;
    this.#counters = counters;
  }

  /** Leaves at once, before anything that waits: the peer drops what comes before a hello. */
  sendHello(hello: Hello): void {
    if (this.#state === "closed") return;
    const frame = new FrameWriter();
    frame.hello(hello);
    this.#call.write(frame.take());
  }

  /** Both hellos are accepted; what was sent meanwhile may leave. */
  open(): void {
    if (this.#state !== "greeting") return;
    this.#state = "open";
    this.#call.widenWindow();
    this.#scheduleFlush();
  }

  /** Takes messages while greeting too, and sends them once open. */
  send(message: PeerMessage): Offer {
    const offer = this.#outbox.offer(message);
    if (offer === "taken") {
      this.#counters.messagesSent++;
      this.#scheduleFlush();
    }
    return offer;
  }

  /** Asks the opener for a bulk stream. */
  wantBulk(): void {
    this.#outbox.signal((frame) => frame.bulkWanted());
    this.#scheduleFlush();
  }

  /** Closes the stream unless the other end has a certificate that is trusted now and fits its hello, if any (C2, C5). */
  checkCertificate(): void {
    const problem = this.#identity?.problem(this.#peer ?? {});
    if (problem !== undefined) this.close("certificate", problem);
  }

  /** To be called every `heartbeatMs`. */
  heartbeat(): void {
    if (this.isOpen) this.checkCertificate();
    if (this.#state === "closed") return;
    this.#silentHeartbeats++;
    if (this.#silentHeartbeats > this.#limits.silentHeartbeatsMax) {
      this.abandon("silent", `no message for ${this.#silentHeartbeats} heartbeats`);
    } else if (this.#state !== "open") {
      return;
    } else if (this.#heartbeats++ % PING_EVERY > 0) {
      // What waits or is on its way is a sign of life too.
      if (this.queuedBytes === 0) this.#call.write(EMPTY_FRAME);
    } else {
      this.#pings++;
      this.#pingedAtMs = this.#clock.monotonicMs();
      const number = this.#pings;
      this.#outbox.signal((frame) => frame.ping(number));
      this.#scheduleFlush();
    }
  }

  /** Ends the stream after telling the peer why. What waits is lost. */
  close(reason: GoodbyeReason, detail: string): void {
    if (this.#state === "closed") return;
    const frame = new FrameWriter();
    frame.goodbye({ reason, detail });
    this.#call.write(frame.take());
    this.#call.end();
    this.#ended({ reason, detail }, "us");
  }

  /**
   * Ends the stream without waiting for a peer that may not read. Only the opener does so: an acceptor's last words
   * wait, within the bound of what may be in flight, until the peer reads or the call's time to end is over.
   */
  abandon(reason: GoodbyeReason, detail: string): void {
    if (this.#state === "closed") return;
    if (!this.#call.isOpener) {
      this.close(reason, detail);
      return;
    }
    this.#call.cancel();
    this.#ended({ reason, detail }, "us");
  }

  /** Cuts off a closed stream that does not end by itself. */
  cancel(): void {
    this.#call.cancel();
  }

  #receive(bytes: Buffer): void {
    this.#silentHeartbeats = 0;
    if (this.#state === "closed") return;
    const counters = this.#counters;
    counters.framesReceived++;
    counters.bytesReceived += bytes.length;
    const frame = readFrame(bytes, this.#strings);
    if (frame.kind === "refused") {
      this.close("protocolError", frame.why);
      return;
    }
    counters.messagesReceived += frame.messages.length;
    counters.messagesUnknown += frame.unknown.length;
    this.#handle(frame);
  }

  #handle(frame: Frame): void {
    if (frame.hello !== undefined) this.#greeted(frame.hello);
    if (frame.messages.length + frame.unknown.length > 0 && this.#state === "greeting") {
      this.close("protocolError", "messages before the hello");
    }
    if (frame.unknown.length > 0 && !this.#unknownKindMet && !this.#isOver()) {
      this.#unknownKindMet = true;
      this.#owner.onUnknownKind(this, frame.unknown[0]!);
    }
    for (const message of frame.messages) {
      // Any message may lead its receiver to close the stream, and a closed stream delivers nothing.
      if (this.#isOver()) return;
      this.#owner.onMessage(this, message);
    }
    if (this.#isOver()) return;
    if (frame.ping !== 0) {
      this.#outbox.signal((out) => out.pong(frame.ping));
      this.#scheduleFlush();
    }
    if (frame.pong !== 0 && frame.pong === this.#pings) {
      this.#roundTripMs = this.#clock.monotonicMs() - this.#pingedAtMs;
    }
    if (frame.bulkWanted) this.#owner.onBulkWanted(this);
    if (frame.goodbye !== undefined) {
      this.#call.end();
      this.#ended(frame.goodbye, "peer");
    }
  }

  #greeted(hello: Hello): void {
    this.#peer = hello;
    if (hello.certificate.length > 0 && this.#identity?.offer(hello.certificate) === false)
      this.close("certificate", "the certificate in the hello is not for the key of the connection");
    this.checkCertificate();
    if (!this.#isOver()) this.#owner.onHello(this, hello);
  }

  #isOver(): boolean {
    return this.#state === "closed";
  }

  #scheduleFlush(): void {
    if (this.#flushScheduled || this.#state !== "open") return;
    this.#flushScheduled = true;
    this.#clock.atTurnEnd(this.#flush);
  }

  readonly #flush = (): void => {
    this.#flushScheduled = false;
    if (this.#state !== "open") return;
    if (this.#call.inFlightBytes === 0) {
      while (this.#outbox.bytes > 0 && this.#call.inFlightBytes < this.#limits.inFlightBytesMax) {
        const frame = this.#outbox.take()!;
        this.#counters.framesSent++;
        this.#counters.bytesSent += frame.length;
        this.#call.write(frame);
      }
    }
    this.#backlogged = this.#outbox.bytes > 0;
  };

  #lost(why: string): void {
    if (this.#state === "closed") return;
    this.#call.end();
    this.#ended({ reason: "unspecified", detail: why }, "network");
  }

  #ended(goodbye: Goodbye, by: "us" | "peer" | "network"): void {
    this.#state = "closed";
    this.#owner.onClosed(this, goodbye, by);
    this.#outbox.discard();
  }
}
