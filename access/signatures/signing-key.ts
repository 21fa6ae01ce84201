/**
 * The key of one secret and scope, ready to check many signatures.
 *
 * The HMAC is two calls of `hash`, as RFC 2104 defines it: hash(key ^ 0x5c… · hash(key ^ 0x36… · message)). `createHmac`
 * allocates a native object per request, which makes a cached GetItem about 10% more expensive (ADR 0014).
 */
import { hash, timingSafeEqual } from "node:crypto";
import { SIGNATURE_ALGORITHM, signingKey } from "../../core/signature.js";

const BLOCK_BYTES = 64;
const HASH_BYTES = 32;
const HASH_DIGITS = 2 * HASH_BYTES;
const DATE_AT = BLOCK_BYTES + SIGNATURE_ALGORITHM.length + 1;

// Reused for every comparison: allocating them would cost more than the comparison.
const expected = Buffer.alloc(HASH_DIGITS);
const received = Buffer.alloc(HASH_DIGITS);

export class SigningKey {
  readonly #secretAccessKey: string;
  /** The padded key, then the string to sign. Each request overwrites its date and hash. */
  readonly #inner: Buffer;
  /** The padded key, then the hash of `#inner`. */
  readonly #outer = Buffer.alloc(BLOCK_BYTES + HASH_BYTES, 0x5c);

  constructor(secretAccessKey: string, scope: string) {
    this.#secretAccessKey = secretAccessKey;
    const lines = `${SIGNATURE_ALGORITHM}\n00000000T000000Z\n${scope}\n`;
    this.#inner = Buffer.alloc(BLOCK_BYTES + Buffer.byteLength(lines) + HASH_DIGITS, 0x36);
    this.#inner.write(lines, BLOCK_BYTES);
    for (const [i, byte] of signingKey(secretAccessKey, scope).entries()) {
      this.#inner[i]! ^= byte;
      this.#outer[i]! ^= byte;
    }
  }

  isOf(secretAccessKey: string): boolean {
    return this.#secretAccessKey === secretAccessKey;
  }

  /** `date` is a valid one, such as `20150830T123600Z`. The time taken does not depend on where the signature differs (A2). */
  accepts(signature: string, date: string, canonicalRequest: string): boolean {
    // A shorter write would leave digits of the previous signature in the buffer.
    if (signature.length !== HASH_DIGITS || received.write(signature) !== HASH_DIGITS) return false;
    const inner = this.#inner;
    for (let i = 0; i < date.length; i++) inner[DATE_AT + i] = date.charCodeAt(i);
    inner.write(hash("sha256", canonicalRequest), inner.length - HASH_DIGITS, "latin1");
    const innerHash = hash("sha256", inner, "binary");
    for (let i = 0; i < HASH_BYTES; i++) this.#outer[BLOCK_BYTES + i] = innerHash.charCodeAt(i);
    expected.write(hash("sha256", this.#outer), "latin1");
    return timingSafeEqual(expected, received);
  }
}
