/** Tracks the progress of a table's repair, so that a retry resumes where the last attempt failed. */
import type { PartitionId } from "../../../core/ids.js";
import { comparePositions, type Position } from "../../../core/position.js";

/** Progress of one repair step in one partition. */
export interface Step {
  /** The last key processed. */
  after?: Uint8Array | undefined;
  isDone?: boolean;
}

export class RepairProgress {
  /** Identifies the reason for the repair. If the reason changes, the repair starts over. */
  readonly cause: string;
  readonly isScrub: boolean;
  /** Position of the last change sent, keyed by source partition. */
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
