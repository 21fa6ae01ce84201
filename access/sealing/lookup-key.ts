/**
 * A table's lookup key, which is never rotated. It encrypts values that must be looked up or compared later, so equal
 * inputs give equal outputs (E3).
 *
 *     sealed   IV: keyed BLAKE2b of the plaintext (16 bytes) · XChaCha20 ciphertext, with the zero-padded IV as nonce
 *
 * Source: Rogaway and Shrimpton, "Deterministic Authenticated-Encryption" (2006), section 4 (SIV).
 */
import { timingSafeEqual } from "node:crypto";
import sodium from "sodium-native";
import { deriveKey, NONCE_BYTES } from "../../core/crypto/aead.js";

const IV_BYTES = 16;
const DIGEST_BYTES = 32;
const MASK_KEY_BYTES = 16;

export class LookupKey {
  readonly #ivKey: Uint8Array;
  readonly #streamKey: Uint8Array;
  readonly #digestKey: Uint8Array;
  readonly #maskKey: Uint8Array;
  readonly #nonce = Buffer.alloc(NONCE_BYTES);
  /** A view of the first 16 bytes of `#nonce`. The remaining bytes stay zero. */
  readonly #iv = this.#nonce.subarray(0, IV_BYTES);
  readonly #maskInput = Buffer.alloc(4);
  readonly #maskOutput = Buffer.alloc(8);

  /** `key` is 32 bytes long. */
  constructor(key: Uint8Array) {
    this.#ivKey = deriveKey(key, "iv");
    this.#streamKey = deriveKey(key, "stream");
    this.#digestKey = deriveKey(key, "digest");
    this.#maskKey = deriveKey(key, "mask", MASK_KEY_BYTES);
  }

  /** Encrypts `plain` deterministically. The first 16 bytes of the result are uniformly distributed. */
  seal(plain: Uint8Array): Buffer {
    const sealed = Buffer.allocUnsafe(IV_BYTES + plain.length);
    sodium.crypto_generichash(this.#iv, plain, this.#ivKey);
    sealed.set(this.#iv);
    sodium.crypto_stream_xchacha20_xor(sealed.subarray(IV_BYTES), plain, this.#nonce, this.#streamKey);
    return sealed;
  }

  /** Decrypts `sealed`, or returns undefined if it was altered. */
  open(sealed: Uint8Array): Buffer | undefined {
    if (sealed.length < IV_BYTES) return undefined;
    const storedIv = sealed.subarray(0, IV_BYTES);
    const plain = Buffer.allocUnsafe(sealed.length - IV_BYTES);
    this.#iv.set(storedIv);
    sodium.crypto_stream_xchacha20_xor(plain, sealed.subarray(IV_BYTES), this.#nonce, this.#streamKey);
    sodium.crypto_generichash(this.#iv, plain, this.#ivKey);
    return timingSafeEqual(this.#iv, storedIv) ? plain : undefined;
  }

  /** Returns a keyed hash in base64. */
  digest(text: string): string {
    const digest = Buffer.allocUnsafe(DIGEST_BYTES);
    sodium.crypto_generichash(digest, Buffer.from(text), this.#digestKey);
    return digest.toString("base64");
  }

  /** Maps a 32-bit checksum to a 32-bit keyed hash of it. */
  mask(checksum: number): number {
    this.#maskInput.writeUInt32BE(checksum);
    sodium.crypto_shorthash(this.#maskOutput, this.#maskInput, this.#maskKey);
    return this.#maskOutput.readUInt32BE();
  }
}
