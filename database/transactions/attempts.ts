/**
 * Names the attempts of one start of a coordinator. Safety needs only that no name is used twice, which the boot id gives
 * (R38). Progress needs names above the node's fences (T9): the boot count is a first guess, and deciders correct it.
 */
import { bootIdOf, firstIdOf, type NodeId } from "../../core/ids.js";
import { isFenced, type Attempt, type Fence } from "../records/transaction-record.js";

export interface CoordinatorStart {
  readonly nodeId: NodeId;
  /** Random hex digits, unique to this start (R38). */
  readonly startId: string;
  /** Higher than in earlier starts, unless the data directory is an older copy. */
  readonly bootCount: number;
}

export class Attempts {
  #next: Attempt;

  constructor({ nodeId, startId, bootCount }: CoordinatorStart) {
    this.#next = { nodeId, series: bootCount, number: firstIdOf(bootIdOf(startId)) };
  }

  next(): Attempt {
    const attempt = this.#next;
    this.#next = { ...attempt, number: attempt.number + 1 };
    return attempt;
  }

  /** Puts all later attempts above a fence, which another start may have left. */
  skipPast(fence: Fence): void {
    if (isFenced(this.#next, fence)) this.#next = { ...this.#next, series: fence.series + 1 };
  }
}
