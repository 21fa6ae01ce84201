/**
 * One of the keys that seal a table's values (E1).
 *
 *     sealed   key id (4 bytes) · nonce (12) · AES-256-GCM ciphertext · tag (16)
 *
 * A nonce is a random 8-byte prefix and a 4-byte counter. Purely random nonces would be safe for only 2^32 values.
 */
import {
  createCipheriv,
  createDecipheriv,
  createSecretKey,
  randomFillSync,
  type KeyObject,
} from "node:crypto";

const ID_BYTES = 4;
const PREFIX_BYTES = 8;
const NONCE_BYTES = 12;
export const TAG_BYTES = 16;
export const HEADER_BYTES = ID_BYTES + NONCE_BYTES;

// Shared by all keys of the process: the fewer prefixes are drawn, the less likely two are equal.
const nonce = Buffer.alloc(NONCE_BYTES);
let counter = 0;

export class ValueKey {
  readonly #id: number;
  readonly #key: KeyObject;

  /** `id` has 32 bits, `key` 32 bytes. */
  constructor(id: number, key: Uint8Array) {
    this.#id = id;
    this.#key = createSecretKey(key);
  }

  /** The result opens only with the same `place`. It begins with `room` bytes that the caller must fill. */
  seal(plain: Uint8Array, place: Uint8Array, room: number): Buffer {
    if (counter === 0) randomFillSync(nonce, 0, PREFIX_BYTES);
    nonce.writeUInt32BE(counter, PREFIX_BYTES);
    counter = (counter + 1) >>> 0;
    const cipher = createCipheriv("aes-256-gcm", this.#key, nonce).setAAD(place);
    const sealed = Buffer.allocUnsafe(room + HEADER_BYTES + plain.length + TAG_BYTES);
    sealed.writeUInt32BE(this.#id, room);
    sealed.set(nonce, room + ID_BYTES);
    sealed.set(cipher.update(plain), room + HEADER_BYTES);
    cipher.final();
    sealed.set(cipher.getAuthTag(), sealed.length - TAG_BYTES);
    return sealed;
  }

  /** Undefined if the bytes were altered, or sealed for another place. */
  open(sealed: Uint8Array, place: Uint8Array): Buffer | undefined {
    if (keyIdOf(sealed) !== this.#id) return undefined;
    const decipher = createDecipheriv("aes-256-gcm", this.#key, sealed.subarray(ID_BYTES, HEADER_BYTES));
    decipher.setAAD(place).setAuthTag(sealed.subarray(-TAG_BYTES));
    const plain = decipher.update(sealed.subarray(HEADER_BYTES, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      return undefined; // `final` reports nothing but a wrong tag.
    }
    return plain;
  }
}

/** Undefined if the bytes are too few to be a sealed value. */
export function keyIdOf(sealed: Uint8Array): number | undefined {
  if (sealed.length < HEADER_BYTES + TAG_BYTES) return undefined;
  return ((sealed[0]! << 24) | (sealed[1]! << 16) | (sealed[2]! << 8) | sealed[3]!) >>> 0;
}
