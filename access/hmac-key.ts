/**
 * HMAC-SHA256 (RFC 2104) of many short messages under one key, as two one-shot hashes over prepared buffers. That takes half
 * the time of `createHmac`, and leaves no native object for the garbage collector.
 */
import { hash } from "node:crypto";

const BLOCK_BYTES = 64;
const HASH_BYTES = 32;

export class HmacKey {
  /** The padded key, then room for the longest message so far. */
  #room = Buffer.alloc(BLOCK_BYTES, 0x36);
  /** The part of it that the last message filled. */
  #inner = this.#room;
  /** The padded key, then the inner hash. */
  readonly #outer = Buffer.alloc(BLOCK_BYTES + HASH_BYTES, 0x5c);

  /** Throws RangeError if `key` is longer than 64 bytes. */
  constructor(key: Uint8Array) {
    if (key.length > BLOCK_BYTES) throw new RangeError(`an HMAC key has at most ${BLOCK_BYTES} bytes`);
    for (const [i, byte] of key.entries()) {
      this.#room[i]! ^= byte;
      this.#outer[i]! ^= byte;
    }
  }

  /** `binary` gives one character per byte: a string costs less than a buffer. */
  digest(message: Uint8Array, encoding: "binary" | "hex"): string {
    const length = BLOCK_BYTES + message.length;
    if (this.#room.length < length) this.#room = Buffer.alloc(length, this.#room);
    if (this.#inner.length !== length) this.#inner = this.#room.subarray(0, length);
    this.#inner.set(message, BLOCK_BYTES);
    const inner = hash("sha256", this.#inner, "binary");
    const outer = this.#outer;
    for (let i = 0; i < HASH_BYTES; i++) outer[BLOCK_BYTES + i] = inner.charCodeAt(i);
    return hash("sha256", outer, encoding);
  }
}
