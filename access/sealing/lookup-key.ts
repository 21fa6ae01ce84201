/**
 * The key of a table that never changes. It hides what must be found or compared later, so equal inputs give equal outputs (E3).
 *
 *     sealed   IV: HMAC-SHA256 of the plaintext (16 bytes) · AES-256-CTR ciphertext
 *
 * Source: Rogaway and Shrimpton, "Deterministic Authenticated-Encryption" (2006), section 4 (SIV).
 */
import {
  createCipheriv,
  createHmac,
  createSecretKey,
  hash,
  hkdfSync,
  timingSafeEqual,
  type Cipher,
  type KeyObject,
} from "node:crypto";

const PAD_BYTES = 64;
const HASH_BYTES = 32;
const BLOCK_BYTES = 16;
/** The last two bytes of a counter block count from 0. */
const COUNTER_AT = 14;

export class LookupKey {
  /** The padded keys of HMAC, each with room for what is hashed behind it. */
  #inner = Buffer.alloc(PAD_BYTES, 0x36);
  readonly #outer = Buffer.alloc(PAD_BYTES + HASH_BYTES, 0x5c);
  readonly #digestKey: KeyObject;
  /** Encrypts counter blocks. Creating a CTR cipher for each IV would cost three times as much. */
  readonly #stream: Cipher;
  readonly #mask: Cipher;
  readonly #block = Buffer.alloc(BLOCK_BYTES);

  /** 32 bytes. */
  constructor(key: Uint8Array) {
    const derive = (label: string): KeyObject =>
      createSecretKey(Buffer.from(hkdfSync("sha256", key, "covey", label, key.length)));
    for (const [i, byte] of derive("iv").export().entries()) {
      this.#inner[i]! ^= byte;
      this.#outer[i]! ^= byte;
    }
    this.#digestKey = derive("digest");
    this.#stream = createCipheriv("aes-256-ecb", derive("stream"), null);
    this.#mask = createCipheriv("aes-256-ecb", derive("mask"), null);
  }

  /** Of at most 1 MiB. The first 16 bytes of the result are uniformly distributed. */
  seal(plain: Uint8Array): Buffer {
    const sealed = Buffer.allocUnsafe(BLOCK_BYTES + plain.length);
    this.#writeIv(plain, sealed);
    const stream = this.#keyStream(sealed, plain.length);
    for (let i = 0; i < plain.length; i++) sealed[BLOCK_BYTES + i] = plain[i]! ^ stream[i]!;
    return sealed;
  }

  /** Undefined if the bytes were altered. */
  open(sealed: Uint8Array): Buffer | undefined {
    const length = sealed.length - BLOCK_BYTES;
    if (length < 0) return undefined;
    const plain = this.#keyStream(sealed, length).subarray(0, length);
    for (let i = 0; i < length; i++) plain[i]! ^= sealed[BLOCK_BYTES + i]!;
    const iv = Buffer.allocUnsafe(BLOCK_BYTES);
    this.#writeIv(plain, iv);
    return timingSafeEqual(iv, sealed.subarray(0, BLOCK_BYTES)) ? plain : undefined;
  }

  /** A keyed hash, in base64. */
  digest(text: string): string {
    return createHmac("sha256", this.#digestKey).update(text).digest("base64");
  }

  /** A keyed function from 32 bits to 32 bits. */
  mask(checksum: number): number {
    this.#block.writeUInt32BE(checksum);
    return this.#mask.update(this.#block).readUInt32BE();
  }

  /** HMAC (RFC 2104) from two hashes into strings, which takes half the time of `createHmac`. */
  #writeIv(plain: Uint8Array, target: Buffer): void {
    const length = PAD_BYTES + plain.length;
    if (this.#inner.length < length) this.#inner = Buffer.alloc(2 * length, this.#inner);
    this.#inner.set(plain, PAD_BYTES);
    const inner = hash(
      "sha256",
      new Uint8Array(this.#inner.buffer, this.#inner.byteOffset, length),
      "binary",
    );
    for (let i = 0; i < HASH_BYTES; i++) this.#outer[PAD_BYTES + i] = inner.charCodeAt(i);
    const outer = hash("sha256", this.#outer, "binary");
    for (let i = 0; i < BLOCK_BYTES; i++) target[i] = outer.charCodeAt(i);
  }

  #keyStream(iv: Uint8Array, length: number): Buffer {
    const blocks = Buffer.allocUnsafe(Math.ceil(length / BLOCK_BYTES) * BLOCK_BYTES);
    for (let at = 0; at < blocks.length; at += BLOCK_BYTES) {
      for (let i = 0; i < COUNTER_AT; i++) blocks[at + i] = iv[i]!;
      blocks.writeUInt16BE(at / BLOCK_BYTES, at + COUNTER_AT);
    }
    return this.#stream.update(blocks);
  }
}
