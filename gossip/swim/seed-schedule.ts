/**
 * Schedules attempts to contact the seeds. Until one replies, attempts back off exponentially. After that, seeds that
 * are not live members are retried occasionally, which reunites a split cluster whose halves have forgotten each other.
 */
import { backoffMs } from "../../core/async/backoff.js";
import { quoted } from "../../core/errors.js";
import { nextBetween, type Random } from "../../core/random.js";
import type { Address } from "../wire/member.js";

const BACKOFF = { minMs: 500, maxMs: 10_000 };
const JOINED_DELAY_MS = 30_000;
const SEEDS_MAX = 64;

export class SeedSchedule {
  readonly #random: Random;
  #attempts = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Returns the delay before the next attempt, with ±50% jitter to spread out nodes that started together. */
  nextDelayMs(hasJoined: boolean): number {
    if (hasJoined) {
      this.#attempts = 0;
      return nextBetween(this.#random, 0.5 * JOINED_DELAY_MS, 1.5 * JOINED_DELAY_MS);
    }
    const delayMs = backoffMs(BACKOFF, this.#attempts++);
    return nextBetween(this.#random, 0.5 * delayMs, 1.5 * delayMs);
  }
}

/** Parses up to 64 seeds of the form `host:port` or `[IPv6]:port`. Throws a RangeError that quotes the invalid seed. */
export function parseSeeds(seeds: readonly string[]): Address[] {
  if (seeds.length > SEEDS_MAX)
    throw new RangeError(`gossip takes at most ${SEEDS_MAX} seeds, not ${seeds.length}`);
  return seeds.map((seed) => {
    const match = /^(?:\[([0-9a-fA-F:.]+)\]|([^\s:[\]]+)):(\d{1,5})$/.exec(seed.trim());
    const port = Number(match?.[3]);
    if (match === null || port < 1 || port > 65_535) {
      throw new RangeError(`gossip seed must be host:port, not ${quoted(seed)}`);
    }
    return { host: (match[1] ?? match[2])!, port };
  });
}
