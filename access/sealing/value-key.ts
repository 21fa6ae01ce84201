/**
 * One of the keys that seal a table's values (E1).
 *
 *     sealed   key id (4 bytes) · random nonce (24) · ciphertext · tag (16)
 */
import { Aead, AEAD_BYTES, NONCE_BYTES } from "../../core/crypto/aead.js";
import type { RandomBytes } from "../../core/random.js";

const ID_BYTES = 4;
/** Bytes that sealing adds to a value. */
export const VALUE_SEAL_BYTES = ID_BYTES + AEAD_BYTES;

export class ValueKey {
  readonly #id: number;
  readonly #aead: Aead;
  readonly #randomBytes: RandomBytes;

  /** `id` is a 32-bit integer and `key` is 32 bytes long. */
  constructor(id: number, key: Uint8Array, randomBytes: RandomBytes) {
    this.#randomBytes = randomBytes;
    this.#id = id;
    this.#aead = new Aead(key);
  }

  /**
   * Encrypts `plain`. Decryption requires the same `place`, which is authenticated as associated data. The first `room`
   * bytes of the result are left for the caller to fill.
   */
  seal(plain: Uint8Array, place: Uint8Array, room: number): Buffer {
    const sealed = this.#aead.seal(plain, place, this.#randomBytes(NONCE_BYTES), room + ID_BYTES);
    sealed.writeUInt32BE(this.#id, room);
    return sealed;
  }

  /** Decrypts `sealed`, or returns undefined if it was altered or was sealed with a different `place`. */
  open(sealed: Uint8Array, place: Uint8Array): Buffer | undefined {
    return keyIdOf(sealed) === this.#id ? this.#aead.open(sealed, place, ID_BYTES) : undefined;
  }
}

/** Returns a sealed value's key id, or undefined if the input is too short. */
export function keyIdOf(sealed: Uint8Array): number | undefined {
  if (sealed.length < VALUE_SEAL_BYTES) return undefined;
  return ((sealed[0]! << 24) | (sealed[1]! << 16) | (sealed[2]! << 8) | sealed[3]!) >>> 0;
}
