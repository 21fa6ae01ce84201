/** One cluster's folder in the backup bucket. It compresses and seals what it stores, and checks what it reads. */
import type { z } from "zod";
import { FormatError, parseDocument } from "../../../core/json-document.js";
import { DamagedObjectError, type Bucket } from "../../../core/object-store.js";
import type { ObjectFormat } from "./archive-keys.js";

/** The objects with the cluster's identities. */
export const CATALOG_PREFIX = "catalog/";
/** A folder of its own, because release 0.1.0 would delete the parts as garbage. */
export const CATALOG_PARTS_PREFIX = "catalog-parts/";

export interface StoredObject {
  readonly name: string;
  /** The size in the store, after compression. */
  readonly bytes: number;
  /** Of the content before compression, in hex. */
  readonly sha256: string;
}

/**
 * Names are relative to the folder. Every method rejects with ObjectStoreError if the store fails, or if it is not the
 * one that holds this folder (B18). So an unmounted volume never looks like a missing object or an empty list.
 */
export interface BackupStore extends Pick<Bucket, "list" | "delete"> {
  /** Rejects with ObjectStoreError if `get` would refuse an object of this size (B21). */
  put(name: string, content: Uint8Array, signal: AbortSignal, format?: ObjectFormat): Promise<StoredObject>;
  /** Rejects with DamagedObjectError if the object is missing or altered, or if its content has another `sha256`. */
  get(name: string, signal: AbortSignal, sha256?: string): Promise<Uint8Array>;
}

/** A node runs these on other threads. */
export interface Compression {
  readonly gzip: (bytes: Uint8Array) => Promise<Uint8Array>;
  /** Rejects if the input is invalid, or if the result would be larger than `bytesMax`. */
  readonly gunzip: (bytes: Uint8Array, bytesMax: number) => Promise<Uint8Array>;
  /** Yields small chunks, and decompresses only as fast as they are taken. Throws zlib's errors, or that of `chunks`. */
  readonly gunzipStream: (chunks: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;
}

/** Reads a JSON object. Rejects like `get`, and with DamagedObjectError if the content does not match the schema. */
export async function readDocument<T>(
  store: BackupStore,
  name: string,
  schema: z.ZodType<T>,
  signal: AbortSignal,
): Promise<T> {
  const content = await store.get(name, signal);
  try {
    return parseDocument(schema, content, Infinity);
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    // The seal was intact, so a cluster has really written this.
    throw new DamagedObjectError(name, `needs a newer release of Covey (${error.message})`);
  }
}
