/**
 * Maps a replica's log indexes to positions. An unsafe recovery starts a new recovery epoch (X11). Earlier entries keep
 * their old positions, even if the replica applies them after the recovery.
 */
import { POSITION_NONE, type Position } from "../../core/position.js";
import type { Epoch, LogIndex } from "../../core/ids.js";
import type { Configuration } from "../../ring/configuration.js";
import type { Replica } from "../consensus/replica.js";

/** Returns the recovery epoch of new entries, or 0 if there has been no unsafe recovery. */
export function recoveryEpochOf({ recoveryEpoch = 0 }: Configuration): Epoch {
  return recoveryEpoch;
}

export class Positions {
  readonly #consensus: Pick<Replica, "configuration" | "lastIndex">;
  #recoveryEpoch: Epoch;
  /** The end of the log when the recovery epoch last changed. */
  #previousEpochEnd: Position = POSITION_NONE;

  constructor(consensus: Pick<Replica, "configuration" | "lastIndex">) {
    this.#consensus = consensus;
    this.#recoveryEpoch = recoveryEpochOf(consensus.configuration);
  }

  /** Returns the position in the partition's history that corresponds to log index `index`. */
  at(index: LogIndex): Position {
    const { recoveryEpoch, index: end } = this.#previousEpochEnd;
    return { recoveryEpoch: index <= end ? recoveryEpoch : this.#recoveryEpoch, index };
  }

  /**
   * Records a change of recovery epoch. Call after the replica has adopted a configuration and before its log grows.
   */
  configured(): void {
    const recoveryEpoch = recoveryEpochOf(this.#consensus.configuration);
    if (recoveryEpoch === this.#recoveryEpoch) return;
    this.#previousEpochEnd = { recoveryEpoch: this.#recoveryEpoch, index: this.#consensus.lastIndex };
    this.#recoveryEpoch = recoveryEpoch;
  }
}
