/**
 * Generates ids for a coordinator's attempts. Safety only requires that ids are never reused, which the boot id
 * guarantees (R38). Progress also requires ids above the node's fences (T9). The boot count serves as a first guess,
 * and deciders correct it if it is too low.
 */
import { bootIdOf, firstIdOf, type NodeId } from "../../core/ids.js";
import { isFenced, type Attempt, type Fence } from "../records/transaction-record.js";

export interface CoordinatorStart {
  readonly nodeId: NodeId;
  /** Random hex digits, unique to this start (R38). */
  readonly startId: string;
  /** Increases with each start, unless the data directory was restored from an older copy. */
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

  /** Moves future attempts above a fence, which may have been left by an earlier start of this node. */
  skipPast(fence: Fence): void {
    if (isFenced(this.#next, fence)) this.#next = { ...this.#next, series: fence.series + 1 };
  }
}
