/** How far the repair of a table is: when a step fails, the next attempt goes on from there and not from the beginning. */
import type { PartitionId } from "../../../core/ids.js";
import { comparePositions, type Position } from "../../../core/position.js";

/** A part of a repair in one partition. */
export interface Step {
  /** The last key that is done. */
  after?: Uint8Array | undefined;
  isDone?: boolean;
}

export class RepairProgress {
  /** Why the table is repaired: for another reason, all is to be done again. */
  readonly cause: string;
  readonly isScrub: boolean;
  /** The last position that was sent, by source. */
  readonly sent = new Map<PartitionId, Position>();
  readonly #steps = new Map<string, Step>();

  constructor(cause: string, isScrub: boolean) {
    this.cause = cause;
    this.isScrub = isScrub;
  }

  step(name: string, partition: PartitionId): Step {
    const key = `${name} ${partition}`;
    let step = this.#steps.get(key);
    if (step === undefined) this.#steps.set(key, (step = {}));
    return step;
  }

  noteSent(source: PartitionId, position: Position): void {
    const before = this.sent.get(source);
    if (before === undefined || comparePositions(position, before) > 0) this.sent.set(source, position);
  }
}
