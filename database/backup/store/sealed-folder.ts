/** Implements `BackupStore` on a bucket. */
import { createHash } from "node:crypto";
import {
  checkObjectSize,
  DamagedObjectError,
  ObjectStoreError,
  type Bucket,
  type ListedObject,
} from "../../../core/object-store.js";
import type { ArchiveKeys, ObjectFormat } from "./archive-keys.js";
import {
  CATALOG_PARTS_PREFIX,
  CATALOG_PREFIX,
  type BackupStore,
  type Compression,
  type StoredObject,
} from "./backup-store.js";

/** Keeps someone who can write to the store from filling a node's memory. */
const CONTENT_BYTES_MAX = 256 * 2 ** 20;

export interface SealedFolderOptions {
  readonly bucket: Bucket;
  readonly clusterId: string;
  readonly compression: Compression;
  readonly isReadOnly: boolean;
  readonly keys: () => ArchiveKeys;
  /** Rejects with ObjectStoreError unless the bucket is the one that holds this folder (B18). */
  readonly confirm: (signal: AbortSignal) => Promise<void>;
}

export class SealedFolder implements BackupStore {
  readonly #options: SealedFolderOptions;
  readonly #path: string;

  constructor(options: SealedFolderOptions) {
    this.#options = options;
    this.#path = `${options.clusterId}/`;
  }

  async put(
    name: string,
    content: Uint8Array,
    signal: AbortSignal,
    format?: ObjectFormat,
  ): Promise<StoredObject> {
    const { bucket, compression, keys } = this.#options;
    if (content.length > CONTENT_BYTES_MAX)
      throw new ObjectStoreError(
        "too-large",
        `the object ${name} is larger than ${CONTENT_BYTES_MAX >> 20} MiB before compression`,
      );
    const sha256 = digestOf(content);
    const compressed = await compression.gzip(content);
    const sealed = keys().seal(name, compressed, format);
    checkObjectSize(name, sealed.length);
    await this.#confirmWritable(signal);
    await bucket.put(this.#path + name, sealed, signal);
    return { name, bytes: sealed.length, sha256 };
  }

  async get(name: string, signal: AbortSignal, sha256?: string): Promise<Uint8Array> {
    const { bucket, compression, keys, confirm } = this.#options;
    const read = () =>
      bucket.get(this.#path + name, signal).catch((error: unknown) => {
        const isInflated = error instanceof ObjectStoreError && error.reason === "too-large";
        throw isInflated ? new DamagedObjectError(name, "is damaged: it is too large") : error;
      });
    let sealed = await read();
    if (sealed === undefined) {
      await confirm(signal);
      // The volume may have been mounted again between the two reads.
      sealed = await read();
    }
    if (sealed === undefined) throw new DamagedObjectError(name, "is missing");
    const compressed = keys().open(
      name,
      sealed,
      [CATALOG_PREFIX, CATALOG_PARTS_PREFIX].some((prefix) => name.startsWith(prefix)),
    );
    // Without a cluster secret, anyone can seal an object.
    const content = await compression.gunzip(compressed, CONTENT_BYTES_MAX).catch(() => {
      throw new DamagedObjectError(name, "is damaged: it cannot be decompressed");
    });
    if (sha256 !== undefined && digestOf(content) !== sha256)
      throw new DamagedObjectError(name, "was replaced: its SHA-256 is not the recorded one");
    return content;
  }

  async *list(
    prefix: string,
    { after }: { readonly after?: string | undefined },
    signal: AbortSignal,
  ): AsyncIterable<ListedObject> {
    const { bucket, confirm } = this.#options;
    await confirm(signal);
    for await (const one of bucket.list(this.#path + prefix, { after: after && this.#path + after }, signal))
      yield { name: one.name.slice(this.#path.length), bytes: one.bytes };
    // A volume that is unmounted meanwhile ends the list early.
    await confirm(signal);
  }

  async delete(name: string, signal: AbortSignal): Promise<void> {
    await this.#confirmWritable(signal);
    await this.#options.bucket.delete(this.#path + name, signal);
  }

  async #confirmWritable(signal: AbortSignal): Promise<void> {
    const { isReadOnly, clusterId, confirm } = this.#options;
    if (isReadOnly) throw new Error(`the folder of cluster ${clusterId} is read-only`);
    await confirm(signal);
  }
}

function digestOf(content: Uint8Array): string {
  return createHash("sha256").update(content).digest("hex");
}
