/**
 * Says what held the event loop. At each sample of the lag, it asks where the time since the previous sample went, so it
 * needs no timer of its own. A long turn without a long step is missed if it ends before the next sample is due.
 */
import type { Registry } from "prom-client";
import type { Background } from "../../core/background.js";
import type { Scheduler } from "../../core/scheduler.js";
import { STEP_KINDS } from "../../core/step-times.js";
import type { Logger } from "../logging.js";
import { metricsOf } from "./collectors.js";

export const LONG_TURN_MS = 100;
/** For each cause. */
export const WARN_EVERY_MS = 10_000;
/** A process that has run for less than this part of a turn was stopped, or waited for a core or the disk. */
const RUNNING_PART_MIN = 1 / 3;
const OPERATION_LENGTH_MAX = 64;
const CAUSES = [...STEP_KINDS, "gc", "paused", "other"] as const;

type Cause = (typeof CAUSES)[number];

/** What happened between two samples of the lag. */
export interface LagSample {
  /** Monotonic time. */
  readonly atMs: number;
  readonly lagMs: number;
  /** Of the whole process. */
  readonly cpuMs: number;
  /** Resolves to the time of garbage collection, which Node.js reports late. */
  readonly gcMs: () => Promise<number>;
}

export interface LongTurnsOptions {
  readonly scheduler: Pick<Scheduler, "times">;
  /** Returns undefined until the node belongs to a cluster. */
  readonly background: () => Pick<Background, "takeLongest"> | undefined;
  readonly logger: Pick<Logger, "warn">;
}

export class LongTurns {
  readonly #options: LongTurnsOptions;
  readonly #causes = new Map(CAUSES.map((cause) => [cause, { count: 0, ms: 0, warnedMs: -Infinity }]));
  /** The time of all steps, as of the previous sample. */
  readonly #beforeMs = { request: 0, job: 0, handshakes: 0 };

  constructor(registry: Registry, options: LongTurnsOptions) {
    this.#options = options;
    const counter = metricsOf(registry, "counter");
    counter(
      "covey_long_turns_total",
      `Times that the event loop was held for ${LONG_TURN_MS} ms or more, by cause: ${CAUSES.join(", ")}.`,
      () => Array.from(this.#causes, ([cause, { count }]) => ({ labels: { cause }, value: count })),
    );
    counter(
      "covey_long_turn_seconds_total",
      `Time that turns of ${LONG_TURN_MS} ms or more took at least, by cause.`,
      () => Array.from(this.#causes, ([cause, { ms }]) => ({ labels: { cause }, value: ms / 1_000 })),
    );
  }

  async sample({ atMs, lagMs, cpuMs, gcMs }: LagSample): Promise<void> {
    const { scheduler, background, logger } = this.#options;
    const steps = STEP_KINDS.map((kind) => {
      const times = scheduler.times[kind];
      const ms = times.totalMs - this.#beforeMs[kind];
      this.#beforeMs[kind] = times.totalMs;
      return { kind, ms, longest: times.takeLongest() };
    });
    const job = background()?.takeLongest();
    const durationMs = Math.max(lagMs, ...steps.map(({ longest }) => longest.ms));
    if (durationMs < LONG_TURN_MS) return;

    const most = steps.reduce((a, b) => (b.ms > a.ms ? b : a));
    const collectingMs = await gcMs();
    const explains = (ms: number): boolean => ms >= durationMs / 2;
    let cause: Cause = "other";
    let details = {};
    // The order matters: a pause or a collection also lengthens the step that it interrupts.
    if (cpuMs < durationMs * RUNNING_PART_MIN) cause = "paused";
    else if (explains(collectingMs)) cause = "gc";
    else if (explains(most.ms)) {
      const { principal, operation, partition } = most.longest.owner!;
      const stepMs = Math.round(most.longest.ms);
      cause = most.kind;
      details = { principal, operation: operation?.slice(0, OPERATION_LENGTH_MAX), partition, stepMs };
    } else if (job !== undefined && explains(job.ms)) {
      cause = "job";
      details = { job: job.kind };
    }

    const stats = this.#causes.get(cause)!;
    stats.count++;
    stats.ms += durationMs;
    if (atMs < stats.warnedMs + WARN_EVERY_MS) return;
    stats.warnedMs = atMs;
    const [duration, cpu, gc] = [durationMs, cpuMs, collectingMs].map(Math.round);
    logger.warn(
      { cause, durationMs: duration, cpuMs: cpu, gcMs: gc, ...details },
      "the event loop was held for a long time",
    );
  }
}
