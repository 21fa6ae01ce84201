/** Runs the attempts of one job: cancels them when the node stops, counts them, and logs their failures. */
import { setMaxListeners } from "node:events";
import { CoveyError, nodeStopping } from "../../../core/errors.js";
import { pause } from "../../../core/async/pause.js";
import type { Attempt, JobContext } from "./job.js";

/** Each job logs at most one failure per interval. */
const LOG_INTERVAL_MS = 60_000;
/** An attempt that has run this long is assumed to be making progress, so its task no longer counts as failing. */
const PROGRESS_MS = 60_000;
/**
 * How long to remember a failure passed to `report`. If nothing more is reported in that time, the work is assumed to
 * be abandoned.
 */
const REPORT_MS = 60_000;

export interface JobStats {
  readonly name: string;
  /** Number of finished attempts, including failed ones. */
  readonly runs: number;
  readonly failures: number;
  /** Time of the last success in milliseconds since the epoch, or 0 if there has been none. */
  readonly lastSuccessMs: number;
  /** How long the longest-failing task has been failing, or 0 if no task is failing. */
  readonly failingMs: number;
}

/** A task's consecutive failures. Times are on the monotonic clock. */
interface Streak {
  readonly count: number;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The streak is kept until this time, even if polls no longer find its task. */
  readonly keepUntilMs: number;
}

export class TaskRunner {
  readonly #name: string;
  readonly #context: Pick<JobContext, "clock" | "logger" | "background">;
  /** Keyed by task id. */
  readonly #streaks = new Map<string, Streak>();
  #controller = new AbortController();
  #runs = 0;
  #failures = 0;
  #lastSuccessMs = 0;
  #loggedAtMs = -Infinity;
  #suppressed = 0;

  constructor(name: string, context: Pick<JobContext, "clock" | "logger" | "background">) {
    this.#name = name;
    this.#context = context;
    this.#controller.abort();
  }

  /** Aborted before `start` and after `stop`. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get stats(): JobStats {
    let failingMs = 0;
    for (const { firstMs, lastMs } of this.#streaks.values())
      failingMs = Math.max(failingMs, lastMs - firstMs);
    return {
      name: this.#name,
      runs: this.#runs,
      failures: this.#failures,
      lastSuccessMs: this.#lastSuccessMs,
      failingMs,
    };
  }

  start(): void {
    if (!this.signal.aborted) return;
    this.#controller = new AbortController();
    // Lift the listener limit, because every paused task adds a listener to the signal.
    setMaxListeners(0, this.signal);
  }

  stop(): void {
    this.#controller.abort();
  }

  /** Runs `work` once, records the outcome, and rethrows any error. Failures during shutdown are not counted. */
  async run<R>(taskId: string, work: (attempt: Attempt) => Promise<R>): Promise<R> {
    const { signal } = this;
    const { clock, background } = this.#context;
    const throwIfStopped = (): void => {
      if (signal.aborted) throw nodeStopping();
    };
    // `runNow` may start a task before the runner has started. Such a task runs to its end, unless it pauses.
    const isStoppable = !signal.aborted;
    let deferred: CoveyError | undefined;
    try {
      const result = await work({
        signal,
        pause: async (delayMs) => {
          await pause(clock, delayMs, signal);
          throwIfStopped();
        },
        step: (part) =>
          background.step(
            this.#name,
            () => {
              if (isStoppable) throwIfStopped();
              return part();
            },
            signal,
          ),
        pace: background.pacer(this.#name, signal),
        deferFailure: (error) => {
          if (!(error instanceof CoveyError)) throw error;
          deferred ??= error;
        },
      });
      if (deferred !== undefined) throw deferred;
      this.#count(taskId);
      return result;
    } catch (error) {
      if (!signal.aborted) this.#count(taskId, error);
      throw error;
    }
  }

  /**
   * Like `run`, but catches a CoveyError. Resolves to the task's number of consecutive failures, or 0 if it succeeded.
   */
  async attempt(taskId: string, work: (attempt: Attempt) => Promise<void>): Promise<number> {
    const { clock } = this.#context;
    const streaks = this.#streaks;
    const cancelReset = streaks.has(taskId)
      ? clock.after(PROGRESS_MS, () => streaks.delete(taskId))
      : undefined;
    try {
      await this.run(taskId, work);
      streaks.delete(taskId);
      return 0;
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      return this.#extendStreak(taskId, 0);
    } finally {
      cancelReset?.();
    }
  }

  /** Forgets the failures of tasks that no longer need to run on this node. */
  forgetFailures(isOutstanding: (taskId: string) => boolean): void {
    for (const [taskId, { keepUntilMs }] of this.#streaks)
      if (!isOutstanding(taskId) && this.#context.clock.monotonicMs() >= keepUntilMs)
        this.#streaks.delete(taskId);
  }

  /** Records the outcome of work that did not go through `attempt`. Rethrows errors other than CoveyError. */
  report(taskId: string, error?: unknown): void {
    this.#count(taskId, error);
    if (error === undefined) this.#streaks.delete(taskId);
    else this.#extendStreak(taskId, REPORT_MS);
  }

  /** Adds a failure to the task's streak and returns the streak's new length. */
  #extendStreak(taskId: string, keepMs: number): number {
    const nowMs = this.#context.clock.monotonicMs();
    const { count = 0, firstMs = nowMs } = this.#streaks.get(taskId) ?? {};
    this.#streaks.set(taskId, { count: count + 1, firstMs, lastMs: nowMs, keepUntilMs: nowMs + keepMs });
    return count + 1;
  }

  /** Counts a run and logs its error. Rethrows errors other than CoveyError. */
  #count(taskId: string, error?: unknown): void {
    const { clock, logger } = this.#context;
    this.#runs++;
    if (error === undefined) {
      this.#lastSuccessMs = clock.wallMs();
      return;
    }
    this.#failures++;
    if (!(error instanceof CoveyError)) throw error;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#loggedAtMs < LOG_INTERVAL_MS) {
      this.#suppressed++;
      return;
    }
    const { code, message: reason } = error;
    logger.warn({ job: this.#name, task: taskId, code, reason, suppressed: this.#suppressed }, "job failed");
    this.#loggedAtMs = nowMs;
    this.#suppressed = 0;
  }
}
