/**
 * The node's current cluster secrets. There is normally one, and several during a rotation. The first secret is used to
 * encrypt, and all of them can be used to decrypt (K1, K2).
 *
 *     sealed   fingerprint of the secret (8 bytes) · random nonce (24) · ciphertext · tag (16)
 */
import { Aead, NONCE_BYTES } from "../../core/crypto/aead.js";
import { kernelRandomBytes } from "../../core/crypto/kernel-random.js";
import type { RandomBytes } from "../../core/random.js";
import { FINGERPRINT_BYTES, type ClusterSecret } from "./cluster-secret.js";

/** A component that stores wrapped keys. A secret can be dropped only when no stored key is wrapped with it (K2). */
export interface WrappedKeys {
  /** Returns this node's copy of the keys. */
  wrappedKeys(): Iterable<Uint8Array>;
  /** Rewraps all keys with the first secret and resolves to the number changed. Throws CoveyError. */
  rewrap(): Promise<number>;
}

export class ClusterSecrets {
  /** Makes the nonces of everything that is sealed with these secrets, or with the keys that they wrap. */
  readonly randomBytes: RandomBytes;
  #all: readonly ClusterSecret[];
  readonly #listeners = new Set<() => void>();

  /** `all` must not be empty. */
  constructor(all: readonly ClusterSecret[], randomBytes: RandomBytes = kernelRandomBytes) {
    this.randomBytes = randomBytes;
    this.#all = all;
  }

  get all(): readonly ClusterSecret[] {
    return this.#all;
  }

  get first(): ClusterSecret {
    return this.#all[0]!;
  }

  replace(all: readonly ClusterSecret[]): void {
    this.#all = all;
    for (const listener of this.#listeners) listener();
  }

  /** Calls `listener` after each `replace`. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Encrypts `plain` with the first secret. Decryption requires the same `owner`, such as an access key id. */
  seal(label: "wrap" | "session", plain: Uint8Array, owner: string): Buffer {
    const aead = new Aead(this.first.key(label));
    const sealed = aead.seal(plain, Buffer.from(owner), this.randomBytes(NONCE_BYTES), FINGERPRINT_BYTES);
    sealed.write(this.first.fingerprint, "hex");
    return sealed;
  }

  /**
   * Decrypts `sealed`. Returns undefined if it was altered, was sealed for a different owner, or needs a secret that
   * this node does not have.
   */
  open(label: "wrap" | "session", sealed: Uint8Array, owner: string): Buffer | undefined {
    const secret = this.#all.find(({ fingerprint }) => fingerprint === sealerOf(sealed));
    return secret && new Aead(secret.key(label)).open(sealed, Buffer.from(owner), FINGERPRINT_BYTES);
  }
}

/** The fingerprint of the secret that sealed these bytes. */
export function sealerOf(sealed: Uint8Array): string {
  return Buffer.from(sealed.subarray(0, FINGERPRINT_BYTES)).toString("hex");
}
