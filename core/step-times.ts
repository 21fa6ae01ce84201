/**
 * Where the time of the scheduler's steps has gone, for metrics and logs. Steps are only a part of a node's CPU time:
 * sockets, replication and storage run outside of them.
 */
import type { PartitionId } from "./ids.js";

export const STEP_KINDS = ["request", "job", "handshakes"] as const;
export type StepKind = (typeof STEP_KINDS)[number];

/** Whose work a step is. */
export interface StepOwner {
  readonly principal: string;
  /** Known only to the coordinator. The client chose it, so it can be any text. */
  readonly operation: string | undefined;
  /** Known only to the replica. */
  readonly partition: PartitionId | undefined;
}

/** The steps of one kind. */
export class StepTimes {
  /** Since the node started. */
  totalMs = 0;
  #longestMs = 0;
  #longest: StepOwner | undefined;

  add(owner: StepOwner, ms: number): void {
    this.totalMs += ms;
    if (ms <= this.#longestMs) return;
    this.#longestMs = ms;
    this.#longest = owner;
  }

  /** Returns the longest step since the last call. */
  takeLongest(): { readonly owner: StepOwner | undefined; readonly ms: number } {
    const longest = { owner: this.#longest, ms: this.#longestMs };
    this.#longest = undefined;
    this.#longestMs = 0;
    return longest;
  }
}
