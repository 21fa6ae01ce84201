/**
 * Makes a node's background work yield to clients (S25). The work is cut into steps of a few milliseconds, which start
 * in the order of their arrival, one per event-loop turn. While there are no clients, that is all.
 *
 * While clients are active, steps run one at a time, in a `DutyCycle`. Its pauses are longer if the machine is short of CPU,
 * because then the work also delays other processes. This affects only when work runs, never its result.
 */
import type { Clock } from "./clock.js";
import { DutyCycle } from "./duty-cycle.js";
import { SLICE_MS } from "./scheduler.js";

export const DEFAULT_BACKGROUND_PERCENT = 20;
/** A step that is still waiting for something after this long counts as finished, so that it holds up no other. */
export const STEP_MS_MAX = 10;
/** A step that has waited this long starts in any case. Timeouts between nodes rely on this. */
export const WAIT_MS_MAX = 1_000;
/** A busy machine divides the share by at most this much. */
const CONTENTION_MAX = 4;
/** A node with clients tells its peers this often. */
const ANNOUNCE_MS = 1_000;
/** Clients count as active for this long after a request or an announcement. */
export const ACTIVE_MS = 2 * ANNOUNCE_MS;

export interface BackgroundOptions {
  readonly clock: Pick<Clock, "monotonicMs" | "after" | "atTurnEnd">;
  /** The share of the time that steps may take while clients are active, from 1 to 100. */
  readonly percent?: number;
  /** Returns how many times longer work takes because the thread waits for a core. Defaults to 1. */
  readonly contention?: () => number;
  /** Should make the other nodes call `clientsElsewhere`, because they also work for this node's clients. */
  readonly announceClients?: () => void;
}

export interface BackgroundStats {
  /** Number of steps started. */
  steps: number;
  /** Total time that those steps waited. */
  waitedMs: number;
}

/** Runs `work` as one step of background work, and returns its result. */
export type Step = <T>(work: () => Promise<T>) => Promise<T>;

interface TimedStep {
  readonly kind: string;
  readonly ms: number;
}

interface Waiter {
  readonly sinceMs: number;
  readonly start: () => void;
}

export class Background {
  /** By kind of work, such as "transfer" or the name of a job. */
  readonly stats = new Map<string, BackgroundStats>();
  readonly #options: BackgroundOptions;
  /** In the order of their arrival. */
  readonly #waiting = new Set<Waiter>();
  readonly #dutyCycle: DutyCycle;
  #announcedMs = -Infinity;
  /** Number of unfinished steps that began while clients were active. */
  #running = 0;
  #isScheduled = false;
  #cancelTimer: (() => void) | undefined;
  /** The step that began last, until it ends. */
  #latest: { readonly kind: string; readonly startMs: number } | undefined;
  #longest: TimedStep | undefined;

  constructor(options: BackgroundOptions) {
    this.#options = options;
    this.#dutyCycle = new DutyCycle(options.clock, options.percent ?? DEFAULT_BACKGROUND_PERCENT);
  }

  /** Whether clients are active, at this node or another. */
  get isYielding(): boolean {
    return this.#options.clock.monotonicMs() < this.#dutyCycle.protectsUntilMs;
  }

  /** Records that this node is serving a client. `nowMs` is the monotonic time, which the caller has at hand. */
  clientSeen(nowMs: number): void {
    this.#dutyCycle.protectsUntilMs = nowMs + ACTIVE_MS;
    if (nowMs - this.#announcedMs < ANNOUNCE_MS) return;
    this.#announcedMs = nowMs;
    this.#options.announceClients?.();
  }

  /** Records that another node has announced clients. */
  clientsElsewhere(): void {
    this.#dutyCycle.protectsUntilMs = this.#options.clock.monotonicMs() + ACTIVE_MS;
  }

  /** Runs `work` as one step, and returns its result. It runs without further delay once `signal` is aborted. */
  async step<T>(kind: string, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    const end = await this.begin(kind, signal);
    try {
      return await work();
    } finally {
      end();
    }
  }

  /** Returns a function for a loop to await in every round. It cuts the loop into steps. */
  pacer(kind: string, signal?: AbortSignal): () => Promise<void> {
    const { clock } = this.#options;
    let endMs = -Infinity;
    let end: (() => void) | undefined;
    return async () => {
      if (clock.monotonicMs() < endMs) return;
      end?.();
      end = await this.begin(kind, signal);
      endMs = clock.monotonicMs() + SLICE_MS;
    };
  }

  /**
   * Resolves when a step may start, to a function that ends it. A caller that cannot tell when its work ends need not
   * call that function: the step then lasts `STEP_MS_MAX`.
   */
  begin(kind: string, signal?: AbortSignal): Promise<() => void> {
    const { clock } = this.#options;
    const stats = this.stats.get(kind) ?? { steps: 0, waitedMs: 0 };
    this.stats.set(kind, stats);
    return new Promise((resolve) => {
      const start = (): void => {
        this.#waiting.delete(waiter);
        signal?.removeEventListener("abort", start);
        stats.steps++;
        stats.waitedMs += clock.monotonicMs() - waiter.sinceMs;
        const end = this.isYielding && signal?.aborted !== true ? this.#measure() : undefined;
        this.#endLatest();
        const step = (this.#latest = { kind, startMs: clock.monotonicMs() });
        resolve(() => {
          if (this.#latest === step) this.#endLatest();
          end?.();
        });
        this.#schedule();
      };
      const waiter = { sinceMs: clock.monotonicMs(), start };
      if (signal?.aborted === true) return clock.atTurnEnd(start);
      signal?.addEventListener("abort", start);
      this.#waiting.add(waiter);
      this.#schedule();
    });
  }

  /**
   * Returns the longest step that began since the last call. A step counts until it ends or the next one begins. That
   * includes its waits, so it may only have been there while something else held the event loop.
   */
  takeLongest(): TimedStep | undefined {
    this.#endLatest();
    const longest = this.#longest;
    this.#longest = undefined;
    return longest;
  }

  #endLatest(): void {
    if (this.#latest === undefined) return;
    const ms = this.#options.clock.monotonicMs() - this.#latest.startMs;
    if (ms > (this.#longest?.ms ?? 0)) this.#longest = { kind: this.#latest.kind, ms };
    this.#latest = undefined;
  }

  /** Counts a step as running. Returns the function that ends it and starts the pause after it. */
  #measure(): () => void {
    const { clock, contention } = this.#options;
    const startMs = clock.monotonicMs();
    let isEnded = false;
    const end = (): void => {
      if (isEnded) return;
      isEnded = true;
      cancel();
      this.#running--;
      this.#dutyCycle.charge((clock.monotonicMs() - startMs) * Math.min(contention?.() ?? 1, CONTENTION_MAX));
      this.#schedule();
    };
    const cancel = clock.after(STEP_MS_MAX, end);
    this.#running++;
    return end;
  }

  #schedule(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    if (this.#isScheduled || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    this.#options.clock.atTurnEnd(() => this.#startNext());
  }

  #startNext(): void {
    this.#isScheduled = false;
    const [first] = this.#waiting;
    if (first === undefined) return;
    const { clock } = this.#options;
    const { protectsUntilMs, pausedUntilMs } = this.#dutyCycle;
    const freeMs = this.#running > 0 ? protectsUntilMs : pausedUntilMs;
    const waitMs = Math.min(freeMs, first.sinceMs + WAIT_MS_MAX) - clock.monotonicMs();
    if (waitMs <= 0) first.start();
    else this.#cancelTimer = clock.after(Math.ceil(waitMs), () => this.#schedule());
  }
}
