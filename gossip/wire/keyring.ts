/**
 * Seals packets with a shared key, so that only nodes with the key can send or read them.
 *
 *     sealed   magic u8 · key id (first 4 bytes of the key's SHA-256) · nonce (24 bytes) · ciphertext · tag (16 bytes)
 *     nonce    sender (8 random bytes, drawn at startup) · packet counter u32 · 12 random bytes
 *
 * The first key is used to seal, and any key can open. To rotate without downtime, add the new key last on every node,
 * then move it to the front on every node, then drop the old one.
 *
 * The sender and counter let receivers detect replays. The random bytes keep nonces unique even if the counter repeats
 * (E9). A process opens each packet only once, so a replayed packet gets at most one reply from each node that has not
 * seen it. That is harmless: its claims are not new, and the reply matches no probe in flight.
 */
import { createHash } from "node:crypto";
import { asBuffer } from "../../core/bytes.js";
import { Aead, AEAD_BYTES, NONCE_BYTES } from "../../core/crypto/aead.js";
import { SeenNonces } from "./seen-nonces.js";

const MAGIC = 0xc6;
const KEY_BYTES = 32;
const KEY_ID_BYTES = 4;
const NONCE_PREFIX_BYTES = 8;
const RANDOM_AT = NONCE_PREFIX_BYTES + 4;
const COUNTER_MAX = 0xffffffff;
const HEADER_BYTES = 1 + KEY_ID_BYTES;
const KEYS_MAX = 8;

/** Bytes that sealing adds to a packet. */
export const SEAL_BYTES = HEADER_BYTES + AEAD_BYTES;

export type SealRefusal =
  /** The packet is sealed, but we have no keyring. */
  | "sealed"
  /** The packet is plaintext, but we accept only sealed packets. */
  | "plain"
  /** Sealed with a key that we do not have. */
  | "unknownKey"
  /** Truncated, tampered with, or sealed by someone who knows only the key's id. */
  | "unauthentic"
  /** Already received, or much older than the sender's latest packet. */
  | "replayed";

export type Opened =
  | { readonly kind: "opened"; readonly bytes: Uint8Array }
  | { readonly kind: "refused"; readonly reason: SealRefusal };

/** Whether the packet starts with the magic byte of a sealed packet. */
export function isSealed(packet: Uint8Array): boolean {
  return packet[0] === MAGIC;
}

interface Key {
  readonly id: number;
  /** Magic and key id. */
  readonly header: Uint8Array;
  readonly aead: Aead;
}

export class Keyring {
  #keys: readonly Key[] = [];
  readonly #seen = new SeenNonces();
  readonly #randomBytes: (length: number) => Uint8Array;
  #noncePrefix: Uint8Array;
  #counter = 0;

  /**
   * Takes up to 8 `keys` of 32 bytes each, with the sealing key first. In production, `randomBytes` must be the
   * operating system's generator, because nonces must never repeat under one key. Throws a RangeError for invalid keys.
   */
  constructor(randomBytes: (length: number) => Uint8Array, options: { keys: readonly Uint8Array[] }) {
    this.setKeys(options.keys);
    this.#randomBytes = randomBytes;
    this.#noncePrefix = randomBytes(NONCE_PREFIX_BYTES);
  }

  /** Replaces the keys, under the same rules as the constructor. */
  setKeys(keys: readonly Uint8Array[]): void {
    if (keys.length === 0 || keys.length > KEYS_MAX) {
      throw new RangeError(`keyring must hold 1 to ${KEYS_MAX} keys, not ${keys.length}`);
    }
    const named = keys.map((bytes) => {
      if (bytes.length !== KEY_BYTES) {
        throw new RangeError(`gossip key must have ${KEY_BYTES} bytes, not ${bytes.length}`);
      }
      const id = createHash("sha256").update(bytes).digest().subarray(0, KEY_ID_BYTES);
      return { id: id.readUInt32BE(), header: Buffer.from([MAGIC, ...id]), aead: new Aead(bytes) };
    });
    if (new Set(named.map((key) => key.id)).size !== keys.length) {
      throw new RangeError("keyring contains the same key twice");
    }
    this.#keys = named;
  }

  seal(packet: Uint8Array): Uint8Array {
    const { header, aead } = this.#keys[0]!;
    const sealed = aead.seal(packet, header, this.#nextNonce(), HEADER_BYTES);
    sealed.set(header);
    return sealed;
  }

  /** Decrypts a packet, or returns the reason for rejecting it. Never throws. */
  open(packet: Uint8Array): Opened {
    if (!isSealed(packet)) return { kind: "refused", reason: "plain" };
    if (packet.length < SEAL_BYTES) return { kind: "refused", reason: "unauthentic" };
    const sealed = asBuffer(packet);
    const id = sealed.readUInt32BE(1);
    const key = this.#keys.find((candidate) => candidate.id === id);
    if (key === undefined) return { kind: "refused", reason: "unknownKey" };
    const bytes = key.aead.open(sealed, key.header, HEADER_BYTES);
    if (bytes === undefined) return { kind: "refused", reason: "unauthentic" };
    const counter = sealed.readUInt32BE(HEADER_BYTES + NONCE_PREFIX_BYTES);
    const isNew = this.#seen.add(sealed.readBigUInt64BE(HEADER_BYTES), counter);
    return isNew ? { kind: "opened", bytes } : { kind: "refused", reason: "replayed" };
  }

  #nextNonce(): Uint8Array {
    if (this.#counter > COUNTER_MAX) {
      this.#noncePrefix = this.#randomBytes(NONCE_PREFIX_BYTES);
      this.#counter = 0;
    }
    const nonce = Buffer.allocUnsafe(NONCE_BYTES);
    nonce.set(this.#noncePrefix);
    nonce.writeUInt32BE(this.#counter++, NONCE_PREFIX_BYTES);
    nonce.set(this.#randomBytes(NONCE_BYTES - RANDOM_AT), RANDOM_AT);
    return nonce;
  }
}
