/**
 * Lets a request that changed a table wait until the change is complete, so that the client's next request finds it
 * complete through any node (F7). Jobs do the work, and continue if the request stops waiting. No guarantee depends on
 * the wait.
 */
import { within } from "../../core/async/within.js";
import type { JobContext } from "./runner/job.js";

const WAIT_MS_MAX = 1_000;
/** CreateTable waits longer for a deleted table's name, because it fails if the wait ends early. */
const NAME_WAIT_MS_MAX = 5_000;

export class TableChanges {
  readonly #context: Pick<JobContext, "tables" | "clock">;
  /** Work in progress on this node, with the name of its table. */
  readonly #work = new Map<Promise<unknown>, string>();

  constructor(context: Pick<JobContext, "tables" | "clock">) {
    this.#context = context;
  }

  /** Makes requests that change this table wait until `work` succeeds or fails. Settles like `work`. */
  async track<T>(tableName: string, work: Promise<T>): Promise<T> {
    this.#work.set(work, tableName);
    try {
      return await work;
    } finally {
      this.#work.delete(work);
    }
  }

  /**
   * Waits for the table's tracked work, and then for the other nodes to apply the catalog changes. Gives up after a
   * second, or halfway to the request's deadline on the monotonic clock. Never rejects.
   */
  untilComplete(tableName: string | undefined, deadlineMs = Infinity): Promise<void> {
    const complete = this.#tracked(tableName).then(() => this.#context.tables.untilEverywhere());
    return this.#bounded(complete, WAIT_MS_MAX, deadlineMs);
  }

  /** Waits for the table's tracked work only. Gives up after five seconds, or halfway to the deadline. Never rejects. */
  untilClosed(tableName: string, deadlineMs = Infinity): Promise<void> {
    return this.#bounded(this.#tracked(tableName), NAME_WAIT_MS_MAX, deadlineMs);
  }

  async #tracked(tableName: string | undefined): Promise<void> {
    const work = [...this.#work].filter(([, name]) => name === tableName).map(([promise]) => promise);
    // The job's runner reports a failure and retries the work.
    await Promise.allSettled(work);
  }

  async #bounded(work: Promise<void>, waitMsMax: number, deadlineMs: number): Promise<void> {
    const { clock } = this.#context;
    const waitMs = Math.min(waitMsMax, Math.max(0, deadlineMs - clock.monotonicMs()) / 2);
    await within(clock, waitMs, () => work);
  }
}
