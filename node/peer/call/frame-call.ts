/** One end of a gRPC call that streams frames both ways, directly on its HTTP/2 stream (docs/adr/0012). */
import type { Http2Stream } from "node:http2";
import type { PeerCertificate, TLSSocket } from "node:tls";
import type { Clock } from "../../../core/clock.js";
import { MessageReader, withPrefix } from "./grpc-messages.js";

export const CONTENT_TYPE = "application/grpc+proto";

/** Keeps one round trip of a fast network full. With HTTP/2's 64 KiB, a stream stops after every few frames. */
const WINDOW_BYTES = 4 * 1024 * 1024;
/** How long the last words may take. A cut network would otherwise keep the connection for ever. */
const ENDING_MS = 15_000;

/** Never called from within a method of the call. */
export interface CallListener {
  readonly onFrame: (frame: Buffer) => void;
  /** A frame has been handed to the socket. */
  readonly onWritten: () => void;
  /** The bytes do not follow gRPC's format, or a frame is too large. Nothing more is read. */
  readonly onMalformed: (why: string) => void;
  /** No more frames will come. May be called more than once. */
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

  /** To be called once, in the turn in which the call was made. */
  listen(frameBytesMax: number, listener: CallListener): void {
    const stream = this.#stream;
    this.#onWritten = listener.onWritten;
    this.#reader = new MessageReader(frameBytesMax, listener.onFrame);
    stream.on("data", (chunk: Buffer) => {
      // What the intake has refused is no longer in the memory account.
      if (!this.isOpener && stream.writableEnded) return;
      const refusal = this.#reader?.read(chunk);
      if (refusal === undefined) return;
      this.#reader = undefined;
      listener.onMalformed(refusal);
    });
    stream.on("error", (error: Error) => listener.onLost(error.message));
    stream.on("end", () => {
      // A destroyed stream ends before it tells its error.
      if (!stream.destroyed) listener.onLost("the peer ended the stream");
    });
    stream.on("close", () => listener.onLost("the stream was closed"));
  }

  /** As grpc-js tells it: only a certificate that the handshake has verified. */
  getAuthContext(): { readonly sslPeerCertificate: PeerCertificate } | null {
    const socket = this.#stream.session?.socket as TLSSocket | undefined;
    const certificate = socket?.authorized === true ? socket.getPeerCertificate() : undefined;
    // Node.js calls a resumed TLS 1.3 session authorized even if it never had a certificate.
    return certificate?.raw === undefined ? null : { sslPeerCertificate: certificate };
  }

  /** Lets the peer send far ahead, once it is known who that is. */
  widenWindow(): void {
    const { session } = this.#stream;
    if (session === undefined || session.destroyed) return;
    session.setLocalWindowSize(WINDOW_BYTES);
    session.settings({ initialWindowSize: WINDOW_BYTES });
  }

  /** Drops the frame if the call is over, of which the listener hears. */
  write(frame: Buffer): void {
    if (!this.#isEnded && this.#stream.writable) this.#stream.write(withPrefix(frame), this.#onWritten);
  }

  /** Ends the call after what was written. What still comes is dropped. */
  end(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#reader = undefined;
    // Not at once: the intake resets a stream that has ended before it sees it, last words and all.
    process.nextTick(() => this.#stream.end());
    void this.finished.then(this.#clock.after(ENDING_MS, () => this.cancel()));
  }

  /** Ends the call without waiting for the peer. */
  abstract cancel(): void;
}
