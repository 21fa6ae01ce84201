/**
 * A second opinion on the time, so that nothing is deleted on the word of one reading of the clocks (X21). Agreed time
 * outvotes one wrong clock, but not a bad time server, and a single node has nobody to outvote it.
 *
 * The system group has the *reference time*, which nodes advance on their monotonic clocks. It follows cluster time,
 * except across a *step*: a difference of more than five minutes. A step is accepted only after it has lasted for
 * `clockStepDelay`. Time for which the whole cluster was off looks like a step too. *Slewed time* never takes a step.
 * It catches up by running twice as fast, and stands still while it is ahead.
 *
 * Source: RFC 5905 (NTP), section 11.3, which ignores a step until its "stepout" threshold has passed.
 */
import { z } from "zod";
import type { Clock } from "../core/clock.js";
import {
  parseRecord,
  type SystemChange,
  type SystemGroup,
} from "../replication/system-group/system-group.js";

const KEY = "reference-time";
/** A smaller difference is not a step. It is more than `SAVE_MS` and a quick restart together. */
const STEP_MS = 5 * 60_000;
const SAVE_MS = 2 * 60_000;
/** A record that is this far off is saved early, as after a restart. */
const DRIFT_MS = 60_000;
export const DEFAULT_STEP_DELAY_MS = 3_600_000;

const recordSchema = z.object({ referenceMs: z.number(), slewedMs: z.number() });
type Times = z.infer<typeof recordSchema>;

export interface ReferenceTimeOptions {
  readonly group: SystemGroup;
  readonly clock: Pick<Clock, "monotonicMs">;
  /** Returns cluster time (B4), or undefined while it is unknown. */
  readonly clusterMs: () => number | undefined;
  /** 0 believes every reading, also for slewed time. */
  readonly stepDelayMs: number;
}

/** All times are Unix milliseconds. `readingMs` is what a clock or the agreed time says now. */
export class ReferenceTime {
  readonly #options: ReferenceTimeOptions;
  /** The record, and the monotonic time at which this node got it. */
  #saved: (Times & { readonly seenMs: number }) | undefined;
  /** The step that is being waited out, and the monotonic time at which it was first seen. */
  #step: { readonly sizeMs: number; readonly sinceMs: number } | undefined;

  /** Tracks changes to the system group for the group's lifetime. */
  constructor(options: ReferenceTimeOptions) {
    this.#options = options;
    this.#load();
    options.group.onChange((keys) => {
      if (keys.includes(KEY)) this.#load();
    });
  }

  /** False until the first save. Until then, `earliest` and `latest` believe every reading. */
  get isSaved(): boolean {
    return this.#saved !== undefined;
  }

  /** Whether the node that should save the record does not. */
  get isOverdue(): boolean {
    return this.#options.clock.monotonicMs() - (this.#saved?.seenMs ?? -Infinity) > 2 * SAVE_MS;
  }

  /** How far cluster time was ahead of the reference time at the last `observe`, or 0 if that was no step. */
  get stepMs(): number {
    return this.#step?.sizeMs ?? 0;
  }

  /** Returns a time that has surely passed. Use it to decide that something has expired. */
  earliest(readingMs: number): number {
    return this.#unlessStep(readingMs, Math.min(readingMs, this.#now()?.referenceMs ?? readingMs));
  }

  /** Returns a time that is surely not in the past. Use it to date something that will expire. */
  latest(readingMs: number): number {
    return this.#unlessStep(readingMs, Math.max(readingMs, this.#now()?.referenceMs ?? readingMs));
  }

  /** Like `earliest`, but safe even if the clocks are ahead for days. Use it for backups, which cost little to keep. */
  slewed(readingMs: number): number {
    return this.#unlessStep(readingMs, Math.min(readingMs, this.#now()?.slewedMs ?? 0));
  }

  /** Like `latest`, for what expires by `slewed`. */
  latestSlewed(readingMs: number): number {
    return this.#unlessStep(
      this.latest(readingMs),
      Math.max(this.latest(readingMs), this.#now()?.slewedMs ?? 0),
    );
  }

  /** Compares cluster time with the reference time. Returns a change of the record, if one is due. Call it regularly. */
  observe(): SystemChange | undefined {
    const { group, clock, clusterMs, stepDelayMs } = this.#options;
    const readingMs = clusterMs();
    if (readingMs === undefined) return undefined;
    const nowMs = clock.monotonicMs();
    const before = this.#now()?.referenceMs ?? readingMs;
    const sizeMs = readingMs - before;
    if (Math.abs(sizeMs) <= STEP_MS) this.#step = undefined;
    else if (Math.abs(sizeMs - this.stepMs) > DRIFT_MS) this.#step = { sizeMs, sinceMs: nowMs };

    const isAccepted = this.#step === undefined || nowMs - this.#step.sinceMs >= stepDelayMs;
    const isOld = nowMs - (this.#saved?.seenMs ?? -Infinity) >= SAVE_MS;
    const referenceMs = isAccepted ? readingMs : before;
    if (!isOld && Math.abs(referenceMs - before) <= DRIFT_MS) return undefined;
    const slewedMs = this.#unlessStep(referenceMs, this.#now()?.slewedMs ?? referenceMs);
    const value = Buffer.from(JSON.stringify({ referenceMs, slewedMs }));
    return { key: KEY, expectedVersion: group.get(KEY)?.version ?? 0, value };
  }

  #unlessStep(readingMs: number, boundMs: number): number {
    return this.#options.stepDelayMs > 0 && Math.abs(readingMs - boundMs) > STEP_MS ? boundMs : readingMs;
  }

  #now(): Times | undefined {
    if (this.#saved === undefined) return undefined;
    const elapsedMs = Math.floor(this.#options.clock.monotonicMs() - this.#saved.seenMs);
    const referenceMs = this.#saved.referenceMs + elapsedMs;
    const { slewedMs } = this.#saved;
    return { referenceMs, slewedMs: Math.max(slewedMs, Math.min(referenceMs, slewedMs + 2 * elapsedMs)) };
  }

  #load(): void {
    const { group, clock } = this.#options;
    const record = group.get(KEY);
    this.#saved = record && { ...parseRecord(recordSchema, record), seenMs: clock.monotonicMs() };
  }
}
