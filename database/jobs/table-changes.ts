/**
 * Lets a request that changed a table wait until the change is complete, so that the client's next request finds it
 * complete through any node (F7). Jobs do the work, and continue if the request stops waiting. No guarantee depends on
 * the wait.
 */
import type { JobContext } from "./runner/job.js";

const WAIT_MS_MAX = 1_000;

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
  async untilComplete(tableName: string | undefined, deadlineMs = Infinity): Promise<void> {
    const { clock } = this.#context;
    const waitMs = Math.min(WAIT_MS_MAX, Math.max(0, deadlineMs - clock.monotonicMs()) / 2);
    let cancel!: () => void;
    const timeout = new Promise<void>((resolve) => (cancel = clock.after(waitMs, resolve)));
    await Promise.race([this.#complete(tableName), timeout]);
    cancel();
  }

  async #complete(tableName: string | undefined): Promise<void> {
    const work = [...this.#work].filter(([, name]) => name === tableName).map(([promise]) => promise);
    // The job's runner reports a failure and retries the work.
    await Promise.allSettled(work);
    await this.#context.tables.untilEverywhere();
  }
}
