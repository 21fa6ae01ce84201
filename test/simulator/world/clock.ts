/**
 * The clocks of a simulated process. They can be offset, drift, jump and pause, and they stop when the process exits.
 */
import type { Clock } from "../../../core/clock.js";
import type { Random } from "../../../core/random.js";
import { nextBetween } from "../../../core/random.js";
import type { World } from "./world.js";

export const EPOCH_MS = 1_700_000_000_000;

/** How a node's clocks differ from the simulation's true time. Persists across restarts. */
export class Skew {
  readonly #world: World;
  #rate: number;
  /** The node's elapsed time at the last rate change, which happened at `#sinceMs`. */
  #countedMs = 0;
  #sinceMs = 0;
  /** Added to the wall clock. Changing it makes the clock jump. */
  wallOffsetMs: number;
  /** Also added to the wall clock, while it has the wrong date. */
  errorMs = 0;

  constructor(world: World, options: { readonly wallOffsetMs: number; readonly rate: number }) {
    this.#world = world;
    this.#rate = options.rate;
    this.wallOffsetMs = options.wallOffsetMs;
  }

  /** Speed of the node's clocks relative to true time. 1.01 means 1% fast. */
  get rate(): number {
    return this.#rate;
  }

  set rate(rate: number) {
    this.#countedMs = this.elapsedMs;
    this.#sinceMs = this.#world.nowMs;
    this.#rate = rate;
  }

  /** Time since the simulation started, as measured by this node. Never decreases. */
  get elapsedMs(): number {
    return this.#countedMs + (this.#world.nowMs - this.#sinceMs) * this.#rate;
  }
}

export class SimulatedClock implements Clock {
  readonly #world: World;
  readonly #skew: Skew;
  /** If set, `atTurnEnd` callbacks are occasionally delayed. */
  readonly #lateness: Random | undefined;
  readonly #startMs: number;
  #stopped = false;
  #pausedUntilMs = 0;
  #end!: () => void;
  /** Resolves when the process exits. */
  readonly ended: Promise<void>;

  constructor(world: World, skew: Skew, lateness?: Random) {
    this.#world = world;
    this.#skew = skew;
    this.#lateness = lateness;
    this.#startMs = skew.elapsedMs;
    this.ended = new Promise((resolve) => {
      this.#end = resolve;
    });
  }

  /** Stops the clock. No pending or future callback will run. */
  stop(): void {
    this.#stopped = true;
    this.#end();
  }

  get stopped(): boolean {
    return this.#stopped;
  }

  /** Pauses the process until `atMs`, like SIGSTOP. Callbacks that come due run after the pause. */
  pauseUntil(atMs: number): void {
    this.#pausedUntilMs = Math.max(this.#pausedUntilMs, atMs);
  }

  /** When the current pause ends, in simulation time. If the clock is not paused, this time is in the past. */
  get pausedUntilMs(): number {
    return this.#pausedUntilMs;
  }

  wallMs(): number {
    return Math.floor(EPOCH_MS + this.#skew.elapsedMs + this.#skew.wallOffsetMs + this.#skew.errorMs);
  }

  monotonicMs(): number {
    return this.#skew.elapsedMs - this.#startMs;
  }

  after(delayMs: number, callback: () => void): () => void {
    return this.#world.after(delayMs / this.#skew.rate, () => this.deliver(callback));
  }

  every(intervalMs: number, callback: () => void): () => void {
    let cancelled = false;
    const again = (): void => {
      if (cancelled) return;
      callback();
      this.after(intervalMs, again);
    };
    this.after(intervalMs, again);
    return () => {
      cancelled = true;
    };
  }

  atTurnEnd(callback: () => void): void {
    const late = this.#lateness !== undefined && this.#lateness.next() < 0.02;
    this.after(late ? nextBetween(this.#lateness, 0, 20) : 0, callback);
  }

  /** Resolves after `delayMs`. Never resolves if the process exits first. */
  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  /**
   * Runs `callback` immediately, or after the pause if the process is paused. Does nothing if the process has exited.
   */
  deliver(callback: () => void): void {
    if (this.#stopped) return;
    if (this.#world.nowMs < this.#pausedUntilMs) {
      this.#world.after(this.#pausedUntilMs - this.#world.nowMs, () => this.deliver(callback));
      return;
    }
    callback();
  }
}
