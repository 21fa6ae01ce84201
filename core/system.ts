/**
 * The only source of real time and randomness. Only the composition root (`node`), the client and tests import this
 * file.
 */
import { randomBytes, randomInt } from "node:crypto";
import type { Clock } from "./clock.js";
import { Intervals } from "./async/intervals.js";
import { SeededRandom, type Random } from "./random.js";

/**
 * Random offset for all intervals in this process, so that replicas do their periodic work at different times. A quorum
 * can hide one busy replica, but not all of them at once.
 */
export const PHASE_MS = randomInt(60_000);

export class SystemClock implements Clock {
  readonly #intervals = new Intervals(this, PHASE_MS);

  wallMs(): number {
    return Date.now();
  }

  monotonicMs(): number {
    return performance.now();
  }

  after(delayMs: number, callback: () => void): () => void {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  }

  every(intervalMs: number, callback: () => void): () => void {
    return this.#intervals.add(intervalMs, callback);
  }

  atTurnEnd(callback: () => void): void {
    setImmediate(callback);
  }
}

/** Returns a generator seeded by the operating system. */
export function systemRandom(): Random {
  return new SeededRandom(randomBytes(4).readUInt32LE(0));
}

/** Returns a new id of 16 lower-case hex digits from the operating system's random generator. */
export function newId(): string {
  return randomBytes(8).toString("hex");
}
