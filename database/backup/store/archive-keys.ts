/**
 * The keys that seal a cluster's backup objects, and the format of those objects.
 *
 *     object   format version (1 byte) · key id (8) · nonce (24) · ciphertext · tag (16)
 *     keys     fingerprint of the cluster secret (8) · the 32-byte keys, oldest first, sealed with that secret
 *
 * A cluster without a secret stores its key in the clear, behind a fingerprint of zeros. Its objects are then not
 * confidential, but damage is still detected.
 */
import { FINGERPRINT_BYTES } from "../../../access/secret/cluster-secret.js";
import { sealerOf, type ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import { Aead, deriveKey, NONCE_BYTES } from "../../../core/crypto/aead.js";
import { DamagedObjectError } from "../../../core/object-store.js";
import type { RandomBytes } from "../../../core/random.js";

/** An object has the oldest format that fits it, so that older releases refuse only what they would restore wrongly. */
export const ObjectFormat = { first: 1, withVectorIndexes: 2 } as const;
export type ObjectFormat = (typeof ObjectFormat)[keyof typeof ObjectFormat];
const FORMATS: readonly number[] = Object.values(ObjectFormat);
const KEY_BYTES = 32;
const KEY_ID_BYTES = 8;
const HEADER_BYTES = 1 + KEY_ID_BYTES;

/** Stands for the fingerprint if the cluster has no secret. */
export const NO_SECRET = "00".repeat(FINGERPRINT_BYTES);

export class ArchiveKeys {
  readonly #clusterId: string;
  readonly #bytes: Buffer;
  readonly #randomBytes: RandomBytes;
  readonly #keys: { readonly id: Buffer; readonly aead: Aead }[] = [];

  private constructor(clusterId: string, bytes: Uint8Array, randomBytes: RandomBytes) {
    this.#randomBytes = randomBytes;
    this.#clusterId = clusterId;
    this.#bytes = Buffer.from(bytes);
    for (let at = 0; at < bytes.length; at += KEY_BYTES) {
      const key = bytes.subarray(at, at + KEY_BYTES);
      this.#keys.push({
        id: Buffer.from(deriveKey(key, "key id").subarray(0, KEY_ID_BYTES)),
        aead: new Aead(key),
      });
    }
  }

  static generate(clusterId: string, randomBytes: RandomBytes): ArchiveKeys {
    return new ArchiveKeys(clusterId, randomBytes(KEY_BYTES), randomBytes);
  }

  /** Returns undefined if `wrapped` was altered, or needs a secret that is not among `secrets`. */
  static unwrap(
    clusterId: string,
    wrapped: Uint8Array,
    {
      secrets,
      randomBytes,
    }: { readonly secrets: ClusterSecrets | undefined; readonly randomBytes: RandomBytes },
  ): ArchiveKeys | undefined {
    const bytes =
      sealerOf(wrapped) !== NO_SECRET
        ? secrets?.open("wrap", wrapped, ownerOf(clusterId))
        : wrapped.subarray(FINGERPRINT_BYTES);
    return bytes?.length && bytes.length % KEY_BYTES === 0
      ? new ArchiveKeys(clusterId, bytes, randomBytes)
      : undefined;
  }

  /** Wraps the keys with the first secret. */
  wrap(secrets: ClusterSecrets | undefined): Buffer {
    return (
      secrets?.seal("wrap", this.#bytes, ownerOf(this.#clusterId)) ??
      Buffer.concat([Buffer.from(NO_SECRET, "hex"), this.#bytes])
    );
  }

  /** Returns these keys and a new one, which seals from then on. */
  withNewKey(): ArchiveKeys {
    const bytes = Buffer.concat([this.#bytes, this.#randomBytes(KEY_BYTES)]);
    return new ArchiveKeys(this.#clusterId, bytes, this.#randomBytes);
  }

  /** Returns `newer`, preceded by any of these keys that it lacks. Returns undefined if it has them all. */
  followedBy(newer: ArchiveKeys): ArchiveKeys | undefined {
    const lacking = this.#keys.flatMap(({ id }, i) =>
      newer.#keys.some((key) => key.id.equals(id))
        ? []
        : this.#bytes.subarray(i * KEY_BYTES, (i + 1) * KEY_BYTES),
    );
    if (lacking.length === 0) return undefined;
    return new ArchiveKeys(this.#clusterId, Buffer.concat([...lacking, newer.#bytes]), this.#randomBytes);
  }

  /** The result opens only under the same name, in the same cluster's folder. */
  seal(name: string, plain: Uint8Array, format: ObjectFormat = ObjectFormat.first): Buffer {
    const { id, aead } = this.#keys.at(-1)!;
    const header = Buffer.of(format, ...id);
    const sealed = aead.seal(
      plain,
      this.#binding(header, name),
      this.#randomBytes(NONCE_BYTES),
      HEADER_BYTES,
    );
    sealed.set(header);
    return sealed;
  }

  /** Throws DamagedObjectError. With `isNewestOnly`, it refuses the key from before the cluster had a secret. */
  open(name: string, sealed: Uint8Array, isNewestOnly = false): Buffer {
    if (sealed.length > 0 && !FORMATS.includes(sealed[0]!))
      throw new DamagedObjectError(
        name,
        `is damaged, or has the format ${sealed[0]} of a newer version of Covey`,
      );
    const header = sealed.subarray(0, HEADER_BYTES);
    const key = this.#keys.find(({ id }) => id.equals(header.subarray(1)));
    if (key === undefined)
      throw new DamagedObjectError(name, "is damaged, or was sealed with an unknown key");
    if (isNewestOnly && key !== this.#keys.at(-1))
      throw new DamagedObjectError(name, "was sealed with a key that anyone could read in the store");
    const plain = key.aead.open(sealed, this.#binding(header, name), HEADER_BYTES);
    if (plain === undefined) throw new DamagedObjectError(name, "is damaged: it was changed or renamed");
    return plain;
  }

  #binding(header: Uint8Array, name: string): Buffer {
    return Buffer.concat([header, Buffer.from(`${this.#clusterId}/${name}`)]);
  }
}

function ownerOf(clusterId: string): string {
  return `archive keys of ${clusterId}`;
}
