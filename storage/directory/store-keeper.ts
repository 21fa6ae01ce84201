/**
 * Whether the store that a node finds is the one that it had (R16), decided at every open before anything else is written.
 *
 * Two places remember the store's edition: a record in the store itself, and covey.json beside it. The order of the writes
 * makes every crash between them harmless:
 *
 *   1. covey.json: the store is distrusted, when it is not sound.
 *   2. the store: this node's store id and an edition above all that are known, synced.
 *   3. covey.json: that edition, synced.
 *   4. Only then may a replica vote.
 *
 * No false alarm: covey.json never names an edition that the store did not have first (2 before 3). After a crash between
 * 2 and 3 the store is ahead of covey.json, which is sound; so it is for the very first open, when covey.json names none.
 * No missed one: a store that had a vote is named in covey.json (3 before 4), so it is missed when it is gone. And what is
 * wrong is remembered (1) before the record hides it (2).
 */
import type { StoreId } from "../../core/ids.js";
import {
  decodeEdition,
  EDITION_KEY,
  encodeEdition,
  judgeStore,
  type StoreFinding,
  type StoreStart,
} from "./store-edition.js";
import type { Store } from "../store.js";

/** What remembers a store from outside: the data directory. Every promise resolves when it is on stable storage. */
export interface StoreKeeper extends StoreStart {
  /** The edition of the store; before it is opened, the newest that is known; 0 when it never was. */
  readonly storeEdition: number;
  /** Numbers the node's starts. */
  readonly bootCount: number;
  /** For this start an operator accepts what the store lacks: only another node's store is wrong. */
  readonly isLossAccepted: boolean;
  /** Why the store has no vote; undefined when it has. */
  readonly distrusted: string | undefined;
  distrust(reason: string): Promise<void>;
  /** This start found, or now stands for, all up to `startEdition`, and the store has the next edition. */
  recordStart(startEdition: number): Promise<void>;
  /** The same, but not on stable storage: the store itself remembers it. */
  noteEdition(edition: number): void;
  /** This start counts as one after that number, which gossip and peers may remember. */
  startAfter(bootCount: number): Promise<void>;
}

const REASONS: Readonly<Record<Exclude<StoreFinding, "sound">, string>> = {
  missing: "the store was missing and has been replaced by an empty one",
  foreign: "the store belonged to another node and has been replaced by an empty one",
  older: "the store is an older copy",
};

/**
 * Judges the store and makes it this node's own, without a vote when it is not sound. One that is foreign is left as it is:
 * the caller puts an empty one in its place and calls again. Throws MalformedRecordError.
 */
export async function admitStore(store: Store, keeper: StoreKeeper): Promise<StoreFinding> {
  const { storeId, storeEdition: edition } = keeper;
  const record = await store.get(store.nodeFamily, EDITION_KEY);
  const found = record === undefined ? undefined : decodeEdition(record);
  const judged = judgeStore(found, { storeId, edition });
  const finding = keeper.isLossAccepted && judged !== "foreign" ? "sound" : judged;
  if (finding !== "sound") await keeper.distrust(REASONS[finding]);
  if (finding === "foreign") return finding;
  await beginAfter(store, keeper, found?.edition ?? 0);
  return finding;
}

/** Another node remembers a later edition than this start found: the whole data directory is an older copy. */
export async function distrustOlderCopy(keeper: StoreKeeper): Promise<void> {
  await keeper.distrust(REASONS.older);
}

/**
 * Goes on as a start and an edition after those that another node remembers, so that neither counts as older again. Only
 * for a store that has no vote, or had none when this start began, or whose loss is accepted.
 */
export async function outgrow(
  store: Store,
  keeper: StoreKeeper,
  remembered: { readonly edition: number; readonly bootCount: number },
): Promise<void> {
  await keeper.startAfter(remembered.bootCount);
  await beginAfter(store, keeper, remembered.edition);
}

/** An edition never goes down: a node that remembers a greater one would take the store for an older copy. */
async function beginAfter(store: Store, keeper: StoreKeeper, known: number): Promise<void> {
  const edition = Math.max(known, keeper.storeEdition);
  await writeEdition(store, keeper.storeId, edition + 1);
  await keeper.recordStart(edition);
}

/** Resolves when the edition, and with it every earlier write, is on stable storage. */
export function writeEdition(store: Store, storeId: StoreId, edition: number): Promise<void> {
  const value = encodeEdition({ storeId, edition });
  return store.write([{ family: store.nodeFamily, key: EDITION_KEY, value }], { sync: "always" });
}
