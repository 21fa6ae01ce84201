/** gRPC message framing on an HTTP/2 stream: one compression byte, four length bytes, then the message. */
const PREFIX_BYTES = 5;
const NOTHING = Buffer.alloc(0);

export function withPrefix(message: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(PREFIX_BYTES + message.length);
  bytes[0] = 0;
  bytes.writeUInt32BE(message.length, 1);
  bytes.set(message, PREFIX_BYTES);
  return bytes;
}

export class MessageReader {
  readonly #bytesMax: number;
  readonly #onMessage: (message: Buffer) => void;
  #prefixBytes = 0;
  /** The message length, accumulated from the prefix bytes read so far. */
  #length = 0;
  /** Holds the start of a message that spans chunks. */
  #body = NOTHING;
  #bodyBytes = 0;

  /** A message contained in one chunk is passed to `onMessage` as a view, without copying. */
  constructor(bytesMax: number, onMessage: (message: Buffer) => void) {
    this.#bytesMax = bytesMax;
    this.#onMessage = onMessage;
  }

  /**
   * Consumes the next chunk. Returns an error message if the data is invalid, after which the reader must not be used.
   */
  read(chunk: Buffer): string | undefined {
    let at = 0;
    while (at < chunk.length) {
      for (; this.#prefixBytes < PREFIX_BYTES; this.#prefixBytes++) {
        if (at === chunk.length) return undefined;
        if (this.#prefixBytes === 0 && chunk[at] !== 0) return "frames must not be compressed";
        this.#length = this.#length * 256 + chunk[at++]!;
      }
      if (this.#length > this.#bytesMax) return `a frame of ${this.#length} bytes is too large`;
      const part = chunk.subarray(at, at + this.#length - this.#bodyBytes);
      at += part.length;
      if (part.length === this.#length) this.#finish(part);
      else this.#collect(part);
    }
    return undefined;
  }

  /** Buffers part of a message. The buffer grows as data arrives, because the length in the prefix is untrusted. */
  #collect(part: Buffer): void {
    const bytes = this.#bodyBytes + part.length;
    if (bytes > this.#body.length) {
      const grown = Buffer.allocUnsafe(Math.min(this.#length, 2 * bytes));
      this.#body.copy(grown, 0, 0, this.#bodyBytes);
      this.#body = grown;
    }
    this.#body.set(part, this.#bodyBytes);
    this.#bodyBytes = bytes;
    if (bytes === this.#length) this.#finish(this.#body);
  }

  #finish(message: Buffer): void {
    this.#prefixBytes = 0;
    this.#length = 0;
    this.#body = NOTHING;
    this.#bodyBytes = 0;
    this.#onMessage(message);
  }
}
