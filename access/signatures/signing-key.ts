/**
 * The key of one secret and scope, ready to check many signatures. HMAC (RFC 2104) is computed as two one-shot hashes over
 * prepared buffers, which leaves no native object per request for the garbage collector.
 */
import { hash } from "node:crypto";
import { SIGNATURE_ALGORITHM, signingKey } from "../../core/signature.js";

const BLOCK_BYTES = 64;
const HASH_BYTES = 32;
const DATE_AT = BLOCK_BYTES + SIGNATURE_ALGORITHM.length + 1;

export class SigningKey {
  readonly #secretAccessKey: string;
  /** The padded key, then the string to sign. */
  readonly #inner: Buffer;
  /** The padded key, then the inner hash. */
  readonly #outer = Buffer.alloc(BLOCK_BYTES + HASH_BYTES, 0x5c);
  #date = "00000000T000000Z";

  constructor(secretAccessKey: string, scope: string) {
    this.#secretAccessKey = secretAccessKey;
    const lines = `${SIGNATURE_ALGORITHM}\n${this.#date}\n${scope}\n`;
    this.#inner = Buffer.alloc(BLOCK_BYTES + Buffer.byteLength(lines) + 2 * HASH_BYTES, 0x36);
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
    const inner = this.#inner;
    if (date !== this.#date) {
      inner.write(date, DATE_AT, "latin1");
      // A copy: the argument may be a slice that keeps a whole request alive.
      this.#date = inner.toString("latin1", DATE_AT, DATE_AT + date.length);
    }
    inner.write(hash("sha256", canonicalRequest), inner.length - 2 * HASH_BYTES, "latin1");
    this.#outer.write(hash("sha256", inner, "binary"), BLOCK_BYTES, "latin1");
    const expected = hash("sha256", this.#outer);
    let difference = expected.length ^ signature.length;
    for (let i = 0; i < expected.length; i++) difference |= expected.charCodeAt(i) ^ signature.charCodeAt(i);
    return difference === 0;
  }
}
