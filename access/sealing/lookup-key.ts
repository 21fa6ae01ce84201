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
  hkdfSync,
  timingSafeEqual,
  type Cipher,
  type KeyObject,
} from "node:crypto";
import { HmacKey } from "../hmac-key.js";
import { SealMemo } from "./seal-memo.js";

const BLOCK_BYTES = 16;
/** The last two bytes of a counter block count from 0. */
const COUNTER_AT = 14;

/** About 2 MB, shared by all tables. */
const memo = new SealMemo(16_384);
let keyCount = 0;

export class LookupKey {
  readonly #number = ++keyCount;
  readonly #ivKey: HmacKey;
  readonly #digestKey: KeyObject;
  /** Encrypts counter blocks. Creating a CTR cipher for each IV would cost three times as much. */
  readonly #stream: Cipher;
  readonly #mask: Cipher;
  readonly #block = Buffer.alloc(BLOCK_BYTES);

  /** 32 bytes. */
  constructor(key: Uint8Array) {
    const derive = (label: string): KeyObject =>
      createSecretKey(Buffer.from(hkdfSync("sha256", key, "covey", label, key.length)));
    this.#ivKey = new HmacKey(derive("iv").export());
    this.#digestKey = derive("digest");
    this.#stream = createCipheriv("aes-256-ecb", derive("stream"), null);
    this.#mask = createCipheriv("aes-256-ecb", derive("mask"), null);
  }

  /** Of at most 1 MiB. The first 16 bytes of the result are uniformly distributed. */
  seal(plain: Uint8Array): Buffer {
    const sealed = Buffer.allocUnsafe(BLOCK_BYTES + plain.length);
    if (memo.recall(this.#number, plain, sealed)) return sealed;
    this.#writeIv(plain, sealed);
    const stream = this.#keyStream(sealed, plain.length);
    for (let i = 0; i < plain.length; i++) sealed[BLOCK_BYTES + i] = plain[i]! ^ stream[i]!;
    memo.keep(this.#number, plain, sealed);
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

  #writeIv(plain: Uint8Array, target: Buffer): void {
    const digest = this.#ivKey.digest(plain, "binary");
    for (let i = 0; i < BLOCK_BYTES; i++) target[i] = digest.charCodeAt(i);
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
