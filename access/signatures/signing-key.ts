/** A signing key derived from one secret and scope, reused to verify many signatures. */
import { createHmac, createSecretKey, hash, timingSafeEqual, type KeyObject } from "node:crypto";
import { SIGNATURE_ALGORITHM, signingKey } from "../../core/signature.js";

const SIGNATURE_DIGITS = 64;

// Reused, because allocating these buffers would cost more than the comparison.
const expected = Buffer.alloc(SIGNATURE_DIGITS);
const received = Buffer.alloc(SIGNATURE_DIGITS);

export class SigningKey {
  readonly #secretAccessKey: string;
  readonly #scope: string;
  readonly #key: KeyObject;

  constructor(secretAccessKey: string, scope: string) {
    this.#secretAccessKey = secretAccessKey;
    this.#scope = scope;
    this.#key = createSecretKey(signingKey(secretAccessKey, scope));
  }

  isOf(secretAccessKey: string): boolean {
    return this.#secretAccessKey === secretAccessKey;
  }

  /** Compares the signature in constant time (A2). `date` must be valid, such as `20150830T123600Z`. */
  accepts(signature: string, date: string, canonicalRequest: string): boolean {
    // Require the full length. A shorter write would leave digits of the previous signature in the buffer.
    if (signature.length !== SIGNATURE_DIGITS || received.write(signature) !== SIGNATURE_DIGITS) return false;
    const stringToSign = `${SIGNATURE_ALGORITHM}\n${date}\n${this.#scope}\n${hash("sha256", canonicalRequest)}`;
    expected.write(createHmac("sha256", this.#key).update(stringToSign).digest("hex"), "latin1");
    return timingSafeEqual(expected, received);
  }
}
