/**
 * The writes of all partitions in one event-loop turn. They reach the store as one batch, so that one sync covers them
 * all (group commit).
 */
import type { Mutation } from "../../storage/store.js";

export class Turn {
  readonly mutations: Mutation[] = [];
  /** Whether the batch must be on stable storage before `afterDurable` runs. */
  durable = false;
  /** Whether the batch includes a promise or an epoch, which are synced in every durability mode (R14). */
  promise = false;
  readonly afterDurable: (() => void)[] = [];
  /** Applied effects, written after `mutations`. They need no sync, because the log can be replayed (R5). */
  readonly applied: Mutation[] = [];
  /** Called when `applied` can be read from the store. */
  readonly afterVisible: (() => void)[] = [];
}

/** A partition with work to do at the end of a turn. */
export interface Wakeable {
  flush(turn: Turn): void;
}
