/**
 * The secrets that a node has now: one, or several during a rotation. The first seals, all open (K1, K2).
 *
 *     sealed   fingerprint of the secret (8 bytes) · random nonce (12) · AES-256-GCM ciphertext · tag (16)
 */
import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { FINGERPRINT_BYTES, type ClusterSecret } from "./cluster-secret.js";

const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const HEADER_BYTES = FINGERPRINT_BYTES + NONCE_BYTES;

/** A part that stores keys sealed under `wrap`. A secret can be dropped only when no such key needs it (K2). */
export interface WrappedKeys {
  /** As this node knows them. */
  wrappedKeys(): Iterable<Uint8Array>;
  /** Stores all of them sealed under the first secret. Resolves to how many it changed. Throws CoveyError. */
  rewrap(): Promise<number>;
}

export class ClusterSecrets {
  #all: readonly ClusterSecret[];
  readonly #listeners = new Set<() => void>();

  /** At least one. */
  constructor(all: readonly ClusterSecret[]) {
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

  /** Calls back after each `replace`, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The result opens only with the same `owner`, such as the id of an access key. */
  seal(label: "wrap" | "session", plain: Uint8Array, owner: string): Buffer {
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv("aes-256-gcm", this.first.key(label), nonce).setAAD(Buffer.from(owner));
    const fingerprint = Buffer.from(this.first.fingerprint, "hex");
    return Buffer.concat([fingerprint, nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  }

  /** Undefined if the bytes were altered, have another owner, or need a secret that this node lacks. */
  open(label: "wrap" | "session", sealed: Uint8Array, owner: string): Buffer | undefined {
    const secret = this.#all.find(({ fingerprint }) => fingerprint === sealerOf(sealed));
    if (secret === undefined || sealed.length < HEADER_BYTES + TAG_BYTES) return undefined;
    const nonce = sealed.subarray(FINGERPRINT_BYTES, HEADER_BYTES);
    const decipher = createDecipheriv("aes-256-gcm", secret.key(label), nonce);
    decipher.setAAD(Buffer.from(owner)).setAuthTag(sealed.subarray(-TAG_BYTES));
    const plain = decipher.update(sealed.subarray(HEADER_BYTES, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      return undefined; // `final` reports nothing but a wrong tag.
    }
    return plain;
  }
}

/** The fingerprint of the secret that sealed these bytes. */
export function sealerOf(sealed: Uint8Array): string {
  return Buffer.from(sealed.subarray(0, FINGERPRINT_BYTES)).toString("hex");
}
