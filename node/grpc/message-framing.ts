/**
 * Tracks message boundaries in a gRPC stream without buffering any data. Each message has a prefix of one compression
 * byte and four length bytes.
 */
const PREFIX_BYTES = 5;

export class MessageFraming {
  /** Number of complete messages. */
  finished = 0;
  #prefixBytes = 0;
  /** The message length, accumulated from the prefix bytes read so far. */
  #length = 0;
  #bodyBytes = 0;

  /** Bytes received of the current incomplete message. */
  get unfinishedBytes(): number {
    return this.#prefixBytes + this.#bodyBytes;
  }

  read(bytes: Buffer): void {
    let at = 0;
    while (at < bytes.length) {
      if (this.#prefixBytes < PREFIX_BYTES) {
        if (this.#prefixBytes > 0) this.#length = this.#length * 256 + bytes[at]!;
        this.#prefixBytes++;
        at++;
      } else {
        const taken = Math.min(this.#length - this.#bodyBytes, bytes.length - at);
        this.#bodyBytes += taken;
        at += taken;
      }
      if (this.#prefixBytes === PREFIX_BYTES && this.#bodyBytes === this.#length) this.#finish();
    }
  }

  #finish(): void {
    this.finished++;
    this.#prefixBytes = 0;
    this.#length = 0;
    this.#bodyBytes = 0;
  }
}
