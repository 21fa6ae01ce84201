/** One end of a bidirectional streaming gRPC call, implemented directly on its HTTP/2 stream (docs/adr/0012). */
import type { Http2Stream } from "node:http2";
import type { PeerCertificate, TLSSocket } from "node:tls";
import type { Clock } from "../../../core/clock.js";
import { MessageReader, withPrefix } from "./grpc-messages.js";

export const CONTENT_TYPE = "application/grpc+proto";

/**
 * Flow-control window, sized for one round trip on a fast network. With HTTP/2's default of 64 KiB, a stream stalls
 * every few frames.
 */
const WINDOW_BYTES = 4 * 1024 * 1024;
/** Time limit for flushing the final frames. Without it, a network partition would keep the connection open forever. */
const ENDING_MS = 15_000;

/** Receives the events of a call. The callbacks are never invoked synchronously from within a `FrameCall` method. */
export interface CallListener {
  readonly onFrame: (frame: Buffer) => void;
  /** A frame has been handed to the socket. */
  readonly onWritten: () => void;
  /** The data is not valid gRPC framing, or a frame is too large. Reading stops. */
  readonly onMalformed: (why: string) => void;
  /** No more frames will arrive. May be called more than once. */
  readonly onLost: (why: string) => void;
}

export abstract class FrameCall {
  abstract readonly isOpener: boolean;
  /** Resolves when the HTTP/2 stream has closed. */
  readonly finished: Promise<void>;

  readonly #stream: Http2Stream;
  readonly #clock: Clock;
  #reader: MessageReader | undefined;
  #onWritten: (() => void) | undefined;
  #isEnded = false;

  protected constructor(stream: Http2Stream, clock: Clock) {
    this.#stream = stream;
    this.#clock = clock;
    this.finished = new Promise((resolve) => stream.once("close", () => resolve()));
  }

  /** Bytes that were written and have not reached the socket. */
  get inFlightBytes(): number {
    return this.#stream.writableLength;
  }

  /** Starts reading. Call it once, in the same turn in which the call was created. */
  listen(frameBytesMax: number, listener: CallListener): void {
    const stream = this.#stream;
    this.#onWritten = listener.onWritten;
    this.#reader = new MessageReader(frameBytesMax, listener.onFrame);
    stream.on("data", (chunk: Buffer) => {
      // Drop data that arrives after `GrpcIntake` has refused the call, because it is no longer charged to the memory
      // account.
      if (!this.isOpener && stream.writableEnded) return;
      const refusal = this.#reader?.read(chunk);
      if (refusal === undefined) return;
      this.#reader = undefined;
      listener.onMalformed(refusal);
    });
    stream.on("error", (error: Error) => listener.onLost(error.message));
    stream.on("end", () => {
      // A destroyed stream emits "end" before its error, so wait for the error.
      if (!stream.destroyed) listener.onLost("the peer ended the stream");
    });
    stream.on("close", () => listener.onLost("the stream was closed"));
  }

  /** Returns the peer's certificate, but only if the handshake verified it. */
  getAuthContext(): { readonly sslPeerCertificate: PeerCertificate } | null {
    const socket = this.#stream.session?.socket as TLSSocket | undefined;
    const certificate = socket?.authorized === true ? socket.getPeerCertificate() : undefined;
    // Check that a certificate is present, because Node.js reports a resumed TLS 1.3 session as authorized even if it
    // never had one.
    return certificate?.raw === undefined ? null : { sslPeerCertificate: certificate };
  }

  /** Enlarges the flow-control window. Call it once the peer has been identified. */
  widenWindow(): void {
    const { session } = this.#stream;
    if (session === undefined || session.destroyed) return;
    session.setLocalWindowSize(WINDOW_BYTES);
    session.settings({ initialWindowSize: WINDOW_BYTES });
  }

  /** Writes a copy of a frame, or drops it if the call has ended. The listener is notified of the end separately. */
  write(frame: Buffer): void {
    if (!this.#isEnded && this.#stream.writable) this.#stream.write(withPrefix(frame), this.#onWritten);
  }

  /** Ends the call after flushing pending writes. Further incoming data is dropped. */
  end(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#reader = undefined;
    // Defer ending the stream. `GrpcIntake` resets a stream that has already ended when it first sees it, which would
    // lose the final frames.
    process.nextTick(() => this.#stream.end());
    void this.finished.then(this.#clock.after(ENDING_MS, () => this.cancel()));
  }

  /** Ends the call without waiting for the peer. */
  abstract cancel(): void;
}
