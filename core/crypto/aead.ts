/**
 * Authenticated encryption for items, stored keys, session tokens and gossip (ADR 0014).
 *
 *     sealed   nonce (24 bytes) · ciphertext · tag (16)
 *
 * The plaintext length selects the cipher. Below 8 KiB it is XChaCha20-Poly1305, which has a low cost per call. Larger
 * plaintexts use AES-256-GCM, which is cheaper per byte, with a single-use key derived from the nonce.
 */
import { createCipheriv, createDecipheriv } from "node:crypto";
import sodium from "sodium-native";

export const NONCE_BYTES = 24;
export const TAG_BYTES = 16;
/** Bytes that sealing adds to a plaintext. */
export const AEAD_BYTES = NONCE_BYTES + TAG_BYTES;

const KEY_BYTES = 32;
/** Plaintexts of this size or larger use AES-256-GCM. The threshold is part of the data format. */
const AES_BYTES_MIN = 8 * 1024;
const AES_IV_BYTES = 12;

export class Aead {
  readonly #chachaKey: Uint8Array;
  readonly #aesRootKey: Uint8Array;

  /** `key` must be 32 bytes long. */
  constructor(key: Uint8Array) {
    this.#chachaKey = deriveKey(key, "xchacha20-poly1305");
    this.#aesRootKey = deriveKey(key, "aes-256-gcm");
  }

  /**
   * Encrypts and authenticates `plain`. `nonce` must be 24 bytes long and never be reused with the same key. Decrypting
   * requires the same `associatedData`. The result begins with `room` uninitialized bytes, which the caller must fill.
   */
  seal(plain: Uint8Array, associatedData: Uint8Array, nonce: Uint8Array, room: number): Buffer {
    const sealed = Buffer.allocUnsafe(room + AEAD_BYTES + plain.length);
    sealed.set(nonce, room);
    const body = sealed.subarray(room + NONCE_BYTES);
    if (plain.length < AES_BYTES_MIN) {
      sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(
        body,
        plain,
        associatedData,
        null,
        nonce,
        this.#chachaKey,
      );
    } else {
      const cipher = createCipheriv("aes-256-gcm", ...this.#aesKeyAndIv(nonce)).setAAD(associatedData);
      body.set(cipher.update(plain));
      cipher.final();
      body.set(cipher.getAuthTag(), plain.length);
    }
    return sealed;
  }

  /**
   * Decrypts `sealed`, skipping its first `room` bytes. Returns undefined if it was altered, or sealed with a different
   * key or associated data.
   */
  open(sealed: Uint8Array, associatedData: Uint8Array, room: number): Buffer | undefined {
    const length = sealed.length - room - AEAD_BYTES;
    if (length < 0) return undefined;
    const nonce = sealed.subarray(room, room + NONCE_BYTES);
    const body = sealed.subarray(room + NONCE_BYTES);
    return length < AES_BYTES_MIN
      ? this.#openChacha(body, associatedData, nonce)
      : this.#openAes(body, associatedData, nonce);
  }

  #openChacha(body: Uint8Array, associatedData: Uint8Array, nonce: Uint8Array): Buffer | undefined {
    const plain = Buffer.allocUnsafe(body.length - TAG_BYTES);
    try {
      sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(
        plain,
        null,
        body,
        associatedData,
        nonce,
        this.#chachaKey,
      );
    } catch {
      return undefined; // The lengths are known to be valid, so the only possible failure is a bad authentication tag.
    }
    return plain;
  }

  #openAes(body: Uint8Array, associatedData: Uint8Array, nonce: Uint8Array): Buffer | undefined {
    const decipher = createDecipheriv("aes-256-gcm", ...this.#aesKeyAndIv(nonce));
    decipher.setAAD(associatedData).setAuthTag(body.subarray(-TAG_BYTES));
    const plain = decipher.update(body.subarray(0, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      return undefined; // `final` throws only if the authentication tag does not match.
    }
    return plain;
  }

  #aesKeyAndIv(nonce: Uint8Array): [key: Uint8Array, iv: Uint8Array] {
    const derived = Buffer.allocUnsafe(KEY_BYTES + AES_IV_BYTES);
    sodium.crypto_generichash(derived, nonce, this.#aesRootKey);
    return [derived.subarray(0, KEY_BYTES), derived.subarray(KEY_BYTES)];
  }
}

/** Derives an independent key of `length` bytes (16 to 64) for each label, using keyed BLAKE2b. */
export function deriveKey(key: Uint8Array, label: string, length = KEY_BYTES): Uint8Array {
  const derived = Buffer.alloc(length);
  sodium.crypto_generichash(derived, Buffer.from(label), key);
  return derived;
}
