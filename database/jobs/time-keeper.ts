/** Saves the reference time in the system group, from the cluster's first table on, and logs steps of the clocks (X21). */
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import type { Job, JobContext, JobHandle, Task } from "./runner/job.js";

type Options = JobContext & { readonly backup: { readonly group: SystemGroup } };

export class TimeKeeper implements Job {
  readonly name = "reference-time";
  readonly owner = "firstReplica";
  readonly pollMs = 10_000;
  readonly jitter = false;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #options: Options;
  #isStepLogged = false;

  constructor(options: Options) {
    this.#options = options;
  }

  /** The first record must not wait for a poll, because nothing is protected without it. */
  listen(runner: JobHandle<Task>): () => void {
    const { backup, time } = this.#options;
    return backup.group.onChange(() => {
      if (!time.isSaved) void runner.poll();
    });
  }

  find(): readonly Task[] {
    const { tables, time, logger } = this.#options;
    const isDue = tables.lastId > 0 && time.observe() !== undefined;
    if (time.stepMs !== 0 && !this.#isStepLogged)
      logger.warn(
        { stepSeconds: Math.round(time.stepMs / 1_000) },
        "the clocks have jumped, or the cluster was off: expiry ignores the difference until clockStepDelay has passed",
      );
    this.#isStepLogged = time.stepMs !== 0;
    return isDue ? [{ id: "record", partition: 0, isOverdue: time.isOverdue }] : [];
  }

  async run(): Promise<void> {
    const { backup, time } = this.#options;
    await backup.group.refresh();
    const change = time.observe();
    // A conflict means that another node has just saved it.
    if (change !== undefined) await backup.group.compareAndSet([change]);
  }
}
