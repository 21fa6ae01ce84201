/**
 * The record that identifies a store and its generation, and the checks on that record (R16).
 *
 * A store can be lost or rolled back while the rest of its data directory survives, for example if a mount fails or a
 * snapshot is restored. The resulting store looks consistent, but lacks promises and log entries that other nodes rely
 * on. To detect this, each store has a *generation*, which increases on every open and about once a second during
 * writes. If covey.json or another node has recorded a higher generation than the store's, the store has lost data.
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { StoreId } from "../../core/ids.js";

export interface StoreGeneration {
  readonly storeId: StoreId;
  readonly generation: number;
}

/** The result of checking a store. Unless it is `sound`, the store cannot vote until it has been rebuilt. */
export type StoreFinding = "sound" | "missing" | "foreign" | "older";

/** Key of the generation record in the node's column family. */
export const GENERATION_KEY = new TextEncoder().encode("generation");

/**
 * Compares the generation record found in a store with the one kept outside it. A remembered generation of 0 means that
 * the store has never been opened, so a missing record is expected.
 */
export function checkStore(found: StoreGeneration | undefined, remembered: StoreGeneration): StoreFinding {
  if (found === undefined) return remembered.generation === 0 ? "sound" : "missing";
  if (found.storeId !== remembered.storeId) return "foreign";
  return found.generation < remembered.generation ? "older" : "sound";
}

/** One start of a node, and the state of its store at that time. */
export interface StoreStart {
  readonly storeId: StoreId;
  /**
   * Unique to this start. Generations and boot counts are not unique, because a copy of the data directory repeats
   * them.
   */
  readonly startId: string;
  /** The store generation found at this start. */
  readonly startGeneration: number;
}

/** The latest store generation that another node has seen from this node, and the id of the run that reported it. */
export interface RememberedGeneration extends StoreGeneration {
  readonly startId: string;
}

/**
 * Whether the generation found at startup is lower than one that an earlier run reported, which means that the data
 * directory is an older copy.
 */
export function isOutdated(start: StoreStart, remembered: RememberedGeneration | undefined): boolean {
  if (remembered?.storeId !== start.storeId || remembered.startId === start.startId) return false;
  return remembered.generation > start.startGeneration;
}

export function encodeGeneration({ storeId, generation }: StoreGeneration): Uint8Array {
  return new ByteWriter(8 + storeId.length).uint48(generation).string(storeId).finish();
}

/** Decodes a generation record. Throws MalformedRecordError. */
export function decodeGeneration(bytes: Uint8Array): StoreGeneration {
  const reader = new ByteReader(bytes);
  const generation = reader.uint48();
  return { generation, storeId: reader.string() };
}
