/**
 * Maps a replica's log indexes to positions. An unsafe recovery starts a new recovery epoch (X11). Earlier entries keep
 * their old positions, even if the replica applies them after the recovery.
 */
import { POSITION_NONE, type Position } from "../../core/position.js";
import type { Epoch, LogIndex } from "../../core/ids.js";
import type { Configuration } from "../../ring/configuration.js";
import type { Replica } from "../consensus/replica.js";

/** Returns the recovery epoch of new entries, or 0 if there has been no unsafe recovery. */
export function eraOf({ era = 0 }: Configuration): Epoch {
  return era;
}

export class Positions {
  readonly #consensus: Pick<Replica, "configuration" | "lastIndex">;
  #era: Epoch;
  /** The end of the log when the recovery epoch last changed. */
  #lastEraEnd: Position = POSITION_NONE;

  constructor(consensus: Pick<Replica, "configuration" | "lastIndex">) {
    this.#consensus = consensus;
    this.#era = eraOf(consensus.configuration);
  }

  /** Returns the position of the entry at `index`, or of the last change up to it. */
  at(index: LogIndex): Position {
    const { era, index: end } = this.#lastEraEnd;
    return { era: index <= end ? era : this.#era, index };
  }

  /** Call after the replica has adopted a configuration and before its log grows. */
  configured(): void {
    const era = eraOf(this.#consensus.configuration);
    if (era === this.#era) return;
    this.#lastEraEnd = { era: this.#era, index: this.#consensus.lastIndex };
    this.#era = era;
  }
}
