/**
 * Batches records from many shards into one delivery. Each shard has at most one page in flight, which preserves the
 * order within the shard. One batch is delivered at a time, and pages that arrive meanwhile form the next batch.
 *
 * After a batch fails, each of its shards is retried separately until it succeeds, so a record that the receiver cannot
 * handle blocks only its own shard. Only a few of these retries run concurrently, because the receiver may be
 * overloaded.
 */
import { Semaphore } from "../core/async/semaphore.js";
import type { Clock } from "../core/clock.js";
import type { StreamRecord } from "../client/index.js";

const ISOLATED_DELIVERIES_MAX = 8;

interface Page {
  readonly shardId: string;
  readonly records: readonly StreamRecord[];
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export interface BatcherOptions {
  readonly clock: Clock;
  readonly recordsMin: number;
  readonly waitMs: number;
  readonly deliver: (records: readonly StreamRecord[]) => Promise<void>;
}

export class Batcher {
  readonly #options: BatcherOptions;
  #pages: Page[] = [];
  #recordCount = 0;
  /** Shards whose last delivery failed. */
  readonly #failed = new Set<string>();
  readonly #isolated = new Semaphore(ISOLATED_DELIVERIES_MAX);
  #isDelivering = false;
  #isBatchingStopped = false;
  #cancelWait: (() => void) | undefined;

  constructor(options: BatcherOptions) {
    this.#options = options;
  }

  /** Resolves once the records are delivered. Rejects if the delivery fails. */
  async add(records: readonly StreamRecord[], shardId: string): Promise<void> {
    if (this.#failed.has(shardId)) {
      await this.#isolated.take(() => this.#options.deliver(records));
      this.#failed.delete(shardId);
      return;
    }
    await new Promise<void>((resolve, reject) => {
      this.#pages.push({ shardId, records, resolve, reject });
      this.#recordCount += records.length;
      this.#next();
    });
  }

  /** Stops waiting for batches to fill. Pending and future records are delivered as soon as possible. */
  stopBatching(): void {
    this.#isBatchingStopped = true;
    this.#next();
  }

  #next(): void {
    if (this.#isDelivering || this.#pages.length === 0) return;
    const { clock, recordsMin, waitMs } = this.#options;
    if (this.#isBatchingStopped || this.#recordCount >= recordsMin) void this.#deliver();
    else this.#cancelWait ??= clock.after(waitMs, () => void this.#deliver());
  }

  async #deliver(): Promise<void> {
    this.#cancelWait?.();
    this.#cancelWait = undefined;
    const pages = this.#pages;
    this.#pages = [];
    this.#recordCount = 0;
    this.#isDelivering = true;
    try {
      await this.#options.deliver(pages.flatMap(({ records }) => records));
      for (const { resolve } of pages) resolve();
    } catch (error) {
      for (const { shardId, reject } of pages) {
        this.#failed.add(shardId);
        reject(error);
      }
    }
    this.#isDelivering = false;
    this.#next();
  }
}
