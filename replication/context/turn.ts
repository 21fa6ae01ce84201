/**
 * What all partitions of a node have to write at the end of one event-loop turn: it reaches the store as one batch, so
 * that one sync serves them all (group commit).
 */
import type { Mutation } from "../../storage/store.js";

export class Turn {
  readonly mutations: Mutation[] = [];
  /** Something in it must be on stable storage before `afterDurable`. */
  durable = false;
  /** A promise or an epoch is among it: those are synced in every durability mode (R14). */
  promise = false;
  readonly afterDurable: (() => void)[] = [];
  /** Applied effects: written after the mutations above; nobody waits for their sync, since the log replays (R5). */
  readonly applied: Mutation[] = [];
  /** Called when `applied` can be read from the store. */
  readonly afterVisible: (() => void)[] = [];
}

/** A partition that has something to do at the end of a turn. */
export interface Wakeable {
  flush(turn: Turn): void;
}
