/**
 * How many items one backfill command names. A partition loads all of them before it knows how many fit into an entry, and client writes
 * wait meanwhile: so it is asked for at most twice as many as fitted last.
 */
const ITEMS_FIRST = 4;
const ITEMS_MAX = 100;
const PAUSE_MS = 100;
const PAUSE_MAX_MS = 5_000;

export class BackfillPace {
  readonly #pause: (delayMs: number) => Promise<void>;
  #size = ITEMS_FIRST;
  #pauseMs = PAUSE_MS;

  constructor(pause: (delayMs: number) => Promise<void>) {
    this.#pause = pause;
  }

  /** At least 1. */
  get size(): number {
    return this.#size;
  }

  /** The partition has taken the first `count` items. */
  accepted(count: number): void {
    this.#size = Math.min(Math.max(2 * count, 1), ITEMS_MAX);
    this.#pauseMs = PAUSE_MS;
  }

  /** Too much waits in the partition's outbox. Resolves when it is time to ask again, with one item. */
  async refused(): Promise<void> {
    this.#size = 1;
    await this.#pause(this.#pauseMs);
    this.#pauseMs = Math.min(2 * this.#pauseMs, PAUSE_MAX_MS);
  }
}
