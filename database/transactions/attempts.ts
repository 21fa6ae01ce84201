/**
 * Generates ids for a coordinator's transaction attempts. For safety, ids must never be reused, which the boot id
 * guarantees (R38). To make progress, they must also be above any fence that a decider holds for this node (T9). The
 * series therefore starts at the boot count, and is raised if a decider reports a higher fence.
 */
import { bootIdOf, firstIdOf, type NodeId } from "../../core/ids.js";
import { isFenced, type Attempt, type Fence } from "../records/transaction-record.js";

export interface CoordinatorStart {
  readonly nodeId: NodeId;
  /** Random hex digits, different each time the node starts (R38). */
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

  /** Ensures that future attempts are above `fence`, which may date from before this node restarted. */
  skipPast(fence: Fence): void {
    if (isFenced(this.#next, fence)) this.#next = { ...this.#next, series: fence.series + 1 };
  }
}
