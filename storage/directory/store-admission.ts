/**
 * Checks on every open, before anything else is written, that the store is the one that the node last used (R16).
 *
 * The store generation is recorded both in the store itself and in covey.json. The writes happen in this order, so that
 * a crash between any two steps is harmless:
 *
 *   1. covey.json: mark the store as distrusted if it is missing, foreign or an older copy.
 *   2. The store: write this node's store id and a generation above all known ones, and sync.
 *   3. covey.json: write that generation, and sync.
 *   4. Only now may replicas vote.
 *
 * There are no false alarms, because a generation is always written to the store before covey.json. A crash between
 * steps 2 and 3 leaves the store ahead of covey.json, which passes the check. So does the very first open, when
 * covey.json has no generation yet.
 *
 * No loss goes unnoticed either. A store is recorded in covey.json (step 3) before it can vote (step 4), so a missing
 * store is detected. Any problem is recorded (step 1) before the new generation overwrites the evidence (step 2).
 */
import type { StoreId } from "../../core/ids.js";
import {
  decodeGeneration,
  GENERATION_KEY,
  encodeGeneration,
  checkStore,
  type StoreFinding,
  type StoreStart,
} from "./store-generation.js";
import type { StoreEvent, StoreState } from "./store-state.js";
import type { Store } from "../store.js";

/**
 * Tracks a store's state outside the store. Implemented by the data directory. Every returned promise resolves once the
 * change is on stable storage.
 */
export interface GenerationRecord extends StoreStart {
  /**
   * The current store generation. Before the store is opened, this is the latest known generation, or 0 for a new
   * store.
   */
  readonly storeGeneration: number;
  /** How many times the node has started. */
  readonly bootCount: number;
  readonly storeState: StoreState;
  noteStore(...event: StoreEvent): Promise<void>;
  /** Records that the store was opened at `startGeneration` and is now at `startGeneration + 1`. */
  recordStart(startGeneration: number): Promise<void>;
  /** Notes a new generation without syncing it, since the store has already recorded it. */
  noteGeneration(generation: number): void;
  /** Raises this start's boot count above `bootCount`, which gossip and peers may remember. */
  startAfter(bootCount: number): Promise<void>;
}

export const OLDER_COPY = "the store is an older copy";

const EVENTS: Readonly<Record<Exclude<StoreFinding, "sound">, StoreEvent>> = {
  missing: ["lacksWrites", "the store was missing and has been replaced by an empty one"],
  foreign: ["unusable", "the store belonged to another node and has been replaced by an empty one"],
  older: ["lacksWrites", OLDER_COPY],
};

/**
 * Checks the store and claims it for this node, after noting what is wrong with it. A foreign store is left
 * untouched, and the caller must replace it with an empty one and call again. Throws MalformedRecordError.
 */
export async function admitStore(store: Store, generationRecord: GenerationRecord): Promise<StoreFinding> {
  const { storeId, storeGeneration: generation } = generationRecord;
  const record = await store.get(store.nodeFamily, GENERATION_KEY);
  const found = record === undefined ? undefined : decodeGeneration(record);
  const finding = checkStore(found, { storeId, generation });
  if (finding !== "sound") await generationRecord.noteStore(...EVENTS[finding]);
  if (finding === "foreign") return finding;
  await beginAfter(store, generationRecord, found?.generation ?? 0);
  return finding;
}

/**
 * Advances the boot count and store generation past the values that another node remembers, so that this node no longer
 * looks like an older copy. Call it only after the store's state has taken the loss into account.
 */
export async function advancePast(
  store: Store,
  generationRecord: GenerationRecord,
  remembered: { readonly generation: number; readonly bootCount: number },
): Promise<void> {
  await generationRecord.startAfter(remembered.bootCount);
  await beginAfter(store, generationRecord, remembered.generation);
}

/**
 * Starts a new generation above both `known` and the recorded one. The generation must never decrease, or a node that
 * remembers a higher one would treat the store as an older copy.
 */
async function beginAfter(store: Store, generationRecord: GenerationRecord, known: number): Promise<void> {
  const generation = Math.max(known, generationRecord.storeGeneration);
  await writeGeneration(store, generationRecord.storeId, generation + 1);
  await generationRecord.recordStart(generation);
}

/** Writes the generation record. Resolves when it and all earlier writes are on stable storage. */
export function writeGeneration(store: Store, storeId: StoreId, generation: number): Promise<void> {
  const value = encodeGeneration({ storeId, generation });
  return store.write([{ family: store.nodeFamily, key: GENERATION_KEY, value }], { sync: "always" });
}
