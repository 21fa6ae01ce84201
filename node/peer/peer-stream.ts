/**
 * One gRPC stream to a peer, as seen from either end. It handles the handshake, frames, heartbeats and closing.
 *
 * A stream is `greeting` until both hellos are accepted, then `open`, and finally `closed`. Frames are flushed at the
 * end of the turn in which a message was sent. While a write is in flight, new messages accumulate in the outbox, so a
 * slow peer gets larger frames rather than more of them.
 *
 * In a network partition, established connections hang instead of closing. Each end therefore counts its own heartbeats
 * since it last received data, and gives up after a few. Counting heartbeats instead of time tolerates process pauses:
 * a resumed process fires one late heartbeat and then reads the pending data, so it does not drop healthy peers.
 */
import type { NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import { bootIdOf } from "../../core/ids.js";
import type { PeerMessage } from "../../replication/messages.js";
import type { MemoryShare } from "../memory/memory-share.js";
import { PeerIdentity } from "../tls/peer-tls.js";
import type { FrameCall } from "./call/frame-call.js";
import { readFrame, type Frame } from "./frame-reader.js";
import { FrameWriter } from "./frame-writer.js";
import type { Goodbye, GoodbyeReason, Hello } from "./hello.js";
import { Outbox, type Offer } from "./outbox.js";
import type { PeerLimits } from "./peer-limits.js";
import type { BallotOwners } from "./record-schemas.js";
import { StringCache } from "./string-cache.js";

/**
 * Every Nth heartbeat is a ping, which measures the round-trip time. The others are empty frames and get no reply,
 * because each end sends its own heartbeats and replies would only cause extra wakeups.
 */
const PING_EVERY = 4;
const EMPTY_FRAME = Buffer.alloc(0);
/** Extra bytes allowed in a frame for a hello, a goodbye and heartbeats. */
const FRAME_SIGNALS_BYTES = 65_536;

/** The current owner of a stream. Its callbacks run synchronously, and any of them may close the stream. */
export interface StreamOwner {
  /**
   * Called for the peer's first hello, and for later ones that announce its cluster id or certificate. The owner must
   * open or close the stream.
   */
  onHello(stream: PeerStream, hello: Hello): void;
  onMessage(stream: PeerStream, message: PeerMessage): void;
  /**
   * Called for the first message of an unknown kind. `kind` is its field number in Record. Later ones are only counted.
   */
  onUnknownKind(stream: PeerStream, kind: number): void;
  onBulkWanted(stream: PeerStream): void;
  /** Called once. `by` says which side ended the stream. */
  onClosed(stream: PeerStream, goodbye: Goodbye, by: "us" | "peer" | "network"): void;
}

export interface StreamCounters {
  framesSent: number;
  bytesSent: number;
  /** Messages accepted into the send queue. */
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
  readonly sent: { messages: number; frames: number; bytes: number };
  /** If absent, the stream uses plaintext. */
  readonly certificates?: NodeCertificates | undefined;
}

export class PeerStream {
  /** Resolves when the call is over. */
  readonly finished: Promise<void>;

  readonly #call: FrameCall;
  readonly #clock: Clock;
  readonly #sent: StreamContext["sent"];
  readonly #limits: PeerLimits;
  readonly #strings = new StringCache();
  readonly #outbox: Outbox;
  readonly #identity: PeerIdentity | undefined;
  #owner: StreamOwner;
  #counters = newCounters();

  #state: "greeting" | "open" | "closed" = "greeting";
  #own: Hello | undefined;
  #peer: Hello | undefined;
  #sentOwners: BallotOwners = [];
  #receivedOwners: BallotOwners = [];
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
    { clock, queueMemory, sent, certificates }: StreamContext,
  ) {
    this.#call = call;
    this.#identity = certificates && new PeerIdentity(call, certificates);
    this.#clock = clock;
    this.#sent = sent;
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

  /** Number of queued messages. They are lost if the stream closes. */
  get queuedMessages(): number {
    return this.#outbox.messages;
  }

  get roundTripMs(): number | undefined {
    return this.#roundTripMs;
  }

  /** True if the stream is open and has been silent for fewer than `silentHeartbeatsMax` heartbeats. */
  get isHeard(): boolean {
    return this.#state === "open" && this.#silentHeartbeats < this.#limits.silentHeartbeatsMax;
  }

  /** Transfers the stream to a new owner, whose counters record its traffic from now on. */
  adopt(owner: StreamOwner, counters: StreamCounters): void {
    this.#owner = owner;
    this.#counters = counters;
  }

  /** Sends a hello immediately, ahead of the queue, because the peer rejects messages that arrive before it. */
  sendHello(hello: Hello): void {
    if (this.#state === "closed") return;
    const frame = new FrameWriter();
    frame.hello(hello);
    this.#call.write(frame.take());
    this.#own = hello;
    this.#findOwners();
  }

  /** Opens the stream once both hellos are accepted, and flushes queued messages. */
  open(): void {
    if (this.#state !== "greeting") return;
    this.#state = "open";
    this.#call.widenWindow();
    this.#scheduleFlush();
  }

  /** Queues a message. During the handshake, it is held until the stream opens. */
  send(message: PeerMessage): Offer {
    const offer = this.#outbox.offer(message, this.#sentOwners);
    if (offer === "taken") {
      this.#counters.messagesSent++;
      this.#sent.messages++;
      this.#scheduleFlush();
    }
    return offer;
  }

  /** Asks the opener for a bulk stream. */
  wantBulk(): void {
    this.#outbox.signal((frame) => frame.bulkWanted());
    this.#scheduleFlush();
  }

  /**
   * Closes the stream if the peer's certificate is no longer trusted or, once a hello has arrived, does not match the
   * identity in it (C2, C5).
   */
  checkCertificate(): void {
    const problem = this.#identity?.problem(this.#peer ?? {});
    if (problem !== undefined) this.close("certificate", problem);
  }

  /**
   * Sends a heartbeat, or abandons the stream if the peer has been silent for too long. Must be called every
   * `heartbeatMs`.
   */
  heartbeat(): void {
    if (this.isOpen) this.checkCertificate();
    if (this.#state === "closed") return;
    this.#silentHeartbeats++;
    if (this.#silentHeartbeats > this.#limits.silentHeartbeatsMax) {
      this.abandon("silent", `no message for ${this.#silentHeartbeats} heartbeats`);
    } else if (this.#state !== "open") {
      return;
    } else if (this.#heartbeats++ % PING_EVERY > 0) {
      // Skip the empty frame if data is queued or in flight, because that data serves as the heartbeat.
      if (this.queuedBytes === 0) this.#call.write(EMPTY_FRAME);
    } else {
      this.#pings++;
      this.#pingedAtMs = this.#clock.monotonicMs();
      const number = this.#pings;
      this.#outbox.signal((frame) => frame.ping(number));
      this.#scheduleFlush();
    }
  }

  /** Sends a goodbye with the reason and ends the stream. Queued messages are lost. */
  close(reason: GoodbyeReason, detail: string): void {
    if (this.#state === "closed") return;
    const frame = new FrameWriter();
    frame.goodbye({ reason, detail });
    this.#call.write(frame.take());
    this.#call.end();
    this.#ended({ reason, detail }, "us");
  }

  /**
   * Ends the stream when the peer may not be reading. The opener cancels immediately. The acceptor closes normally, so
   * its final frames, bounded by the in-flight limit, stay buffered until the peer reads them or the close times out.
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

  /** Aborts a closed stream that has not finished on its own. */
  cancel(): void {
    this.#call.cancel();
  }

  #receive(bytes: Buffer): void {
    this.#silentHeartbeats = 0;
    if (this.#state === "closed") return;
    const counters = this.#counters;
    counters.framesReceived++;
    counters.bytesReceived += bytes.length;
    const frame = readFrame(bytes, this.#strings, this.#receivedOwners);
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
      // Any message handler may close the stream, and a closed stream must deliver nothing.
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
    this.#findOwners();
    if (hello.certificate.length > 0 && this.#identity?.offer(hello.certificate) === false)
      this.close("certificate", "the certificate in the hello is not for the key of the connection");
    this.checkCertificate();
    if (!this.#isOver()) this.#owner.onHello(this, hello);
  }

  #findOwners(): void {
    const hellos = [this.#own, this.#peer].filter((hello): hello is Hello =>
      /^[\da-f]{8}/.test(hello?.startId ?? ""),
    );
    if (hellos.length < 2) return;
    const owners = hellos.map(({ nodeId, startId }) => ({ nodeId, boot: bootIdOf(startId) }));
    this.#receivedOwners = owners.toReversed();
    this.#sentOwners = owners;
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
        this.#sent.frames++;
        this.#sent.bytes += frame.length;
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
