/**
 * Chooses the number of items per backfill command. A partition loads all of them before it knows how many fit in an
 * entry, which delays client writes, so each command asks for at most twice as many as fit last time.
 */
import { backoffMs } from "../../../core/async/backoff.js";

const ITEMS_FIRST = 4;
const ITEMS_MAX = 100;
const BACKOFF = { minMs: 100, maxMs: 5_000 };

export class BackfillPace {
  readonly #pause: (delayMs: number) => Promise<void>;
  #size = ITEMS_FIRST;
  #retries = 0;

  constructor(pause: (delayMs: number) => Promise<void>) {
    this.#pause = pause;
  }

  /** Number of items for the next command, at least 1. */
  get size(): number {
    return this.#size;
  }

  /** Records that the partition accepted the first `count` items. */
  accepted(count: number): void {
    this.#size = Math.min(Math.max(2 * count, 1), ITEMS_MAX);
    this.#retries = 0;
  }

  /** Backs off because the partition's outbox is too full. The next command has only one item. */
  async refused(): Promise<void> {
    this.#size = 1;
    await this.#pause(backoffMs(BACKOFF, this.#retries++));
  }
}
